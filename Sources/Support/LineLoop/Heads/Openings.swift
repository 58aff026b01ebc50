/// Rules out most heads by how a line begins, once for each kind of beginning.
struct Openings: Sendable {
  struct Candidate: Sendable {
    /// Among the candidates for the line's first byte.
    let position: Int32
    let component: Int32
    let steps: TableList<LayoutStep>
  }

  private var known: [(opening: Opening, candidates: [Candidate])] = []

  private static var most: Int { 16 }

  /// The candidates that may fit a line, without the heads of last resort.
  @inline(__always)
  mutating func possible(among candidates: TableList<Int32>, for text: Span<UInt8>, _ tables: ParserTables)
    -> [Candidate]
  {
    let opening = Opening(of: text, among: candidates)
    for index in known.indices where known[index].opening == opening { return known[index].candidates }
    return learn(opening, among: candidates, tables)
  }

  @inline(never)
  private mutating func learn(_ opening: Opening, among candidates: TableList<Int32>, _ tables: ParserTables)
    -> [Candidate]
  {
    var possible: [Candidate] = []
    for position in 0..<candidates.count {
      let head: TableHead = tables.head(Int(tables[candidates, position]))
      guard head.use != .lastResort, head.isRecord || opening.mayFit(head, tables) else { continue }
      possible.append(Candidate(position: Int32(position), component: head.component, steps: head.steps))
    }
    if known.count == Self.most { known.removeFirst() }
    known.append((opening, possible))
    return possible
  }
}

/// The bytes in which most heads that begin with a time differ; all digits count as `0`.
private struct Opening: Equatable, Sendable {
  private let candidates: UInt32
  /// The number of digits with which the line begins, up to eight, and the byte behind them.
  private let digits: UInt8
  private let mark: UInt8
  /// The others are 0 unless the line has the colon before the seconds of `YYYY-MM-DD hh:mm:ss`.
  private var dateMark: UInt8 = 0
  private var timeMark: UInt8 = 0
  private var fractionMark: UInt8 = 0
  private var behindSeconds = Sequel()
  private var behindFraction = Sequel()

  /// The byte at a position, and the first one from there on that is no blank.
  private struct Sequel: Equatable, Sendable {
    var byte: UInt8 = 0
    var behindBlanks: UInt8 = 0

    init() {}

    init(in text: Span<UInt8>, at start: Int) {
      var position: Int = start
      while text[orZero: position].isBlank { position &+= 1 }
      (byte, behindBlanks) = (text[orZero: start].anyDigit, text[orZero: position].anyDigit)
    }
  }

  init(of text: Span<UInt8>, among candidates: TableList<Int32>) {
    (self.candidates, digits) = (candidates.offset, UInt8(truncatingIfNeeded: text.digitCount(at: 0)))
    mark = text[orZero: Int(digits)].anyDigit
    guard digits == 4, text[orZero: 16] == .colon else { return }
    (dateMark, timeMark, behindSeconds) = (text[4], text[10], Sequel(in: text, at: 19))
    guard text[orZero: 20].isDigit else { return }
    var end: Int = 20
    while text[orZero: end].isDigit { end &+= 1 }
    (fractionMark, behindFraction) = (text[19], Sequel(in: text, at: end))
  }

  func mayFit(_ head: TableHead, _ tables: ParserTables) -> Bool {
    let first: LayoutStep = tables[head.steps, 0]
    switch first.kind {
    case .clock: return digits == 2 && mark == .colon
    case .year: return digits >= 4
    case .epoch: return digits == 8
    case .level: return tables.mayBeginLevel(of: Int(head.component), digits > 0 ? 0x30 : mark)
    case .dateTime: return mayFitDateTime(first, of: head, tables)
    default: return true
    }
  }

  private func mayFitDateTime(_ step: LayoutStep, of head: TableHead, _ tables: ParserTables) -> Bool {
    guard Int32(dateMark) == step.number, UInt64(timeMark) == step.text else { return false }
    let hasFraction: Bool = step.fractionMark != 0 && step.fractionMark == fractionMark
    guard hasFraction || step.fractionMark == 0 || step.isFractionOptional else { return false }
    guard head.steps.count > 1 else { return true }
    let (sequel, second) = (hasFraction ? behindFraction : behindSeconds, tables[head.steps, 1])
    let next: UInt8 = step.takesBlanks ? sequel.behindBlanks : sequel.byte
    switch second.kind {
    case .literal: return next == UInt8(truncatingIfNeeded: second.text).anyDigit
    case .zone: return next.isLetter || next.is("+") || next.is("-")
    case .pid: return next.isDigit
    case .level: return tables.mayBeginLevel(of: Int(head.component), next)
    default: return true
    }
  }
}

extension UInt8 {
  fileprivate var anyDigit: UInt8 { isDigit ? 0x30 : self }
}

extension ParserTables {
  fileprivate func mayBeginLevel(of component: Int, _ byte: UInt8) -> Bool {
    let starts: TableList<UInt8> = group(component).levelStarts
    return self[starts, Int(byte)] != self[starts, byte.isDigit ? 0x3A : Int(byte) + 1]
  }
}
