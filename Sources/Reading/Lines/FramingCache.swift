import CByteScan
import Model

/// Caches the framing of each writer's lines, so that C code only has to compare bytes.
struct FramingCache: Sendable {
  /// More writers than this rarely alternate.
  private static let most = 32

  private var cache = framing_cache()
  private var entries: [cached_framing] = []
  /// The bytes of all entries, with padding for C code.
  private var texts = [UInt8](repeating: 0, count: Int(TEXT_PADDING))
  private var framings: [Framing] = []

  var framing: Framing { framings[Int(cache.latest)] }

  /// Writes records up to the first line without a cached framing, and returns their number.
  mutating func find(_ bytes: inout [UInt8], _ lines: ArraySlice<LineRange>, number: Int, _ writer: inout RecordWriter)
    -> Int
  {
    guard !entries.isEmpty else { return 0 }
    let count = bytes.count
    return writer.append(lines) { ranges, records in
      strip_framing(&cache, entries, entries.count, texts, &bytes, count, ranges, lines.count, Int64(number), records)
    }
  }

  /// Adds a line's framing if it is of a kind that repeats byte for byte.
  mutating func remember(_ found: FramedLine, _ writer: LineOrigin, _ bytes: Span<UInt8>, _ line: Range<Int>) {
    guard let source = Int32(exactly: writer.source.index), line.count <= 4096 else { return }
    let (text, time) = (found.payload, found.time)
    guard time.isEmpty || bytes[time.upperBound - 1] == UInt8(ascii: "Z") else { return }
    var around = [line.lowerBound..<(time.isEmpty ? text : time).lowerBound]
    var isMoved = false
    switch found.framing {
    case .dockerTimestamps where found.fractionDigits > 6: break
    case .compose, .composeTimestamps, .kubectl:
      guard bytes[around[0].upperBound - 1] == .blank else { return }
      // Compose moves the bar when a longer name appears, and old entries could then match table rows.
      isMoved = found.framing != .kubectl && entries.first.map { Int($0.prefix) != around[0].count } == true
    case .dockerJSON where found.encoding == .json && time.lowerBound > text.upperBound:
      // Without its line feed, the text may continue in the next line.
      let feed = text.upperBound - 2
      guard bytes.has("\\n", at: feed, end: line.upperBound),
        bytes.firstIndex(of: .quote, or: .backslash, from: text.lowerBound, to: feed) == feed
      else { return }
      around = [line.lowerBound..<text.lowerBound, feed..<time.lowerBound, time.upperBound..<line.upperBound]
    default: return
    }
    if isMoved || entries.count == Self.most { self = FramingCache() }
    var entry = cached_framing()
    (entry.text, entry.prefix) = (UInt32(texts.count) - UInt32(TEXT_PADDING), UInt32(around[0].count))
    entry.ignored = 0xFFFF << entry.prefix & 0xFFFF
    texts.insert(contentsOf: around.joined().map { bytes[$0] }, at: Int(entry.text))
    if around.count > 1 { (entry.infix, entry.suffix) = (UInt32(around[1].count), UInt32(around[2].count)) }
    let place = time.isEmpty ? TIME_ABSENT : around.count > 1 ? TIME_IN_SUFFIX : TIME_IN_PREFIX
    (entry.time, entry.source, entry.program) = (UInt32(place), source, writer.program)
    entries.append(entry)
    framings.append(found.framing)
  }
}
