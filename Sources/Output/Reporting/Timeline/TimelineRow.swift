import Model

/// One row of an incident's list, which the first screen, the timeline, tickets, the page and the summary all show.
struct TimelineRow {
  /// Decides which rows the first screen keeps if there are too many.
  enum Weight: Comparable {
    /// A line that supports the other rows; the first screen never has it.
    case support
    case detail, step, turn
  }

  /// Describes the lines that state a row, and that therefore get no rows of their own.
  struct Statement {
    /// The first kind that is found names the row's program.
    let kinds: [EventKind]
    /// Nil for the lines of any member.
    var member: String?
    /// For how many seconds after the row such lines tell the same act.
    var reach: Double = 2
    /// Nil unless only these lines can state it.
    var lines: [Evidence]?

    func fits(_ entry: TimelineEntry, ofRowAt instant: Instant) -> Bool {
      guard member == nil || entry.member == member, lines?.contains(entry.evidence) != false else { return false }
      return kinds.contains { entry.isOf($0) } && (-1...reach).contains(entry.at.seconds(since: instant))
    }
  }

  /// Gives the order even if the row has no time.
  var at: Instant
  var hasTime: Bool = true
  /// With its subject: `pg2 takes over`.
  var text: String
  var weight: Weight = .turn
  /// The phase that begins here.
  var phase: Phase?
  /// Whether it tells that a member has diverged, which the state and the steps tell as well.
  var isOfSplit: Bool = false
  /// Whether its time is only the last sign of work before it.
  var isEarliest: Bool = false
  /// By how many seconds its time may be off, because its line has none and lies between distant ones.
  var uncertainty: Double = 0
  /// Orders the rows of one instant, such as pasted lines: the position of its line in the incident's events.
  var place: Int = -1
  var statement: Statement?
  /// The events that it stands for; none for a conclusion.
  var entries: [TimelineEntry] = []

  /// Nil for pasted text without one.
  var time: Instant? { hasTime && at.isDated ? at : nil }

  var isMain: Bool { weight > .support }

  /// Whether it ends something, and so follows all other rows of its instant.
  var isEnd: Bool { place == .max }

  /// Whether it is a conclusion that follows the line at its place, from which it was drawn.
  var followsItsLine: Bool { entries.isEmpty && !isEnd }

  /// What qualifies its time, to be put after its words; empty if the time is good enough for a list in whole seconds.
  var doubtText: String {
    if isEarliest { return ", now or soon after" }
    guard time != nil, uncertainty >= Self.leastShownUncertainty else { return "" }
    return " (time \(marginText(uncertainty)))"
  }

  /// Smaller margins are left to the list of all events, in seconds.
  private static let leastShownUncertainty: Double = 5

  /// Empty for a conclusion.
  var writer: String { entries.first?.writer ?? "" }

  /// The text for a table that names the writer: without that subject, and with the reason that the line gives.
  var words: String {
    guard let entry = entries.first else { return text }
    // A command or a table is about a member, but is not written by it.
    if statement != nil, entry.member != nil, entry.writer == entry.program { return text }
    var rest: Substring = text[...]
    if let member = entry.member, rest.hasSuffix(" on \(member)") { rest = rest.dropLast(member.count + 4) }
    let subjects: [String] = entry.subjects + (entry.member.map { ["\($0)'s "] } ?? []) + ["\(entry.program) "]
    if let subject = subjects.first(where: rest.hasPrefix) { rest = rest.dropFirst(subject.count) }
    let givesReason: Bool = entry.isOf(.runtimeExited, .serverBackendCrashed, .leaderDemoting, .leaderDemoted)
    return rest + (statement != nil && givesReason ? entry.qualifier : "")
  }

  /// The phase with its length: `promotion 15.1 s`; empty without one.
  func phaseText(_ store: StoreName) -> String {
    [phase.map { store.label($0.name.label) } ?? "", tookText].filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// The length of the phase; empty if the log does not measure it.
  var tookText: String {
    guard time != nil, let phase, phase.seconds > 0 else { return "" }
    return phase.tookText
  }

  func stated(by kinds: EventKind..., of member: String? = nil, reach: Double = 2) -> TimelineRow {
    var row: TimelineRow = self
    row.statement = Statement(kinds: kinds, member: member, reach: reach)
    return row
  }
}

extension TimelineRow {
  /// A row that restates one event.
  init(_ entry: TimelineEntry, place: Int, weight: Weight = .support) {
    self.init(at: entry.at, hasTime: entry.hasTime, text: entry.plainSummary, weight: weight, place: place)
    entries = [entry]
  }
}

extension TimelineEntry {
  var hasTime: Bool { evidence.at != nil }

  /// What the summary says beyond the act: ` (exit code 137)`, or `: it lost the leader lock`.
  var qualifier: String {
    let words: String = uncountedSummary
    let start: String.Index? = (words.firstRange(of: ": ") ?? words.firstRange(of: " ("))?.lowerBound
    return start.map { String(words[$0...]) } ?? ""
  }
}
