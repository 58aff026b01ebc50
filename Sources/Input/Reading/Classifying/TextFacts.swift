import Model

/// What the rules for troubles may skip in a line, since it is proven for its shape or its literals rule it out.
struct TextFacts {
  var mayHaveSigns: Bool = true
  var mayQuoteError: Bool = true
  /// Nil if they must be found in the line.
  var hasErrorWords: Bool?
  /// Those of the whole line, and of its message.
  private var wordings: (line: UInt64, message: UInt64)?
  private var messageLength: Int32 = 0

  init() {}

  /// `message` is where the message begins in all lines of the shape, if that is known.
  init(of shape: Shape, _ proof: ShapeProof, message: Int?) {
    let lines: [[UInt8]] = [shape.line] + shape.specimens
    func common<Value: Equatable>(_ value: ([UInt8]) -> Value) -> Value? {
      let values: [Value] = lines.map(value)
      return values.allSatisfy { $0 == values[0] } ? values[0] : nil
    }
    func wording(from start: Int) -> UInt64? { common { $0[start...].withUnsafeBufferPointer(\.wording) } }
    mayHaveSigns = proof.mayHaveSigns
    mayQuoteError = lines.contains { $0.span.quotedError != nil }
    hasErrorWords = common { ErrorWords.occur(in: $0.span) }
    guard let message, let whole = wording(from: 0), let own = wording(from: message) else { return }
    (wordings, messageLength) = ((whole, own), Int32(shape.line.count - message))
  }

  /// `text` is the line, or its end.
  func wording(of text: LineText, in line: LineText) -> UInt64 {
    guard let wordings, text.count == line.count || text.count == messageLength else { return text.bytes.wording }
    return text.count == line.count ? wordings.line : wordings.message
  }
}
