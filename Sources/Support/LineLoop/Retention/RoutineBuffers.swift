/// Similar lines that were dropped since the last one kept.
public struct EvictedLines: Sendable {
  public let count: Int
  public let milliseconds: Int64
}

/// A routine line that a disturbance has brought back.
public struct BufferedLine: Sendable {
  public let text: [UInt8]
  /// -1 for a line without one.
  public let head: Int
  public let slot: Int32
  public let reading: LineReading
  public let folded: EvictedLines?
}

/// The buffers of all sources' routine messages.
public struct RoutineBuffers: Sendable {
  private var buffers: [RoutineBuffer] = []
  /// The buffer that a source and a slot last had, by a hash of both.
  private var latest: [UInt16] = Array(repeating: 0, count: 4096)

  private static var most: Int { 512 }

  init() {}

  /// The number of a message's buffer; nil if there are too many, or if the line is too long for one.
  @inline(__always)
  public mutating func buffer(
    for message: Span<UInt8>,
    slot: Int32,
    _ routine: LineRoutine,
    source: Int32,
    lineLength: Int
  ) -> Int? {
    guard lineLength <= RoutineBuffer.longestLine else { return nil }
    let text: UInt64 = routine == .repeating ? Self.hash(of: message) : 0
    let place = Int(((UInt64(UInt32(bitPattern: source)) &<< 32 | UInt64(slot)) &* 0x9E37_79B9_7F4A_7C15) &>> 52)
    let known = Int(latest[place])
    if known < buffers.count, isBuffer(known, source: source, slot: slot, text: text) { return known }
    let found: Int? = search(RoutineBuffer(source: source, slot: slot, routine: routine, text: text))
    if let found { latest[place] = UInt16(found) }
    return found
  }

  /// False, without any change, if the line must be kept.
  @inline(__always)
  public mutating func add(
    _ line: Span<UInt8>,
    head: Int32,
    _ reading: LineReading,
    to buffer: Int,
    _ retention: borrowing Retention
  ) -> Bool {
    buffers[buffer].add(line, head: head, reading, retention)
  }

  /// Accounts for a line that was not buffered; after a disturbance, the evicted lines are told with the buffered ones.
  public mutating func bypass(_ buffer: Int, _ reading: LineReading, _ retention: inout Retention) -> (
    isDisturbing: Bool, folded: EvictedLines?
  ) {
    buffers[buffer].bypass(reading, &retention)
      ? (true, nil) : (false, buffers[buffer].takeFolded(until: buffers[buffer].last))
  }

  /// Empties the buffers; the lines are in arrival order.
  public mutating func takeLines() -> [BufferedLine] {
    var lines: [BufferedLine] = []
    for index in buffers.indices { buffers[index].moveLines(to: &lines) }
    lines.sort { $0.reading.arrival < $1.reading.arrival }
    return lines
  }

  @inline(__always)
  private func isBuffer(_ index: Int, source: Int32, slot: Int32, text: UInt64) -> Bool {
    buffers[index].slot == slot && buffers[index].source == source && buffers[index].text == text
  }

  @inline(never)
  private mutating func search(_ wanted: RoutineBuffer) -> Int? {
    for index in buffers.indices where isBuffer(index, source: wanted.source, slot: wanted.slot, text: wanted.text) {
      return index
    }
    guard buffers.count < Self.most else { return nil }
    buffers.append(wanted)
    return buffers.count - 1
  }

  @inline(__always)
  private static func hash(of text: Span<UInt8>) -> UInt64 {
    var (hash, position): (UInt64, Int) = (0xCBF2_9CE4_8422_2325, 0)
    while position < text.count {
      hash = (hash ^ text.word(at: position)) &* 0x9E37_79B9_7F4A_7C15
      hash ^= hash &>> 32
      position &+= 8
    }
    return hash
  }
}
