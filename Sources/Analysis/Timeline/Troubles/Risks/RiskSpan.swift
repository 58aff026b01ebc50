package import Model

/// One round of a lasting trouble that need not stop any write, or several such rounds in a row.
package struct RiskSpan: Sendable {
  package let risk: Risk
  package let member: String?
  package let began: Instant
  package private(set) var latest: Instant
  /// The first and the last line.
  package private(set) var evidence: [Evidence]
  /// The most telling of its lines that have a rule.
  package private(set) var trouble: RuleEpisode?
  /// The incident that it continues.
  package private(set) var earlier: Incident?
  package var end: Instant?
  /// The line that ended its last round; nil if that is open, or if its lines have only stopped.
  package internal(set) var repair: Evidence?
  /// The line in which somebody removed its cause after the last round.
  var mending: Evidence?
  /// False if another incident reports the trouble, or if the log is only a few pasted lines.
  package var isIncident = true
  /// Whether only the expected return of its trouble keeps it open.
  package private(set) var isBetweenRounds = false
  /// The lines at both ends of the longest pause between its rounds; empty after one round.
  package private(set) var linesAroundPause: [Evidence] = []
  private(set) var task: String?
  /// The kind of its first line; nil if that was discarded.
  package private(set) var kind: EventKind?
  /// Nil after one round.
  private var joinedRounds: TroubleRounds?
  /// Whether an earlier one of its rounds has lasted.
  private var hadLasted = false
  /// Between its last lines, in seconds.
  private var pauses: [Double] = []
  /// The kinds of its lines.
  private var keys: Set<RuleEpisode.Key?> = []

  init(_ sign: RiskSign, _ tracks: ClusterTracks) {
    (risk, member, task, trouble) = (sign.risk, Unnamed.name(sign.line.member), sign.task, sign.trouble)
    (began, latest, evidence) = (sign.line.at, sign.line.at, [tracks.evidence(sign.line)])
    (keys, kind) = ([sign.trouble?.key], sign.line.kind)
  }

  /// Takes up an incident whose lines are no longer held; its findings cite the last repair and the longest pause.
  init(_ risk: Risk, of incident: Incident) {
    (self.risk, member, earlier) = (risk, incident.rootCause.member, incident)
    (began, evidence, hadLasted) = (incident.startedAt, incident.rootCause.evidence, true)
    latest = evidence.last?.at ?? incident.startedAt
    let findings = incident.findings.filter { $0.code == .atRisk }
    repair = findings.first?.evidence.dropFirst(incident.rootCause.evidence.count).first
    end = incident.endedAt ?? repair?.at
    let around = findings.dropFirst().first?.evidence ?? []
    linesAroundPause = around.count == 2 ? around : []
  }

  mutating func add(_ sign: RiskSign, _ tracks: ClusterTracks) {
    let pause = sign.line.at.seconds(since: latest)
    if pause > Slack.burst, sign.line.folded == nil { pauses = pauses.suffix(5) + [pause] }
    if risk.code == .repeatedError { keys.insert(sign.trouble?.key) }
    (latest, task) = (max(latest, sign.line.at), sign.task ?? task)
    evidence = evidence.prefix(1) + [tracks.evidence(sign.line)]
    prefer(sign.trouble)
  }

  private mutating func prefer(_ other: RuleEpisode?) {
    if trouble == nil || (trouble?.answer.rank != .cause && other?.answer.rank == .cause) { trouble = other }
  }

  /// When its round is over if no further line has come, because its program would have logged another failure by then.
  var expiry: Instant? {
    let longest = pauses.max() ?? 0
    return switch risk.code {
    case .archiving, .subscription: latest + max(ServerTime.archiveRetry, longest) + ServerTime.archiveAttempts
    case .wraparound where latest > began + Slack.report: latest + max(Horizon.lately, 3 * longest)
    case .repeatedError: latest + Horizon.series
    // Only the stored state of an earlier version has it, and no line renews it.
    case .route: latest
    default: nil
    }
  }

  /// A task has to go on failing, and a program to stay away for longer than a restart takes; other states count at once.
  func hasLasted(until now: Instant) -> Bool {
    guard joinedRounds == nil, !hadLasted else { return hadLasted }
    return switch risk.code {
    case .archiving, .subscription, .dcsContact, .repeatedError: latest >= began + Horizon.series
    case .dcsMember, .entrance: end ?? now >= began + Horizon.trouble
    // Patroni may resume a paused replay in its next round.
    case .replay: end ?? now >= began + PatroniDefaults.lateRound
    case .wraparound, .damage, .storage, .slot, .configuration, .route, .noAllClear: true
    }
  }

  /// Whether the lines of a rule are among its own.
  package func has(_ trouble: RuleEpisode) -> Bool {
    let isOwn = risk.code == .repeatedError ? keys.contains(trouble.key) : trouble.answer.risk == risk.code
    return isOwn && trouble.member == member && (began...latest).contains(trouble.latest)
  }
}

// MARK: - Rounds

extension RiskSpan {
  /// A round whose lines have only stopped ends with the last of them.
  var rounds: TroubleRounds {
    if let joinedRounds { return joinedRounds }
    let lastSeen = end.map { end in repair?.at ?? (isPast ? end : latest) }
    let times = linesAroundPause.compactMap(\.at)
    let pause = times.count == 2 ? times[1].seconds(since: times[0]) : nil
    return TroubleRounds(Window(from: began, to: lastSeen), longestPause: pause)
  }

  /// Whether it is an incident that was over before these lines, and has not returned in them.
  var isPast: Bool { earlier?.status == .resolved && joinedRounds == nil }

  /// Whether it has returned by itself.
  package var isRecurring: Bool { risk.code.mayPause && rounds.count > 1 }

  /// Whether it is more than noise.
  func counts(at now: Instant) -> Bool {
    hasLasted(until: now) || rounds.count >= risk.code.briefRoundsNeeded ?? .max
  }

  /// Whether its next round is expected; a serious error that has lasted has already returned with each line.
  func isExpected(at instant: Instant) -> Bool {
    let isMended = mending?.at.map { $0 < instant } ?? false
    guard isRecurring || risk.code == .repeatedError, counts(at: instant), !isMended else { return false }
    return rounds.isExpected(at: instant, usualPause: 0)
  }

  mutating func append(_ round: RiskSpan) {
    var all = rounds
    if all.pause(until: round.began) > all.longestPause ?? -.infinity {
      linesAroundPause = [repair ?? evidence.last, round.evidence.first].compactMap(\.self)
    }
    all.append(round.rounds)
    hadLasted = hasLasted(until: round.began) || round.hasLasted(until: round.latest)
    (joinedRounds, latest, evidence) = (all, round.latest, Array(evidence.prefix(1) + round.evidence.suffix(1)))
    (end, repair, mending) = (round.end, round.repair, round.mending)
    keys.formUnion(round.keys)
    prefer(round.trouble)
  }

  /// Open while its next round is expected, or until somebody mended it in that time.
  func awaitingReturn(at now: Instant) -> RiskSpan {
    guard let end else { return self }
    var span = self
    if let mendedAt = mending?.at, isExpected(at: mendedAt) {
      (span.end, span.repair) = (max(end, mendedAt), mending)
    } else if isExpected(at: now) {
      (span.end, span.isBetweenRounds) = (nil, true)
    }
    return span
  }
}

/// A line that shows a lasting trouble.
struct RiskSign {
  let risk: Risk
  let line: Occurrence
  var trouble: RuleEpisode?
  /// What is being tried, such as a WAL file; if the next one fails, this one has succeeded.
  var task: String?
}
