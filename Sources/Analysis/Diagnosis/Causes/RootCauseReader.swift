import Model

/// Ranks the hypotheses for the link that broke first, and reports the best one with the runners-up.
struct RootCauseReader {
  static let meanings = [
    primaryMeanings, networkMeanings, operatorMeanings, replicaMeanings, startMeanings, routingMeanings, unknown,
  ]

  let facts: IncidentFacts
  /// Some findings are contributing causes.
  let findings: [Finding]

  /// Below this confidence the cause is `unknown`.
  private static let threshold = 0.3

  func rootCause() -> RootCause {
    let (first, later) = BrokenPath(facts.draft, facts.observations).origin
    let origin = later.isEmpty ? self : RootCauseReader(facts: facts.reading(first), findings: findings)
    var hypotheses = origin.hypotheses
    // A split that stands alone comes from a failover that the log lacks, so the lines around it tell only of the repair.
    if facts.draft.has(.split) { hypotheses.removeAll { $0.code != .timelineDivergence } }
    // If nothing shows why a primary stopped, the reason why it does not start is the next best.
    if origin.facts.kind == .primaryOutage, hypotheses.allSatisfy({ $0.confidence < Self.threshold }) {
      hypotheses += origin.startCauses
    }
    let late = hypotheses.indices.filter { first.stackStop == nil && origin.isLate(hypotheses[$0]) }
    let further = (causes(ofLater: later) + late.map { hypotheses[$0] }).filter { $0.confidence >= 0.5 }
    for index in late { hypotheses[index].refute(0.75, if: true) { "The problem had begun before that." } }
    let ranked = hypotheses.filter { $0.confidence > 0 }.sorted { $0.confidence > $1.confidence }
    guard let best = ranked.first, best.confidence >= Self.threshold else {
      return withHostEvents(unknown(ranked, further))
    }
    // The loss of the primary needs its own reason where a pooler or a proxy began the outage.
    let loss = best.member == nil && later.contains(where: \.stopsWrites) ? further.first { $0.member != nil } : nil
    var cause = RootCause(
      code: best.code,
      member: Unnamed.name(best.member),
      component: best.component,
      confidence: best.confidence,
      explanation: best.explanation
        + (loss?.sentences.first.map {
          " Later in this outage: \($0)"
        } ?? ""),
      evidence: facts.tracks.evidence(best.evidence, limit: 5),
      contributing: contributing(to: best.code, further),
      alternatives: ranked.dropFirst().filter { $0.code != best.code }.prefix(4).map { other in
        AlternativeCause(code: other.code, confidence: other.confidence, rejectedBecause: other.rejection)
      }
    )
    cause.conclusion = best.sentences.first
    cause.presumed = best.guess != nil
    return withHostEvents(cause)
  }

  /// Whether its subject still worked when the trouble had begun.
  private func isLate(_ cause: Hypothesis) -> Bool {
    guard let sign = cause.firstSign, cause.code.stopsRounds || !facts.draft.isReplicaOnly else {
      return cause.earliest.map(facts.isAfterOnset) ?? false
    }
    // Other faults let the rounds go on, but are logged within a timeout.
    let stopsRounds = cause.code.stopsRounds || facts.tracks.shows(.storeFailure, sign)
    let before = Window.upTo(sign.earliest - (stopsRounds ? 0 : ServerTime.lossNoticed))
    let round = (cause.member ?? facts.subject).flatMap { facts.tracks.agents[$0]?.lastRound(in: before) }
    return [cause.earliest, round?.at].contains { $0.map(facts.isAfterOnset) == true }
  }

  static let unknown: Glossary = """
    unknown: The log does not show it
      No explanation of an incident has enough evidence; the report lists those that came closest. A status, a role or a
      state is unknown if no line near the end of the log shows it.
      Why it happens: The decisive log is missing: that of the failed member, of its container runtime, or of the
      minutes before.
      In the logs: The log shows effects, such as lost connections and an expired lock, but no line of the component
      that failed.
      What to do next: Fetch the logs that the report lists as missing, for the same minutes and from all nodes, and run
      failscope again.
      See collect_more_logs, missing_source
    """

