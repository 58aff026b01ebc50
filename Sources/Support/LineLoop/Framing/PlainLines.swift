/// Recognises lines that have no collector's prefix.
public enum PlainLines {
  /// Whether a line begins with a component's time or with the tab of a continuation line.
  @inline(__always)
  public static func isPlain(_ line: Span<UInt8>) -> Bool {
    guard line.count >= 24 else { return line[orZero: 0] == .tab }
    if line[0].is("[") { return line[1].isDigit && (line[3] == .colon || line[5].is("-") && line[11] == .blank) }
    if line[0].is("<") { return isOfProxy(line) }
    let hasDate: Bool = line[0].isDigit && line[4].is("-") && line[7].is("-")
    guard hasDate, line[10] == .blank, line[13] == .colon, line[16] == .colon else { return line[0] == .tab }
    // A digit after whole seconds means a collector's time followed by the component's.
    return line[19] != .blank || line[20].isLetterByte
  }

  /// `<134>Aug  9 21:57:24 haproxy[8]:`, in which a syslog daemon would have put a host.
  private static func isOfProxy(_ line: Span<UInt8>) -> Bool {
    line.count > 29 && line[4].is(">") && line[14] == .colon && line.has(" haproxy[", at: 20)
  }

  /// Writes records for as long as lines are plain or begin with `opening`; `first` has their origin and first number.
  public static func write(
    _ lines: Span<LineRange>,
    of bytes: Span<UInt8>,
    opening: StaticString?,
    like first: LineRecord,
    to records: inout OutputSpan<LineRecord>
  ) {
    var record: LineRecord = first
    for index in lines.indices {
      let line: Span<UInt8> = bytes.extracting(lines[index].range)
      guard isPlain(line) || opening.map({ line.has($0, at: 0) }) == true else { return }
      (record.start, record.length) = (lines[index].start, UInt32(truncatingIfNeeded: line.count))
      records.append(record)
      record.number &+= 1
    }
  }
}
