public import Model

/// What the last lines of one cluster show, before the rest of the report is weighed.
public struct EndOfLog: Sendable {
  public internal(set) var shown: Verdict
  /// An all-clear without its full stop, so that a reservation can follow.
  private(set) var clause = ""
  /// Whether it says only that nothing is known.
  var isWithoutReason = false
  /// The containers or hosts whose lines were left out as those of other services.
  var foreignServices: [String] = []
  /// Whether a line near the end proves it.
  public internal(set) var doWritesWork = false
  /// Nil if the lines are all of one period, and were all held at once.
  public var past: Past?
  /// Why lines are missing, as a clause.
  public var whyIncomplete: String?
  /// The number of separate logs of which this is the worst.
  public var logs = 1

  /// What came before the last lines.
  public struct Past: Sendable {
    /// The number of resolved incidents that the report no longer lists.
    public var retired = 0
    /// The last incident that lost a member which is not back.
    public var unhealed: Incident?
    /// The longest time without a line.
    public var silence: ClosedRange<Instant>?

    public init() {}
  }

  public static let empty = EndOfLog(.unknown, "The log does not show the state of a cluster.", isWithoutReason: true)

  init(_ status: VerdictStatus, _ sentence: String, isWithoutReason: Bool = false) {
    (shown, self.isWithoutReason) = (Verdict(status, sentence), isWithoutReason)
  }

  init(
    _ status: VerdictStatus,
    _ clause: String,
    because incident: Incident,
    leaving rest: String = "",
    then more: String = ""
  ) {
    shown = Verdict(status: status, headline: "\(clause): \(incident.title).\(more)", state: "\(clause)\(rest).\(more)")
  }

  init(_ status: VerdictStatus, after incident: Incident, _ sentence: String) {
    shown = Verdict(status: status, headline: "\(incident.title). \(sentence)", state: sentence)
  }

  static func clear(_ status: VerdictStatus, _ clause: String) -> EndOfLog {
    var end = EndOfLog(status, clause + ".")
    end.clause = clause
    return end
  }

  static func unproven(_ rest: String) -> EndOfLog {
    EndOfLog(.unknown, "The log does not show whether writes work" + rest, isWithoutReason: true)
  }

  /// Harm to the data outlasts an incident, so then it is never "all is well".
  static func recovered(from incidents: [Incident], count: Int) -> EndOfLog {
    let number = count == 1 ? "one incident" : "\(count) incidents"
    let harmful = incidents.last(where: \.impact.isDataHarmed)
    let opening =
      harmful == nil ? "All is well again after \(number), the last" : "Writes work again after \(number), the worst"
    return .clear(.recovered, "\(opening): \((harmful ?? incidents.last)?.title ?? "")")
  }
}
