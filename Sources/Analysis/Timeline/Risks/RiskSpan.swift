package import Model

/// One time in which a trouble lasted that need not stop any write.
package struct RiskSpan: Sendable {
  package let risk: Risk
  package let member: String?
  package let began: Instant
  package private(set) var latest: Instant
  /// The first and the last line.
  package private(set) var evidence: [Evidence]
  /// The most telling of its lines that have a rule.
  package private(set) var trouble: TroubleEpisode?
  /// The incident that it continues.
  package private(set) var earlier: Incident?
  package var end: Instant?
  /// Nil if it is open, or if its lines have only stopped.
  package internal(set) var repair: Evidence?
  /// False if another incident tells it, or if a few pasted lines are all that there is.
  package var isIncident = true
  private(set) var task: String?
  /// The kind of its first line; nil if that was discarded.
  package private(set) var kind: EventKind?
  /// Between its last lines, in seconds.
  private var pauses: [Double] = []
  private var longestPause = 0.0
  /// The kinds of its lines.
  private var keys: Set<TroubleEpisode.Key?> = []

  init(_ sign: RiskSign, _ observations: Observations) {
    (risk, member, task, trouble) = (sign.risk, Unnamed.name(sign.line.member), sign.task, sign.trouble)
    (began, latest, evidence) = (sign.line.at, sign.line.at, [observations.evidence(sign.line)])
    (keys, kind) = ([sign.trouble?.key], sign.line.kind)
  }

  init(_ risk: Risk, of incident: Incident) {
    (self.risk, member, earlier) = (risk, incident.rootCause.member, incident)
    (began, evidence) = (incident.startedAt, incident.rootCause.evidence)
    latest = evidence.last?.at ?? began
  }

  mutating func add(_ sign: RiskSign, _ observations: Observations) {
    let pause = sign.line.at.seconds(since: latest)
    if pause > Slack.burst, sign.line.folded == nil { pauses = pauses.suffix(5) + [pause] }
    longestPause = max(longestPause, pause / Double(1 + (sign.line.folded?.count ?? 0)))
    if risk.code == .repeatedError { keys.insert(sign.trouble?.key) }
    (latest, task) = (max(latest, sign.line.at), sign.task ?? task)
    evidence = evidence.prefix(1) + [observations.evidence(sign.line)]
    if trouble?.answer.rank != .cause, sign.trouble?.answer.rank == .cause { trouble = sign.trouble }
  }

  /// When it is over if no further line has come, because its program would have logged another failure by then.
  var expiry: Instant? {
    let longest = pauses.max() ?? 0
    return switch risk.code {
    case .archiving, .subscription: latest + max(ServerTime.archiveRetry, longest) + ServerTime.archiveAttempts
    case .wraparound where latest > began + Slack.report: latest + max(Horizon.lately, 3 * longest)
    case .repeatedError: latest + Horizon.probation(after: [longestPause])
    // Only the stored state of an earlier version has it, and no line renews it.
    case .route: latest
    default: nil
    }
  }

  /// A task has to go on failing, and a program to stay away for longer than a restart takes; other states count at once.
  func hasLasted(until now: Instant) -> Bool {
    switch risk.code {
    case .archiving, .subscription, .dcsContact, .repeatedError: latest >= began + Horizon.series
    case .dcsMember, .entrance: end ?? now >= began + Horizon.trouble
    // Patroni may resume it in its next round.
    case .replay: end ?? now >= began + PatroniDefaults.lateRound
    case .wraparound, .damage, .storage, .slot, .configuration, .route, .noAllClear: true
    }
  }

  /// Whether the lines of a rule are among its own.
  package func has(_ trouble: TroubleEpisode) -> Bool {
    let isOwn = risk.code == .repeatedError ? keys.contains(trouble.key) : trouble.answer.risk == risk.code
    return isOwn && trouble.member == member && (began...latest).contains(trouble.latest)
  }
}

/// A line that shows a lasting trouble.
struct RiskSign {
  let risk: Risk
  let line: Occurrence
  var trouble: TroubleEpisode?
  /// What is being tried, such as a WAL file; if the next one fails, this one has succeeded.
  var task: String?
}
