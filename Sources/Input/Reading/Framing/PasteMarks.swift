/// The quotation marks and the common indentation of a pasted log.
struct PasteMarks: Sendable {
  private(set) var margin = 0

  /// Three lines are required, since two may share an indentation by chance.
  mutating func look(_ bytes: Span<UInt8>, at lines: [Range<Int>]) {
    let contents = lines.map { Self.unquoted(bytes, $0) }.filter { !bytes.skippingBlanks(in: $0).isEmpty }
    let least = contents.map { $0.count - bytes.skippingBlanks(in: $0).count }.min() ?? 0
    margin = contents.count >= 3 && least <= LineShape.deepestIndent ? least : 0
  }

  func content(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Range<Int> {
    let content = Self.unquoted(bytes, line)
    guard margin > 0 else { return content }
    let end = min(content.lowerBound + margin, content.upperBound)
    return bytes.skippingBlanks(in: content.lowerBound..<end).lowerBound..<content.upperBound
  }

  /// Removes the `> ` of mail and Markdown, and the marks of inline code or bold type around a record.
  private static func unquoted(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Range<Int> {
    var cursor = LineCursor(line)
    for _ in 0..<4 where cursor.skip(UInt8(ascii: ">"), bytes) { _ = cursor.skip(.blank, bytes) }
    var inner = cursor.at..<line.upperBound
    while inner.count > 1, bytes[inner.lowerBound].isOne(of: "`*"),
      bytes[inner.upperBound - 1] == bytes[inner.lowerBound]
    {
      inner = inner.lowerBound + 1..<inner.upperBound - 1
    }
    return LineShape.looksLikeRecord(bytes, inner) ? inner : cursor.at..<line.upperBound
  }
}
