import Model

// Causes that somebody requested.

extension RootCauseReader {
  static let operatorMeanings: Glossary = """
    operator_failover: Somebody requested a failover
      A person chose the member to promote. This also works without a healthy leader.
      Why it happens: patronictl failover or POST /failover, usually because no automatic failover happened.
      In the logs: `received failover request`, `Cleaning up failover key`, `manual failover` in Patroni's lines.
      What to do next: While the leader is healthy, use switchover instead: it cannot lose writes.
      See no_promotable_member, writes_at_risk
    operator_switchover: Somebody requested a switchover
      The change of leader was planned: a healthy leader handed over.
      Why it happens: patronictl switchover, POST /switchover, or a scheduled switchover.
      In the logs: `switchover: demoting myself`, `received switchover request`, or the command itself in the log.
      What to do next: Nothing is broken. If clients could not write for longer than two or three seconds, check the
      proxy and the pooler.
      See switchover, tune_pooler
    operator_restart: Somebody stopped or restarted PostgreSQL
      PostgreSQL was stopped on request and started again, and the same member led before and after.
      Why it happens: patronictl restart, for settings that need it, or a restart of the service. Patroni also starts a
      server again that somebody stopped with pg_ctl or a signal.
      In the logs: A shutdown request, and `starting PostgreSQL` after it, while Patroni keeps running. Patroni itself
      logs only scheduled restarts.
      What to do next: Next time restart the replicas first, switch over, then restart the old leader. Clients then wait
      for seconds instead of a shutdown checkpoint.
      See primary_outage
    """

  var operatorCauses: [Hypothesis] {
    [handover, failedHandover, restart ?? stoppedByHand, promotedByHand].compactMap { $0 }
  }

  /// No service is the cause of the others' end.
  func cause(ofStackStop stop: Disturbance) -> Hypothesis {
    let isLogged = stop.evidence.contains { Sign.shutdown.fits($0) || facts.tracks.shows(.exit, $0) }
    let isOfHosts = facts.subject.map { LossSigns(of: $0, facts: facts).loss.isHost } == true
    let code: RootCauseCode = !isOfHosts ? .containerStopped : isLogged ? .patroniStopped : .hostLost
    let all = "All members" + (stop.evidence.last?.role == .dcs ? " and the DCS" : "")
    var cause = Hypothesis(code, component: isOfHosts ? "host" : "docker")
    guard !stop.isPresumedStop else {
      cause.guess = "all services were stopped"
      cause.support(0.7, by: stop.evidence) {
        "The DCS and the \(stop.evidence.first?.role == .pooler ? "pooler" : "proxy") were stopped, and no member has logged since."
      }
      return cause
    }
    if !isLogged { cause.guess = "everything was stopped or killed at once, or lost its power" }
    cause.support(isLogged ? 0.9 : 0.7, by: stop.evidence) {
      isLogged ? "\(all) were stopped together." : "\(all) fell silent together, and started anew."
    }
    return cause
  }

  /// Patroni promotes only the holder of the leader lock, so a promotion without it was ordered by somebody else.
  private var promotedByHand: Hypothesis? {
    guard facts.change == nil, facts.draft.has(.strayPrimary), let member = facts.subject else { return nil }
    var cause = Hypothesis(.operatorFailover, member: member, component: "postgresql")
    cause.support(0.6, by: [facts.first(.promotion, of: member)]) {
      "\(member) received a promote request without the leader lock, so the request did not come from "
        + "\(facts.tracks.agentName)."
    }
    return cause
  }

  private var handover: Hypothesis? {
    guard let change = facts.draft.changes.first, let request = change.request else { return nil }
    let isFailover = request.action == .failover
    let code: RootCauseCode = isFailover ? .operatorFailover : .operatorSwitchover
    var cause = Hypothesis(code, member: change.oldPrimary, component: facts.tracks.manager.component)
    cause.support(0.95, by: [request]) {
      "Someone asked \(facts.tracks.agentName) for a \(isFailover ? "manual failover" : "switchover")."
    }
    cause.support(0.5, by: [facts.first(.handover)]) {
      "\(change.oldPrimary) stepped down as requested."
    }
    return cause
  }

