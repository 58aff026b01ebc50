import Model

// The time without the DCS or without a working agent, and two primaries at once.

extension PhaseReader {
  static let unmanagedMeanings: Glossary = """
    failsafe: The leader continues without the DCS
      The DCS could not be reached, and the leader stayed primary because every known member confirmed it.
      Why it happens: failsafe_mode is on: the leader calls all members with POST /failsafe, and demotes itself as soon
      as one does not answer.
      In the logs: `continue to run as a leader because failsafe mode is enabled and all members are accessible`, in
      each loop.
      What to do next: Repair the DCS soon: until then, the loss of any member causes an outage.
      See failsafe_active, restore_dcs
    stall: A component logged nothing for a while and then continued
      A process that logs regularly was silent for much longer than usual, without a restart.
      Why it happens: The machine was overloaded, suspended or migrated, the disk hung, or the process waited for a lock
      or the network.
      In the logs: A gap between two heartbeats that is much longer than loop_wait, sometimes with `Loop time exceeded`.
      What to do next: Check CPU steal, I/O wait, swapping and hypervisor events at that time.
      See patroni_stalled, postgres_stalled
    unmanaged_primary: PostgreSQL runs as primary without a working Patroni
      Patroni on the primary is dead or hangs. PostgreSQL continues to accept writes, and nothing would demote it.
      Why it happens: Patroni was killed, ran out of memory or hangs in a system call, and no watchdog resets the
      machine.
      In the logs: Patroni on the leader stops logging while its PostgreSQL still writes checkpoints or serves clients.
      What to do next: Restart Patroni. With watchdog mode automatic or required, the watchdog resets the machine before
      the lock expires.
      See patroni_killed, enable_watchdog, dual_primary
    """

  var storeOutages: [Phase] {
    let witness = facts.oldPrimary.flatMap { facts.tracks.storeOutage(of: $0, in: facts.window) }
    guard let member = witness?.member, facts.draft.stackStop == nil else { return [] }
    return facts.tracks.store.unreachable(for: member, in: facts.window).map { span in
      let end = answer(ending: span.window, of: member)
      let to = edge(at: end, .round)
      let wait: Wait.Name? = path.graph?.wait(.store)?.end == span.window.to ? .store : nil
      return phase(.dcsOutage, member: member, from: Edge(span.by), to: to, wait: wait) {
        "\(member) could not use the DCS."
      }
    }
  }

  /// When the DCS answered again; another member that it had failed may notice that a round earlier.
  private func answer(ending outage: Window, of member: String) -> Instant? {
    guard let end = outage.to, let last = facts.episode(.storeFailure, of: member, in: outage)?.last
    else { return outage.to }
    let others = facts.tracks.store.unreachable.filter { $0.member != member }.compactMap(\.window.to)
    return others.filter { $0 > last.at && $0 < end }.min() ?? end
  }

  var failsafe: Phase? {
    guard let failsafe = facts.episode(.failsafe), let member = failsafe.member else { return nil }
    let step = facts.episode(.stepDown, of: member)?.after(failsafe.last)?.first
    let end = [facts.tracks.agents[member]?.firstRound(after: failsafe.last.at), step].compactMap(\.self).min {
      $0.at < $1.at
    }
    return phase(.failsafe, member: member, from: .init(failsafe.first), to: end.map { .init($0) }) {
      "\(member) stayed primary without the DCS because all members answered it."
    }
  }

  var unmanagedPhases: [Phase] {
    guard let change = facts.draft.changes.first else { return facts.draft.all(.strayPrimary).map(stray) }
    let unplanned = change.isPlanned ? [] : [stall(change), unmanaged(change)]
    return (unplanned + [dualPrimary]).compactMap { $0 }
  }

  private func stray(_ disturbance: Disturbance) -> Phase {
    let end = disturbance.window.to.map { end in
      Edge(end, by: disturbance.member.flatMap { facts.tracks.servers[$0]?.changes.last(upTo: end)?.began })
    }
    let from = Edge(disturbance.start, by: disturbance.evidence.first)
    return phase(.dualPrimary, member: disturbance.member, from: from, to: end) {
      "\(disturbance.member ?? "A member") accepted writes while \(facts.oldPrimary ?? "another member") was the "
        + "leader."
    }
  }

  private func stall(_ change: LeadershipChange) -> Phase? {
    guard let stall = facts.silence, stall.extent != .wholeMember, case let silence = stall.window else { return nil }
    let from = edge(at: silence.from, [.round])
    let to = edge(at: silence.to, .round)
    return phase(.stall, member: change.oldPrimary, from: from, to: to) {
      "\(facts.tracks.agentName) on \(change.oldPrimary) logged nothing"
        + (stall.extent == .agentOnly ? " while PostgreSQL kept running." : "; no line shows whether PostgreSQL ran.")
    }
  }

  private func unmanaged(_ change: LeadershipChange) -> Phase? {
    guard let stall = facts.silence, stall.extent == .agentOnly else { return nil }
    let writable = facts.tracks.servers[change.oldPrimary]?.openings.last { $0.from <= change.acquiredAt }
    guard let writable, writable.untilNext.overlaps(stall.window) else { return nil }
    let ends = [stall.window.to, writable.nextAt].compactMap { $0 }
    let from = Edge(stall.start, by: stall.killed)
    let to = ends.min().map { Edge($0) }
    return phase(.unmanagedPrimary, member: change.oldPrimary, from: from, to: to) {
      "PostgreSQL on \(change.oldPrimary) was primary without a \(facts.tracks.agentName) that could demote it."
    }
  }

  private var dualPrimary: Phase? {
    guard let overlap = facts.overlap else { return nil }
    let to = overlap.window.to.map { Edge($0, by: overlap.evidence.last) }
    let from = Edge(overlap.window.from, by: overlap.evidence.first)
    return phase(.dualPrimary, member: overlap.old, from: from, to: to) {
      overlap.isProven
        ? "\(overlap.old) and \(overlap.new) both accepted writes."
        : "\(overlap.old) may have accepted writes at the same time as \(overlap.new)."
    }
  }
}
