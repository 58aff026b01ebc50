import Model

/// All that is proven for one shape of the lines that `LineSifter` leaves to `Classifier`.
struct ShapeAnswers {
  let recognized: RecognizedShape?
  let facts: TextFacts
  /// Only for a source without a parser.
  private(set) var client = ClientShape()

  /// `heads` are those of the source before the line.
  init(_ shape: inout Shape, _ proof: ShapeProof, after heads: HeadMemory, named: Int, _ recognizer: inout Recognizer) {
    recognized = RecognizedShape(&shape, proof, after: heads, named: named, &recognizer)
    facts = TextFacts(of: shape, proof, message: recognized?.message)
  }

  /// Nil unless it is proven for this line; a head may need a valid time to fit.
  @inline(__always)
  func need(of line: LineText) -> LineNeed? {
    client.need == .everything && recognized?.hasValidTime(in: line) == false ? nil : client.need
  }

  mutating func proveClient(
    _ shape: inout Shape,
    _ proof: ShapeProof,
    _ words: ClientWords,
    _ recognizer: inout Recognizer
  ) {
    let dispatcher: Dispatcher = recognizer.dispatcher
    let hits: LiteralSearch.Hits = recognizer.traitFinder.hits(in: shape.line.span)
    var proven = ClientShape(&shape, among: hits.groups | proof.openGroups, &recognizer.traitFinder)
    let hasMessage: Bool? = dispatcher.proving(shape.line, proof) { words.message(in: $0, dispatcher) != nil }
    proven.mayHaveMessage = hasMessage != false
    proven.need = need(of: shape, proof, short: hits.groups, words, &recognizer)
    client = proven
  }

  /// More literals never lessen the need, so it is fixed if it is the same without and with all that a hole may complete.
  private func need(
    of shape: Shape,
    _ proof: ShapeProof,
    short: LiteralSearch.Groups,
    _ words: ClientWords,
    _ recognizer: inout Recognizer
  ) -> LineNeed? {
    guard proof.hasFixedHeads, !proof.hasOpenLongLiteral else { return nil }
    let (literals, dispatcher) = (recognizer.ruleLiterals(), recognizer.dispatcher)
    let bounds: [LiteralSearch.Groups] = [short & ~proof.openGroups, short | proof.openGroups].map {
      literals.groups(in: shape.line.span, besides: $0)
    }
    func needs(of line: LineText) -> [LineNeed?] {
      var times = TimeCache()
      return bounds.map { recognizer.need(of: line, among: $0, words, &times) }
    }
    // A head that fits only a specimen may have a message in yet another line.
    let lines: [[UInt8]] = [shape.line] + shape.specimens(keepingTimeAt: recognized?.timeRange ?? 0..<0)
    let found: Set<LineNeed?> = Set(lines.flatMap { dispatcher.proving($0, proof, needs) ?? [nil] })
    return found.count == 1 ? found.first ?? nil : nil
  }
}
