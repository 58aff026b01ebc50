import CByteScan
import Model

/// The hot path of lines around whose text the same stands each time, but for a collector's time.
struct LineFrames: Sendable {
  /// More writers than this hardly speak by turns.
  private static let most = 32

  private var memory = line_frames()
  private var frames: [line_frame] = []
  /// The bytes of all frames, and room behind them that C code may read.
  private var texts = [UInt8](repeating: 0, count: Int(TEXT_PADDING))
  private var framings: [Framing] = []

  /// What stood around the last line found.
  var framing: Framing { framings[Int(memory.latest)] }

  /// Writes records of the first lines if they are framed as ones before; returns how many.
  mutating func find(_ bytes: inout [UInt8], _ lines: ArraySlice<LineCut>, number: Int, _ writer: inout RecordWriter)
    -> Int
  {
    guard !frames.isEmpty else { return 0 }
    let count = bytes.count
    return writer.append(upTo: lines.count) { records in
      lines.withUnsafeBufferPointer { lines in
        framed_lines(
          &memory,
          frames,
          frames.count,
          texts,
          &bytes,
          count,
          lines.baseAddress,
          lines.count,
          Int64(number),
          records
        )
      }
    }
  }

  /// Remembers what stands around a line's text, if the same will stand around others.
  mutating func remember(_ found: FramedLine, _ writer: LinePlace, _ bytes: Span<UInt8>, _ line: Range<Int>) {
    guard let source = Int32(exactly: writer.source.index), line.count <= 4096 else { return }
    let (text, time) = (found.payload, found.time)
    guard time.isEmpty || bytes[time.upperBound - 1] == UInt8(ascii: "Z") else { return }
    var around = [line.lowerBound..<(time.isEmpty ? text : time).lowerBound]
    var isMoved = false
    switch found.framing {
    case .dockerTimestamps where found.fractionDigits > 6: break
    case .compose, .composeTimestamps, .kubectl:
      guard bytes[around[0].upperBound - 1] == .blank else { return }
      // The bar moves when a longer name joins; a row of a table is told by where its bar is.
      isMoved = found.framing != .kubectl && frames.first.map { Int($0.before) != around[0].count } == true
    case .dockerJSON where found.encoding == .json && time.lowerBound > text.upperBound:
      // Without its line feed, a text may go on in the next line.
      let feed = text.upperBound - 2
      guard bytes.has("\\n", at: feed, end: line.upperBound),
        bytes.firstIndex(of: .quote, or: .backslash, from: text.lowerBound, to: feed) == feed
      else { return }
      around = [line.lowerBound..<text.lowerBound, feed..<time.lowerBound, time.upperBound..<line.upperBound]
    default: return
    }
    if isMoved || frames.count == Self.most { self = LineFrames() }
    var frame = line_frame()
    (frame.text, frame.before) = (UInt32(texts.count) - UInt32(TEXT_PADDING), UInt32(around[0].count))
    frame.ignored = 0xFFFF << frame.before & 0xFFFF
    texts.insert(contentsOf: around.joined().map { bytes[$0] }, at: Int(frame.text))
    if around.count > 1 { (frame.between, frame.behind) = (UInt32(around[1].count), UInt32(around[2].count)) }
    let place = time.isEmpty ? TIME_NOWHERE : around.count > 1 ? TIME_BEHIND : TIME_BEFORE
    (frame.time, frame.source, frame.program) = (UInt32(place), source, writer.program)
    frames.append(frame)
    framings.append(found.framing)
  }
}