  private func unknown(_ ranked: [Hypothesis], _ further: [Hypothesis]) -> RootCause {
    let failures = facts.draft.disturbances.flatMap(\.evidence).filter { $0[.error] != nil }
    // The first error often only says that the old connection is gone.
    let counts = Dictionary(failures.map { ($0[.error], 1) }, uniquingKeysWith: +)
    let usual = failures.max { counts[$0[.error], default: 0] < counts[$1[.error], default: 0] }
    let error = facts.draft.isClientsOnly ? facts.refusal?.lines.first ?? usual : nil
    let quotation = (error?[.error] ?? error?.answerOfServer).map {
      "Not known. Clients got this error: \($0.prefix(200))\($0.prefix(200).hasSuffix("?") ? "" : ".")"
    }
    let attempt = failedLookup ?? failedAttempt
    let lock = facts.lostLock
    let gone = lock.map { "The DCS answered, but the leader lock of \($0.member) was gone; the log does not show why." }
    let crash = error == nil ? findings.first { $0.code == .uncleanStop } : nil
    let standby =
      facts.refusal?.reason == .synchronousStandby ? "Probably the synchronous standby hung or was cut off." : nil
    let known = gone ?? standby ?? crash.map { "Probably a crash, a kill or a failure of the host. \($0.summary)" }
    return RootCause(
      code: .unknown,
      member: Unnamed.name(facts.subject),
      confidence: 0,
      explanation: attempt.map {
        "\($0.what) failed: \(($0.line[.error] ?? $0.line[.host])?.prefix(200) ?? "the output of the copying program says why")."
      }
        ?? known ?? quotation ?? "The log does not show the cause.",
      evidence: (attempt?.line ?? lock?.answer ?? error).map { [facts.tracks.evidence($0)] } ?? crash?.evidence
        ?? [],
      contributing: contributing(to: .unknown, further),
      alternatives: ranked.prefix(4).map {
        AlternativeCause(code: $0.code, confidence: $0.confidence, rejectedBecause: "Too little evidence.")
      }
    )
  }

  private var barredSite: Hypothesis? {
    guard let lack = facts.episode(.noSynchronousStandby), let setting = lack.named(.setting).first else { return nil }
    var cause = Hypothesis(.configurationError, member: lack.member, component: "patroni")
    cause.support(0.85, from: lack) { _ in "No connected standby was in a site that \(setting) allows." }
    return cause
  }

  private var missingWatchdog: Hypothesis {
    let line = facts.episode(.stepDown)?.because(.watchdog)?.on(facts.oldPrimary)?.first
    var cause = Hypothesis(.configurationError, member: line?.member, component: facts.tracks.manager.component)
    cause.support(0.9, by: [line]) {
      "\(line?.member ?? "The leader") stepped down because it could not activate the watchdog that its settings require."
    }
    return cause
  }

  /// A name that the proxy or the pooler could not resolve when the outage began.
  private var failedLookup: (what: String, line: Occurrence)? {
    guard facts.kind == .routingOutage || facts.kind == .poolerOutage else { return nil }
    let onset = Window(from: facts.start - ProxyTime.poolerAttempt, to: facts.start + Slack.step)
    if let down = facts.tracks.proxies.transitions.within(onset).last(where: {
      !$0.isUp && $0.by.reason == .dns && $0.by.integer(.active) == 0
        && $0.isForWrites
    }) {
      return ("The proxy's DNS lookup of \(down.server)", down.by)
    }
    return facts.episode(.unresolvedName, in: onset)?.told(by: .pooler)?.unless(.dns).map {
      ("The pooler's DNS lookup", $0.last)
    }
  }

  /// A copy, a start or a connection that failed with words that fit no code.
  private var failedAttempt: (what: String, line: Occurrence)? {
    guard let member = facts.subject else { return nil }
    let copies = facts.episode(.failedCopy, of: member)
    if let copy = (copies?.told(by: .server) ?? copies?.explained ?? copies)?.first {
      return ("Copying the data", copy)
    }
    if let start = facts.episode(.failedStart, of: member)?.explained?.first,
      facts.kind == .replicaOutage || facts.kind == .primaryOutage
    {
      return ("Starting PostgreSQL", start)
    }
    guard facts.kind == .replicaOutage, let first = facts.draft.disturbances.first?.evidence.first,
      facts.tracks.shows(.brokenStream, first)
    else { return nil }
    return facts.episode(.unreachableUpstream, of: member)?.explained.map { ("Connecting to the upstream", $0.last) }
  }

  var hypotheses: [Hypothesis] {
    if let stop = facts.draft.stackStop { return [cause(ofStackStop: stop)] }
    if let cause = facts.refusal?.hypothesis(about: facts.subject) { return [cause] }
    if facts.refusal?.reason == .synchronousStandby, let cause = barredSite ?? cutStream { return [cause] }
    return switch facts.kind {
    case .failover, .switchover, .splitBrain, .primaryOutage, .dcsOutage:
      operatorCauses + primaryCauses + storeCauses + resourceCauses + [networkDegraded, missingWatchdog]
        // If only clients complain, the fault may lie before the primary.
        + (facts.draft.isClientsOnly ? programCauses : [])
        + (facts.kind == .dcsOutage && !facts.draft.has(.leaderWithoutStore) ? silentLeaderCauses : [])
    case .replicaOutage: replicaCauses + startCauses + replicaLossCauses + resourceCauses
    // Patroni exits when a bootstrap fails, and its container stops; causes of a stopped container would only mislead.
    case .bootstrapFailure: replicaCauses + startCauses + resourceCauses
    case .routingOutage, .poolerOutage: routingCauses + [networkDegraded]
    case .saturation, .lastingTrouble: resourceCauses
    }
  }
}
