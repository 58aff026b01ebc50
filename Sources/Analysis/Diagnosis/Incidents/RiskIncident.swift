import Algorithms
package import Model

/// Lasting troubles as incidents, which run beside the others and never join them.
extension RiskSpan {
  static let meanings: Glossary = """
    lasting_trouble: Something stays broken, although writes may work
      Archiving or a subscription keeps failing, data is damaged, a slot is lost, replay is paused, transaction IDs run
      out, a configuration does not load, the DCS lacks a member, or a serious error keeps returning.
      Why it happens: Patroni repairs none of these, and its heartbeats go on as usual.
      In the logs: The incident cites the first and the last line; its `risk` says which problem it is.
      What to do next: Take the incident's step. Where PostgreSQL does not log the repair, the step says how to note it.
      See at_risk, degraded
    """

  private var words: (title: String, harm: String, cause: RootCauseCode) {
    var told = wordsOfOneRound
    if isToldInRounds { told.title += " repeatedly" }
    return told
  }

  /// The title of a serious error says by itself that it returns.
  private var isToldInRounds: Bool { isRecurring && risk.code != .repeatedError }

  private var wordsOfOneRound: (title: String, harm: String, cause: RootCauseCode) {
    let name = risk.subject
    func verb(_ present: String, _ past: String) -> String { end == nil && !isToldInRounds ? present : past }
    let (fails, be) = (verb("fails", "failed"), verb("is", "was"))
    return switch risk.code {
    case .archiving: ("WAL archiving \(fails) on \(name)", "pg_wal grows, and backups lack that WAL", .unknown)
    case .subscription:
      ("a subscription \(fails) on \(name)", "its tables fall behind, and its slot keeps WAL", .unknown)
    case .wraparound:
      (
        "transaction IDs \(verb("run", "were running")) out on \(name)", "it will soon refuse all writes",
        .transactionWraparound
      )
    case .damage: ("data \(be) damaged on \(name)", "queries may fail or give wrong results", .dataCorruption)
    case .storage: ("the disk of \(name) \(verb("reports", "reported")) errors", "data may not be saved", .unknown)
    case .slot: ("the replication slot \(name) \(be) lost", "its consumer cannot go on from it", .walRemoved)
    case .replay: ("replay \(be) paused on \(name)", "it serves old data, and takes long to promote", .replicaLag)
    case .configuration:
      ("the configuration of \(name) \(verb("has", "had")) errors", "its next start would fail", .configurationError)
    case .dcsMember:
      (
        "the DCS member \(name) \(be) unreachable", "losing another one may stop the cluster",
        .dcsUnreachable
      )
    case .dcsContact:
      ("member \(name) \(verb("cannot", "could not")) reach the DCS", "it cannot be promoted", .dcsUnreachable)
    case .route:
      (
        "the proxy \(verb("has not seen", "did not see")) \(name) come back",
        "clients may not reach it after a failover", .healthCheckFailure
      )
    case .entrance: ("the service \(name) \(be) stopped", "clients that use it reach no server", .unknown)
    case .repeatedError where kind == .faultOutOfMemory || earlier?.rootCause.code == .outOfMemory:
      ("memory \(verb("keeps", "kept")) running out on \(name)", "sessions fail", .outOfMemory)
    case .repeatedError where refusesWrites:
      (
        "the primary \(name) \(verb("keeps", "kept")) refusing writes", "its sessions are read-only",
        .configurationError
      )
    case .repeatedError, .noAllClear:
      ("a serious error \(verb("keeps", "kept")) returning on \(name)", "its cause is not mended", .unknown)
    }
  }

  /// Whether its lines are those of a primary that refuses writes as read-only.
  package var refusesWrites: Bool {
    risk.code == .repeatedError && (kind == .serverRefusedWrite || earlier?.rootCause.code == .configurationError)
  }

  /// For those that no rule explains.
  private var sign: String {
    switch risk.code {
    case .dcsContact: "The requests of \(risk.subject) to the DCS kept failing."
    case .dcsMember: "\(risk.subject) stopped, or the other members could not reach it."
    case _ where refusesWrites:
      "The leader itself refused writes as read-only: the application began a read-only transaction, or "
        + "default_transaction_read_only is on."
    default: "\(risk.subject) stopped."
    }
  }

