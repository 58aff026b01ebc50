import Model

// Causes in the DCS or in the network.

extension RootCauseReader {
  static let networkMeanings: Glossary = """
    network_partition: The network between members was interrupted
      Members on both sides were running but could not reach each other.
      Why it happens: A switch, a firewall rule, a routing change or a broken overlay network.
      In the logs: Timeouts or `No route to host` towards a node whose own log continues without a restart. That node
      reports all others as unreachable at the same time.
      What to do next: Read the log of the isolated node for the same minutes: only it shows whether it stopped
      accepting writes in time.
      See host_lost, dual_primary, fix_network
    network_degraded: The network was slow or lost packets
      Connections stayed open, but answers came late or only sometimes.
      Why it happens: Overload, a bad cable, a duplex mismatch, a saturated link, or packet loss in an overlay network.
      In the logs: Several components log timeouts and recover, again and again, without a lasting loss.
      What to do next: Measure packet loss and latency between the nodes before you raise any timeout.
      See dcs_slow, proxy_flapping, fix_network
    dcs_full: etcd's database is full
      etcd answers reads but refuses writes, so no member can take the leader lock.
      Why it happens: Without auto-compaction-retention, etcd keeps every old revision until it reaches its quota.
      In the logs: `mvcc: database space exceeded`, `alarm:NOSPACE`.
      What to do next: Compact and defragment the database, disarm the alarm, and turn on automatic compaction.
      See restore_dcs, demoted_without_dcs
    """

  var storeCauses: [Hypothesis] { (StoreSigns(facts)?.causes ?? []) + [refused].compactMap(\.self) }

  /// The DCS works but refuses what an agent asks for.
  private var refused: Hypothesis? {
    let own = facts.episode(.storeRefusal, of: Unnamed.name(facts.subject)) ?? facts.episode(.fullStore)
    guard let line = own?.last, let refusal = StoreRefusal(line) else { return nil }
    let member = refusal == .full ? nil : line.member
    var cause = Hypothesis(refusal.cause, member: member, component: facts.storeComponent)
    // A leader can keep its lock in a full database, and be lost for another reason.
    cause.support(refusal == .full && facts.kind != .dcsOutage ? 0.35 : 0.8, by: [line]) {
      "\(member ?? "Patroni") cannot use the DCS: \(refusal.reason)."
    }
    return cause
  }

  // MARK: - A network that is not cut

  /// Several components time out and recover in between, as packets are lost or delayed.
  var networkDegraded: Hypothesis {
    var cause = Hypothesis(.networkDegraded, member: facts.subject, component: "network")
    cause.guess = "the network was slow or lost packets"
    let timeouts = timeoutsByConnection
    let lines = timeouts.values.joined().flatMap(\.evidence).sorted { $0.index < $1.index }
    cause.support(
      timeouts.count >= 3 ? 0.7 : 0.55,
      if: timeouts.count >= 2 && lines.count > 2 && isIntermittent,
      by: lines.ends
    ) {
      "\(timeouts.values.joined().reduce(0) { $0 + $1.count }) timeouts hit \(timeouts.keys.sorted().joined(separator: ", ")), with recoveries in between."
    }
    let hasStopped = facts.episode(.exit)?.on(facts.subject) != nil
    cause.refute(0.7, if: hasStopped && !facts.draft.changes.isEmpty) {
      "\(facts.subject ?? "The member") itself stopped."
    }
    return cause
  }

  private var span: Window {
    Window(from: facts.start - facts.tracks.timing.failover, to: facts.draft.serviceEnd ?? facts.window.to)
  }

  /// Timeouts by what was hit; the keys are part of the explanation.
  private var timeoutsByConnection: [String: [Episode]] {
    let found = [
      "connections to the DCS": [facts.episode(.storeTimeout, in: span)],
      "replication": [Sign.brokenStream, .lostStandby].map { facts.episode($0, in: span)?.because(.timeout) },
      "requests between members": [facts.episode(.peerTimeout, in: span)],
      "the proxy's health checks": [facts.episode(.checkTimeout, in: span)],
    ]
    return found.mapValues { $0.compactMap(\.self) }.filter { !$0.value.isEmpty }
  }

  /// Whether one connection timed out, worked, and timed out again; a host that is lost only times out.
  private var isIntermittent: Bool {
    // Earlier timeouts may be those of another fault.
    let span = Window(from: facts.start - facts.tracks.timing.ttl, to: span.to)
    func between(_ timeouts: Episode?) -> Window? {
      timeouts.map { Window(from: $0.first.at + Slack.tick, to: $0.last.at - Slack.tick) }
    }
    let checks = Dictionary(grouping: facts.tracks.proxies.transitions.within(span)) { [$0.backend, $0.server] }
    if checks.values.contains(where: {
      $0.drop { !$0.by.shows(.timedOut) }.drop { !$0.isUp }.contains { $0.by.shows(.timedOut) }
    }) {
      return true
    }
    return facts.log.directory.members.contains { member in
      let stream = between(facts.episode(.brokenStream, of: member, in: span)?.because(.timeout))
      // Patroni tries a lost member of the DCS again and again, and works with the others in between.
      let cuts =
        facts.tracks.store.losses(around: span).isEmpty
        ? facts.tracks.store.unreachable(for: member, in: span).filter { $0.by.shows(.timedOut) } : []
      return stream.map { facts.tracks.hasStartedStream(on: member, in: $0) } == true
        || cuts.count { !facts.tracks.failedOnlyAtHost(of: facts.subject, $0) } > 2
    }
  }
}

