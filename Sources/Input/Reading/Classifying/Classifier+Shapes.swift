import Model

/// Looks up the shape of a line that `LineSifter` has left, and proves it when it is due.
extension Classifier {
  /// The number of the line's shape, or -1.
  @inline(__always)
  mutating func shape(of line: LineContext, _ lookup: ShapeTable.Lookup?) -> Int {
    let named: Int = component(of: line)
    guard named < 0 || !barePrograms.contains(line.program) else { return -1 }
    let heads: HeadMemory = events.loop.sources[line.source].heads
    let context = ShapeTable.Context(isOutside(line.source) ? .client : .parser, heads, named: Int32(named))
    switch lookup ?? events.loop.shapes.find(line.text.bytes.span, context) {
    case .known(let number): return number
    case .unknown: return -1
    case .due: return prove(line, context)
    }
  }

  @inline(never)
  private mutating func prove(_ line: LineContext, _ context: ShapeTable.Context) -> Int {
    var shape: Shape = events.loop.shapes.shape(of: line.text.bytes.span, context)
    let (proof, heads) = (events.loop.proof(of: shape), events.loop.sources[line.source].heads)
    var proven = ShapeAnswers(&shape, proof, after: heads, named: component(of: line), &recognizer)
    if isOutside(line.source), let words { proven.proveClient(&shape, proof, words, &recognizer) }
    let number: Int = events.loop.shapes.add(shape, context)
    answers.store(proven, forShape: number)
    return number
  }

  /// The cells of a record may hide anything behind escapes.
  @inline(__always)
  func facts(of found: Recognition, _ line: LineContext) -> TextFacts {
    guard found.head < 0 || !recognizer.tables.head(found.head).isRecord else { return TextFacts() }
    var facts: TextFacts = line.shape < 0 ? TextFacts() : answers[line.shape].facts
    if needsOnlyHead(line) { facts.mayHaveSigns = false }
    return facts
  }
}