  /// Why there is no all-clear while it lasts.
  var reservation: Finding {
    let state = isBetweenRounds && isToldInRounds ? "last at \(latest.timeOfDay.prefix(8))" : words.harm
    return Finding(.atRisk, member: member, by: evidence, words.title + (end == nil ? ": \(state)" : ""))
  }

  /// Nil after one round.
  private var returning: Finding? {
    let times = linesAroundPause.compactMap(\.at)
    guard times.count == 2 else { return nil }
    let pause = durationText(times[1].seconds(since: times[0]))
    return Finding(
      .atRisk,
      member: member,
      by: linesAroundPause,
      "The problem returned after a pause of up to \(pause)"
    )
  }

  /// Whether it began as a part of an incident, and has not outlasted that.
  func isPart(of incident: Incident, _ facts: IncidentFacts) -> Bool {
    let over = incident.status == .resolved ? incident.endedAt : nil
    let lastSeen = end.map { min($0, expiresQuietly ? latest : $0) }
    // A member that is cut off misses the DCS well before its stream times out.
    let lead = risk.code == .dcsContact ? Horizon.recent : Horizon.trouble
    guard began >= incident.startedAt - lead,
      over.map({ over in lastSeen.map { $0 <= over + Horizon.trouble } ?? false }) ?? true
    else { return false }
    let concerned = risk.code == .slot || risk.code == .dcsMember ? facts.log.directory.canonical(risk.subject) : member
    if facts.draft.lostMembers.contains(where: { Unnamed.name($0) == concerned }) { return true }
    // An upstream does not name the standby that misses WAL.
    guard !facts.draft.isReplicaOnly else { return risk.code == .slot && facts.draft.lostMembers.isEmpty }
    let spells = facts.draft.spells
    guard facts.draft.probation != nil || !spells.isEmpty else { return began <= facts.draft.serviceEnd ?? began }
    // A trouble that returns may stay open for hours and would hide all others, so each of its rounds counts alone.
    guard let spell = spells[..<spells.partitioningIndex { $0.from - lead > began }].last else { return false }
    return spell.to.map { began <= $0 && lastSeen ?? facts.log.lastAt <= $0 + Horizon.trouble } ?? true
  }

  private var expiresQuietly: Bool { repair == nil }

  /// Without remedies; `meaning` is that of its most telling line.
  package func incident(meaning: String?) -> Incident {
    let (title, code) = (words.title.capitalised, words.cause)
    let explanation = earlier?.rootCause.explanation ?? (refusesWrites ? nil : meaning) ?? sign
    let ending = end.map {
      "It was over by \($0.dateAndTime)\(expiresQuietly ? ", as the log no longer shows it" : "")."
    }
    let outlook = isBetweenRounds ? "It has not stayed away for long enough to be over." : "No line shows its end."
    var cause = RootCause(code: code, member: member, confidence: 0.9, explanation: explanation, evidence: evidence)
    if code == .unknown { cause.confidence = 0 } else { cause.conclusion = explanation }
    var finding = reservation
    finding.summary = finding.summary.capitalised
    finding.evidence += [repair].compacted()
    let name = "|\(risk.code.rawValue)|\(risk.subject)"
    var incident = Incident(
      id: earlier?.id ?? Incident.identifier(cluster: name, kind: .lastingTrouble, startedAt: began),
      kind: .lastingTrouble,
      status: end == nil ? .degraded : .resolved,
      severity: .warning,
      title: title,
      shortTitle: title,
      summary: "\(finding.summary) It began at \(began.dateAndTime). \(ending ?? outlook)",
      startedAt: began,
      endedAt: end,
      duration: end?.seconds(since: began),
      rootCause: cause,
      milestones: Milestones(faultAt: began),
      impact: .unknown,
      findings: [finding, returning].compactMap(\.self)
    )
    incident.risk = risk
    return incident
  }
}

extension Impact {
  /// That of a lasting trouble.
  package static var unknown: Impact {
    Impact(
      lostWrites: LostWrites(verdict: .unknown, explanation: "These lines say nothing about lost writes."),
      dualPrimary: .unknown
    )
  }
}