/// What the lines say about the DCS while the old primary could not use it.
private final class StoreSigns {
  let facts: IncidentFacts
  let member: String
  let own: Occurrence?
  let gaveUp: Occurrence?
  /// The other members, or those among them that are shown to use the DCS.
  let others: [String]
  /// Other members that could not reach the DCS either.
  let affected: [String]
  /// Whether a line shows another member using the DCS after this one had lost it.
  let isStoreUsed: Bool
  /// Whether another member took the leader lock in the DCS.
  let isUsedByNext: Bool
  let quorum: Occurrence?
  let losses: [Occurrence]
  /// Whether the member's log stops at once, without a line about stepping down.
  let fellSilent: Bool
  let isStoreWell: Bool

  /// Nil if the old primary could use the DCS.
  init?(_ facts: IncidentFacts) {
    guard let member = facts.oldPrimary else { return nil }
    let fault = facts.milestones.faultAt ?? facts.start
    let until = facts.milestones.leaderElectedAt ?? facts.window.to ?? fault
    let span = Window(from: fault - facts.tracks.timing.slowRound, to: until)
    let outage = facts.tracks.storeOutage(of: member, in: Window(from: fault, to: until))
    let gaveUp = facts.demotionsWithoutStore(of: member)?.first
    // Only a member that still uses the DCS after the loss proves that the DCS was available.
    guard let loss = outage?.by ?? gaveUp else { return nil }
    // Requests that worked again before the primary was lost did not cause that.
    if gaveUp == nil, let back = outage?.window.to, let lost = facts.draft.all(.primaryInterruption).first,
      back <= lost.start
    {
      return nil
    }
    self.facts = facts
    self.member = member
    own = outage?.by
    self.gaveUp = gaveUp
    let others = facts.membersWithAgentLog.filter { $0 != member }
    let quorum = facts.tracks.store.withoutQuorum.first { $0.window.overlaps(span) }?.by
    // In a stream without names, a standby's failures are not known to be its own.
    let unclear = others.filter { facts.log.directory.isMixed($0) && $0 != facts.change?.newPrimary }
    let affected = others.filter {
      // One that had been cut off long before has trouble of its own.
      facts.tracks.store.unreachable(for: $0, in: span).contains {
        $0.window.from > min(fault, loss.at) - facts.tracks.timing.ttl
      }
        || quorum != nil && unclear.contains($0)
    }
    self.quorum = quorum
    self.affected = affected
    // On Kubernetes, a standby reads from a cache and seldom writes, so its rounds go on without the API.
    let isCached = facts.storeName == "kubernetes"
    let witnesses = others.filter { !isCached || affected.contains($0) || $0 == facts.change?.newPrimary }
    let users = witnesses.filter { !unclear.contains($0) }.filter { other in
      facts.tracks.agents[other]?.lastRound(in: Window(from: loss.at + Slack.tick, to: until)) != nil
    }
    self.others = users.isEmpty ? witnesses : users
    isStoreUsed = !users.isEmpty
    isUsedByNext = facts.change.map { !affected.contains($0.newPrimary) } ?? false
    losses = facts.tracks.store.losses(around: span)
    fellSilent = gaveUp == nil && LossSigns(of: member, facts: facts).loss.wentSilent
    isStoreWell = facts.tracks.isStoreWell(in: span)
  }

  /// Whether no line says more than that the lock could not be renewed.
  var isRenewalOnly: Bool {
    facts.tracks.shows(.renewalFailure, own) && (gaveUp.map { $0.reason != .dcs } ?? true)
  }

  /// Whether all members in the log lost the DCS.
  var isEverybody: Bool { !affected.isEmpty && affected.count == others.count }

  var causes: [Hypothesis] { [quorumLost, partition, unreachable, slow] }

  private var quorumLost: Hypothesis {
    var cause = Hypothesis(.dcsQuorumLost, component: facts.storeComponent)
    if quorum == nil { cause.guess = "the DCS was down" }
    cause.support(0.75, by: [quorum]) { "The DCS had no leader." }
    explainLoss(in: &cause)
    let early = losses.filter { $0.at <= (gaveUp ?? $0).at }
    let deciding = early.count > 1 ? early : losses
    cause.support(0.6, if: losses.count > 1, by: deciding) {
      facts.tracks.store.lossText(deciding) + "."
    }
    let starts = facts.tracks.store.memberStarts(in: facts.draft.trouble)
    cause.support(0.3, if: (quorum != nil || isEverybody) && losses.isEmpty && !starts.isEmpty, by: starts.map(\.by)) {
      "\(listText(starts.map(\.name))) had to start again."
    }
    cause.support(0.55, if: isEverybody, by: [own]) {
      quorum == nil ? "Every member whose log was given lost contact with it." : ""
    }
    cause.refute(0.6, if: isStoreWell) { "The log of the DCS shows that it kept its leader." }
    cause.refute(0.8, if: affected.isEmpty && !others.isEmpty && (isStoreUsed || quorum == nil)) {
      "\(listText(others)) could still use the DCS."
    }
    cause.refute(0.6, if: isUsedByNext) {
      "Another member took the leader lock in the meantime, so the DCS had a quorum."
    }
    return cause
  }

