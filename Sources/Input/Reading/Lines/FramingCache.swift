import Model

/// Caches the framing of each writer's lines, so that the line loop only has to compare bytes and read a time of day.
struct FramingCache: Sendable {
  private var framings = KnownFramings()
  private var writers: [(framing: Framing, origin: LineOrigin)] = []
  private var known: Set<[ShapeRow]> = []
  /// The widest of Compose's prefixes so far.
  private let composeWidth: Int
  /// Lines that found the cache full; emptying it at once would make each line of many writers a miss.
  private var refused = 0

  init(composeWidth: Int = 0) { self.composeWidth = composeWidth }

  /// The framing and origin of the last line found.
  var latest: (framing: Framing, origin: LineOrigin) { writers[framings.latest] }

  /// Writes records up to the first line without a cached framing, and returns their number.
  mutating func find(_ bytes: [UInt8], _ lines: ArraySlice<LineRange>, number: Int, _ writer: inout RecordWriter) -> Int
  {
    guard framings.count > 0 else { return 0 }
    return writer.append(upTo: lines.count) { framings.write(lines.span, of: bytes.span, number: number, to: &$0) }
  }

  /// Adds a line's framing, in which any digits may change except those of the date, the zone and the names.
  mutating func remember(_ found: FramedLine, _ writer: LineOrigin, _ bytes: Span<UInt8>, _ line: Range<Int>) {
    guard let end = found.repeatingEnd(bytes), let (clock, midnight) = found.clock(bytes) else { return }
    let behind = found.namesItself ? found.name.upperBound + 1 : found.payload.lowerBound
    let (prefix, suffix) = (line.lowerBound..<behind, end..<line.upperBound)
    guard prefix.count + suffix.count <= 1024 else { return }
    // Compose moves the bar when a longer name appears, and old entries could then match table rows.
    let isCompose = found.framing == .compose || found.framing == .composeTimestamps
    let width = isCompose ? (found.time.isEmpty ? found.payload : found.time).lowerBound - line.lowerBound : 0
    if width > composeWidth || refused == KnownFramings.most * 64 {
      self = FramingCache(composeWidth: max(width, composeWidth))
    }
    guard framings.count < KnownFramings.most else { return refused += 1 }
    var pattern: [ShapeRow] = []
    for part in [prefix, suffix] {
      for row in stride(from: part.lowerBound, to: part.upperBound, by: 16) {
        var bytesOfRow = ShapeRow()
        for place in row..<min(row + 16, part.upperBound) {
          let isFixed =
            found.time ~= place && !clock.contains(place) || found.name ~= place || found.identifier ~= place
          let varies = bytes[place].isDigit && !isFixed
          if varies {
            bytesOfRow.expectDigit(at: place - row)
          } else {
            bytesOfRow.expect(bytes[place], at: place - row)
          }
        }
        pattern.append(bytesOfRow)
      }
    }
    guard known.insert(pattern).inserted else { return }
    var entry = KnownFramings.Entry()
    (entry.prefix, entry.suffix, entry.text) = (prefix.count, suffix.count, found.payload.lowerBound - line.lowerBound)
    entry.clock = clock.lowerBound - (clock.lowerBound < end ? line.lowerBound : line.upperBound)
    (entry.source, entry.program, entry.midnight) = (Int32(writer.source.index), writer.program, LineTime(midnight))
    let name = prefix.contains(found.name.lowerBound) ? min(found.name.lowerBound - line.lowerBound, 48) : 0
    framings.add(entry, rows: pattern, name: name)
    writers.append((found.framing, writer))
  }
}

extension FramedLine {
  fileprivate var namesItself: Bool { !name.isEmpty && payload.contains(name.lowerBound) }

  /// Where the text ends; nil unless the same framing around another text would be read in the same way.
  fileprivate func repeatingEnd(_ bytes: Span<UInt8>) -> Int? {
    switch framing {
    case .dockerJSON where namesItself:
      // The instance manager's own messages stand before the name, and rarely repeat.
      return bytes.has("\",\"record\"", at: name.upperBound, end: payload.upperBound) ? payload.upperBound : nil
    case .dockerJSON:
      // Where records end with a line feed, one without it continues in the next line.
      let hasFeed = bytes.has("\\n", at: payload.upperBound - 2, end: payload.upperBound)
      let end = payload.upperBound - (hasFeed ? 2 : 0)
      let isPlain =
        bytes.firstIndex(of: .quote, or: .backslash, from: payload.lowerBound, to: payload.upperBound) == end
      return encoding == .json && outer != nil && isPlain && (hasFeed || goesOn == false) ? end : nil
    case .plain: return outer == nil && bytes[payload.lowerBound - 1] == .colon ? payload.upperBound : nil
    case .svlogd, .journaldJSON, .journaldExport: return nil
    default:
      // A time with fewer digits, and without a host or a stream after it, may be the component's.
      let isBeforeHost = nameKind == .host && time.lowerBound < name.lowerBound
      let isSure = outer == nil ? nameKind != .host : isBeforeHost || framing == .cri || fractionDigits > 6
      return isSure && goesOn == false && bytes[payload.lowerBound - 1] == .blank ? payload.upperBound : nil
    }
  }

  /// The collector's `hh:mm:ss` with its fraction, and the beginning of that day; nil if its time has another form.
  fileprivate func clock(_ bytes: Span<UInt8>) -> (text: Range<Int>, midnight: Stamp?)? {
    guard var midnight = outer else { return (0..<0, nil) }
    guard let start = time.first(where: { bytes.looksLike("00:00:00", at: $0, end: time.upperBound) }),
      midnight.resolution == 1 || midnight.resolution == 1000, midnight.milliseconds >= 0,
      // Neither AM or PM, nor a leap second.
      !(start..<time.upperBound).contains(where: { bytes[$0] == UInt8(ascii: "M") }),
      bytes[start + 6] != UInt8(ascii: "6")
    else { return nil }
    var cursor = LineCursor(at: start + (midnight.resolution == 1 ? 9 : 8), end: time.upperBound)
    cursor.take(bytes) { $0.isDigit }
    midnight.milliseconds -= midnight.milliseconds % 86_400_000
    return (start..<cursor.at, midnight)
  }
}