  /// The leader stepped down on request, but no other member stayed the leader in its place.
  private var failedHandover: Hypothesis? {
    let near = Window(from: facts.start - facts.tracks.timing.lateRound, to: facts.start + Slack.report)
    guard facts.change?.request == nil, let old = facts.oldPrimary,
      let step = facts.first(.handover, of: old, in: near)
    else { return nil }
    let request = facts.last(.request, in: Window(from: step.at - facts.tracks.timing.handover, to: step.at))
    let isFailover = request?.action == .failover
    let code: RootCauseCode = isFailover ? .operatorFailover : .operatorSwitchover
    var cause = Hypothesis(code, member: old, component: facts.tracks.manager.component)
    let stuck = facts.conditions.openHandover(of: old).flatMap { $0.at > step.at + ServerTime.restart ? $0 : nil }
    cause.support(0.9, by: [request, step, stuck]) {
      stuck != nil
        ? "\(old) began to step down on request, but PostgreSQL has not shut down, and \(old) keeps the leader lock."
        : "\(old) stepped down for a requested \(isFailover ? "failover" : "switchover"), but no line shows that "
          + "\(request?[.candidate].flatMap { $0 == "None" ? nil : $0 } ?? "the candidate") took over for good."
    }
    return cause
  }

  private var restart: Hypothesis? {
    let window = Window(from: facts.start - facts.tracks.timing.ttl, to: facts.start + facts.tracks.timing.round)
    let request = facts.tracks.restartOrder(for: facts.subject, in: window)
    guard facts.change == nil, let member = request?.member ?? facts.subject else { return nil }
    var cause = Hypothesis(.operatorRestart, member: member, component: facts.tracks.manager.component)
    cause.support(0.9, by: [request]) { "A restart of \(member) was requested just before." }
    let renewal = facts.first(.restartUnderLock, of: member, in: window)
    cause.support(0.5, by: request == nil ? [renewal] : []) {
      "\(facts.tracks.agentName) restarted \(member) on request."
    }
    cause.support(0.9, by: [facts.stepToStandby]) {
      let restarted = facts.draft.endsAsStandby ? "restarted" : "began to restart"
      return
        "Someone made the cluster a standby cluster, so \(facts.tracks.agentName) \(restarted) \(member) as a standby."
    }
    let signs = LossSigns(of: member, facts: facts)
    let start = facts.first(.start, of: member)
    // Patroni does not log a restart that patronictl requests.
    let isRestarted = request == nil && start != nil && signs.loss.isAlive && signs.loss.serverFoundDown == nil
    cause.support(0.6, by: isRestarted ? [signs.loss.unorderedShutdown] : []) {
      "PostgreSQL on \(member) was shut down and started again at once, and \(facts.tracks.agentName), which kept running, "
        + "never found it stopped: someone restarted it."
    }
    if request == nil { signs.supportStopByHand(&cause) }
    return cause
  }

  private var stoppedByHand: Hypothesis? {
    guard let member = facts.subject else { return nil }
    var cause = Hypothesis(.operatorRestart, member: member, component: facts.tracks.manager.component)
    LossSigns(of: member, facts: facts).supportStopByHand(&cause)
    return cause
  }
}

extension LossSigns {
  fileprivate func supportStopByHand(_ cause: inout Hypothesis) {
    guard loss.agentOutlivedServer, let stop = loss.unorderedShutdown, let found = loss.serverFoundDown,
      stop.at <= found.at
    else {
      return
    }
    cause.support(0.75, by: [stop, found]) {
      "Somebody stopped PostgreSQL on \(member)\(stop[.mode].map { " (\($0) shutdown)" } ?? ""); the request did not "
        + "come from \(facts.tracks.agentName), which found it stopped."
    }
  }
}
