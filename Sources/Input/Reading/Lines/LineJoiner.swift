/// Joins records that span several lines: `journalctl -o export`, pretty-printed JSON, and wrapped lines.
struct LineJoiner: Sendable {
  struct Joined: Sendable {
    var text: [UInt8] = []
    /// It has the number of its first line, or of a journal entry's message.
    var line: WholeLine
    fileprivate var kind: Kind
    fileprivate var lines = 0
    fileprivate var isFramed = false
  }

  fileprivate enum Kind {
    case object(depth: Int)
    case entry
    /// The columns left at the end of the last line.
    case broken(room: Int)
  }

  private static let mostLines = 500
  private static let longestObject = 256 * 1024

  var breaks = HardWraps()
  private var open: Joined?

  var isIdle: Bool { open == nil }

  /// False if the line is no part of such a record; finished records are appended to `complete`.
  mutating func take(_ bytes: Span<UInt8>, _ whole: WholeLine, isFramed: () -> Bool, _ complete: inout [Joined]) -> Bool
  {
    let line = whole.text
    if let open, !goesOn(open, bytes, line, isFramed) { complete += finish() }
    guard var record = open.take() ?? begin(bytes, line, whole.number) else { return false }
    let isOpen: Bool
    switch record.kind {
    case .entry:
      isOpen = !line.isEmpty
      Self.add(bytes, line, whole.number, to: &record)
    case .object(let depth):
      let text = Self.trimmed(bytes, line)
      if record.text.count > 1 { record.text.append(.blank) }
      bytes.append(text, to: &record.text)
      let next = depth + Self.change(bytes, text)
      record.kind = .object(depth: next)
      isOpen = next > 0
      if !isOpen, record.text.last == UInt8(ascii: ",") { record.text.removeLast() }
    case .broken(let room):
      if record.lines > 0 { record.text += repeatElement(.blank, count: breaks.isBrokenAtWords ? 1 : room) }
      bytes.append(line, to: &record.text)
      record.isFramed = record.lines == 0 && isFramed()
      let next = breaks.room(behind: line, bytes)
      record.kind = .broken(room: next ?? 0)
      isOpen = next != nil && record.text.count < LineBuffer.longestLine
    }
    record.lines += 1
    open = record
    if !isOpen { complete += finish() }
    return true
  }

  mutating func finish() -> [Joined] {
    guard var record = open.take() else { return [] }
    if record.line.isEntry { record.text.append(UInt8(ascii: "}")) }
    record.line.text = 0..<record.text.count
    return [record]
  }

  private func goesOn(_ open: Joined, _ bytes: Span<UInt8>, _ line: Range<Int>, _ isFramed: () -> Bool) -> Bool {
    switch open.kind {
    case .entry: return line.isEmpty || Self.field(bytes, line) != nil
    case .object:
      return open.lines < Self.mostLines && open.text.count <= Self.longestObject && Self.isMember(bytes, line)
    case .broken(let room): return breaks.isRest(line, bytes, room: room, followsPrefix: open.isFramed) && !isFramed()
    }
  }

  /// An empty record if one begins with this line.
  private func begin(_ bytes: Span<UInt8>, _ line: Range<Int>, _ number: Int) -> Joined? {
    guard let first = line.first else { return nil }
    let whole = WholeLine(number: number, isCopy: true, isEntry: Self.beginsEntry(bytes, line))
    if whole.isEntry { return Joined(text: Array("{".utf8), line: whole, kind: .entry) }
    if bytes[first] == UInt8(ascii: "{") || bytes[first] == .blank, bytes.equal(Self.trimmed(bytes, line), "{") {
      return Joined(line: whole, kind: .object(depth: 0))
    }
    return breaks.room(behind: line, bytes).map { Joined(line: whole, kind: .broken(room: $0)) }
  }

  // MARK: - Journal entries

  /// See systemd's Journal Export Format.
  static func beginsEntry(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    bytes.has("__CURSOR=", at: line.lowerBound, end: line.upperBound)
      || bytes.has("__REALTIME_TIMESTAMP=", at: line.lowerBound, end: line.upperBound)
  }

  /// The field's name; nil if the line is no field.
  private static func field(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Range<Int>? {
    let name = line.prefix(64).prefix { bytes[$0].isCapital || bytes[$0].isDigit || bytes[$0] == UInt8(ascii: "_") }
    let isField = !name.isEmpty && name.count < line.count && bytes[name.upperBound] == UInt8(ascii: "=")
    return isField ? name : nil
  }

  /// Adds a field as a JSON member; binary values are left out.
  private static func add(_ bytes: Span<UInt8>, _ line: Range<Int>, _ number: Int, to record: inout Joined) {
    guard let name = field(bytes, line) else { return }
    if bytes.equal(name, "MESSAGE") { record.line.number = number }
    record.text += (record.text.count > 1 ? ",\"" : "\"").utf8
    bytes.append(name, to: &record.text)
    record.text += "\":\"".utf8
    for position in name.upperBound + 1..<line.upperBound {
      if bytes[position] == .quote || bytes[position] == .backslash { record.text.append(.backslash) }
      record.text.append(bytes[position])
    }
    record.text.append(.quote)
  }

  // MARK: - Pretty-printed JSON

  private static func trimmed(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Range<Int> {
    let text = bytes.skippingBlanks(in: line)
    return text.lowerBound..<(text.last { !bytes[$0].isBlank }.map { $0 + 1 } ?? text.lowerBound)
  }

  private static func isMember(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    let text = trimmed(bytes, line)
    guard let first = text.first else { return false }
    if bytes[first].isOne(of: "\"{}[]") { return true }
    // A number in a list, but not the date of a record.
    if bytes[first].isDigit || bytes[first] == UInt8(ascii: "-") { return !LineShape.beginsWithDate(bytes, text) }
    return bytes.range(text, beginsWith: "true", "false", "null")
  }

  /// The change in nesting depth.
  private static func change(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Int {
    guard let first = line.first, var last = line.last else { return 0 }
    if bytes[last] == UInt8(ascii: ","), last > first { last -= 1 }
    return (bytes[last].isOne(of: "{[") ? 1 : 0) - (bytes[first].isOne(of: "}]") ? 1 : 0)
  }
}