  private var partition: Hypothesis {
    var cause = Hypothesis(.networkPartition, member: member, component: "network")
    cause.guess = "the network cut \(member) off"
    let isAlone = affected.isEmpty && isStoreUsed
    let peers = facts.episode(.silentPeer)
    let peer = (peers?.about(member) ?? peers?.on(member))?.first
    cause.support(0.6, if: isAlone, by: [own, gaveUp]) {
      peer == nil
        ? "Only \(member) lost contact with the DCS; \(listText(others)) could still use it."
        : "Only \(member) lost contact with the DCS and the other members."
    }
    cause.support(0.45, if: !isAlone && isUsedByNext, by: [own, gaveUp]) {
      "\(member) lost contact with the DCS while another member took the leader lock there."
    }
    cause.support(0.3, by: [peer]) { isAlone ? "" : "The members could not reach each other either." }
    cause.refute(0.6, if: quorum != nil && facts.change == nil) { "The DCS had no leader, so no member could use it." }
    cause.refute(0.7, if: fellSilent) { silence }
    return cause
  }

  private var unreachable: Hypothesis {
    var cause = Hypothesis(.dcsUnreachable, member: member, component: facts.storeComponent)
    cause.support(0.5, by: [own, gaveUp]) {
      isRenewalOnly
        ? "\(member) could not renew the leader lock in the DCS."
        : "\(member) could not \(own?.isErrorFromStore == true ? "use" : "reach") the DCS."
    }
    explainLoss(in: &cause)
    cause.refute(0.3, if: isEverybody) { "All other members lost it as well." }
    cause.refute(0.7, if: fellSilent) { silence }
    return cause
  }

  /// Quotes the error with which a member of the DCS ended, which makes no cause more likely than another.
  private func explainLoss(in cause: inout Hypothesis) {
    guard let loss = losses.first(where: { facts.tracks.storeFailure(at: $0) != nil }) else { return }
    cause.support(0, by: [facts.tracks.storeFailure(at: loss)]) {
      (losses.count == 1 ? facts.tracks.store.lossText(losses) + ". " : "") + (facts.tracks.lastWords(at: loss) ?? "")
    }
  }

  private var silence: String {
    "The log of \(member) stops at once, but a member that only loses the DCS keeps logging."
  }

  private var slow: Hypothesis {
    var cause = Hypothesis(.dcsSlow, component: facts.storeComponent)
    let delays = facts.episode(.slowStore, in: Window(from: facts.start - StoreTime.aftermath, to: facts.window.to))
    guard let delays = delays?.atLeast(3) else { return cause }
    cause.support(0.35, from: delays) { "The DCS answered slowly \($0.count) times." }
    cause.support(0.45, if: isStoreWell, by: [delays.last]) { "The DCS kept its leader, so it was available but slow." }
    cause.refute(0.3, if: quorum != nil) { "The DCS had lost its leader, which explains the slow answers." }
    return cause
  }
}

extension IncidentFacts {
  var storeComponent: String { tracks.store.name ?? "dcs" }

  /// The kind of DCS, by its own log or by the agents' lines.
  var storeName: String? { tracks.store.nameByAgents ?? tracks.store.name }

  /// The members whose agents' logs are there.
  var membersWithAgentLog: [String] {
    log.directory.members.filter { tracks.agents[$0]?.isHeard == true }
  }

  /// The lines in which all members lose the DCS when the trouble begins; empty if a primary still worked then.
  var storeLossesOfAll: [Occurrence] {
    let span = Window(from: start - StoreTime.aftermath, to: start + tracks.timing.retryTimeout)
    let losses = membersWithAgentLog.compactMap { tracks.store.unreachable(for: $0, in: span).first?.by }
    return losses.count == membersWithAgentLog.count && conditions.writableLeader(at: start) == nil ? losses : []
  }

  /// The lines in which a leader, or the given one, steps down because it could not use the DCS.
  func demotionsWithoutStore(of member: String? = nil) -> Episode? {
    let steps = episode(.stepDown, of: member)
    return draft.has(.leaderWithoutStore) ? steps?.because(.dcs, .renewFailed) : steps?.because(.dcs)
  }

  /// The failsafe request after whose failure a leader stepped down.
  func failedFailsafe(before step: Occurrence) -> Occurrence? {
    let before = Window(from: step.at - tracks.timing.lateRound, to: step.at)
    return episode(.failedFailsafe, of: step.member, in: before)?.last
  }

}
