import Algorithms
import Diagnosis
import Model

/// Makes an incident for the alerts when the screen has had no all-clear for minutes, and the report has no open one.
///
/// A report cannot have such incidents: a member's silence, for example, may be only the end of a copied log.
struct StatusWatch: Sendable {
  /// It stays for a while after its end, as its trouble may return.
  private(set) var incident: Incident?
  /// By the logs' clock: since when every pass has found open trouble, and when the latest one did.
  private var troubled: (since: Instant, last: Instant)?
  /// Until this instant, another alert was open or all was well.
  private var coveredUntil: Instant?
  /// The ids of the previous report's incidents.
  private var known: Set<String> = []
  /// Seconds without open trouble that end the incident.
  private var calm = Horizon.trouble

  /// Seconds for which open trouble must last.
  private static let patience = Horizon.recent

  /// `incident` is the open one of an earlier run.
  init(resuming incident: Incident? = nil) { self.incident = incident }

  private var open: Incident? { incident?.status == .resolved ? nil : incident }

  /// Takes the result of a pass; incidents that began before `boundary` cannot be opened again.
  mutating func update(with report: Report, openTrouble: OpenTrouble?, now: Instant, boundary: Instant) {
    if let old = incident, let end = old.endedAt, now > end + Horizon.recurrence || old.startedAt < boundary {
      incident = nil
    }
    // Neither a shortage nor a lasting trouble explains why heartbeats have stopped.
    let others = report.incidents.filter {
      $0.status != .resolved && !(openTrouble?.isSilence == true && [.saturation, .lastingTrouble].contains($0.kind))
    }
    let news = report.incidents.filter { !known.contains($0.id) }
    known = Set(report.incidents.map(\.id))
    if let open, troubled != nil,
      news.contains(where: { abs($0.startedAt.seconds(since: open.startedAt)) < Self.patience })
    {
      // A second witness has confirmed the trouble, and that incident takes the alert over.
      (incident, troubled, coveredUntil) = (nil, nil, now)
    }
    guard let openTrouble, open != nil || others.isEmpty else { return end(at: now) }
    let first = openTrouble.since ?? now
    let since = troubled?.since ?? max(first, coveredUntil ?? first)
    troubled = (since, now)
    guard open == nil, now >= since + Self.patience else { return }
    if let earlier = incident, let end = earlier.endedAt, earlier.rootCause.member == openTrouble.member {
      incident = Self.incident(for: openTrouble, since: earlier.startedAt, in: report)
      calm = Horizon.probation(after: since.seconds(since: end))
    } else {
      (incident, calm) = (Self.incident(for: openTrouble, since: since, in: report), Horizon.trouble)
    }
  }

  private mutating func end(at now: Instant) {
    if var ended = open {
      // Trouble that comes and goes would otherwise end and begin with every line.
      guard now >= (troubled?.last ?? ended.startedAt) + calm else { return }
      (ended.status, ended.endedAt, ended.duration) = (.resolved, now, now.seconds(since: ended.startedAt))
      ended.summary += " It was over by \(now.dateAndTime)."
      ended.remediation = []
      incident = ended
    }
    (troubled, coveredUntil) = (nil, now)
  }

  private static func incident(for openTrouble: OpenTrouble, since: Instant, in report: Report) -> Incident {
    let sentence = openTrouble.summary
    let title = String(sentence.trimmingSuffix { $0 == "." })
    let risk = Risk(.noAllClear, of: report.cluster.name ?? "the cluster")
    let evidence = report.verdictParts.evidence
    var incident = Incident(
      id: Incident.identifier(
        cluster: "\(risk.subject)|\(risk.code.rawValue)",
        kind: .lastingTrouble,
        startedAt: since
      ),
      kind: .lastingTrouble,
      status: .degraded,
      severity: report.verdict.status == .outage ? .critical : .warning,
      title: title,
      shortTitle: title,
      summary: sentence,
      startedAt: since,
      endedAt: nil,
      duration: nil,
      rootCause: RootCause(
        code: .unknown,
        member: openTrouble.member,
        confidence: 0,
        explanation: sentence,
        evidence: evidence
      ),
      milestones: Milestones(faultAt: since),
      impact: .unknown,
      findings: []
    )
    (incident.risk, incident.remediation) = (risk, report.plan ?? [])
    return incident
  }
}

extension Incident {
  /// Whether `StatusWatch` has made it, so that no report has it.
  var isOfStatus: Bool { risk?.code == .noAllClear }
}
