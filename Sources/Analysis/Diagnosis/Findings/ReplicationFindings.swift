import Algorithms
import Model

extension FindingDetectors {
  static let replicationMeanings: Glossary = """
    wal_removed: The WAL that a replica needs was removed
      The replica cannot catch up by streaming, however long it waits.
      Why it happens: It was down longer than WAL is kept: it had no slot, an invalidated slot, or a slot that was
      dropped after member_slots_ttl.
      In the logs: `requested WAL segment ... has already been removed`, repeated every wal_retrieve_retry_interval.
      What to do next: If the archive has the segment, restore_command is enough. Otherwise reinitialise the member.
      Then keep more WAL for members that are down.
      See reinit_member, use_replication_slots, keep_more_wal, member_slots_ttl
    system_id_mismatch: A member's data belongs to another cluster than the DCS record
      Patroni refuses to run the member, because replication would mix two databases.
      Why it happens: The member was initialised separately or restored from another cluster, or the DCS still holds the
      record of an earlier cluster with the same scope.
      In the logs: `system ID mismatch, node pg1 belongs to a different cluster`, and Patroni exits.
      What to do next: Compare `Database system identifier` of pg_controldata on every member with the record in the
      DCS. Keep the side that has the good data, and delete nothing before you know which it is.
      See waiting_for_leader, reinit_member, remove_dcs_state
    standby_ahead: A member is ahead of the primary on the same timeline
      The member has WAL that the primary does not have, although both report the same timeline number.
      Why it happens: The primary was restored from a backup or lost data, or two members were promoted to the same
      timeline number.
      In the logs: `requested starting point ... is ahead of the WAL flush position of this server`.
      What to do next: Do not rely on the equal timeline numbers. Find out which copy has the good data before you
      delete either.
      See reinit_member, salvage_diverged_writes
    replica_lagging: A replica is far behind
      It serves old data, and Patroni does not promote it while it lags more than maximum_lag_on_failover.
      Why it happens: Queries on the replica block replay, its disk or network is slow, or the primary wrote a lot at
      once.
      In the logs: Lag in patronictl list, `exceeds maximum replication lag`, `recovery still waiting`.
      What to do next: Compare the sent, written, flushed and replayed positions in pg_stat_replication.
      See replica_lag, no_promotable_member
    replication_broken: A member runs but does not replicate
      It answers read queries but receives nothing from the primary any more.
      Why it happens: The primary refuses its connection, its slot is missing, or its timeline does not match.
      In the logs: State running instead of streaming (Patroni 3.0.4 and later), `could not start WAL streaming`, `could
      not connect to the primary server` in a loop.
      What to do next: Read the error of the WAL receiver. A lower TL in patronictl list means that the data has
      diverged, not that the network is broken.
      See restart_member, timeline_split
    commits_waiting: Commits wait for a synchronous standby
      With synchronous_mode_strict, the primary confirms a write only when a synchronous standby has it.
      Why it happens: The standby failed, or does not replicate again yet after a failover.
      In the logs: `No standbys available!`, or `Commits will be delayed`.
      What to do next: Bring a standby back. If writes cannot wait for that, turn strict mode off.
      See restart_member, disable_strict_mode, enable_synchronous_mode
    """

  var removedWAL: [Finding] {
    let lost = facts.draft.lostMembers
    let own = lost.compactMap { member in facts.episode(.removedWAL, of: member)?.own.map { removedWAL(member, $0) } }
    guard own.isEmpty else { return own }
    // Only the upstream reports it, and does not name the standby.
    return facts.episode(.missingWAL).map { [removedWAL(lost.only, $0)] } ?? []
  }

  private func removedWAL(_ member: String?, _ removal: Episode) -> Finding {
    facts.finding(.walRemoved, .critical, member: member, by: removal.evidence) {
      "The upstream no longer has the WAL that \(member ?? "a standby") needs."
    }
  }

  var standbyAhead: Finding? {
    // The upstream reports it as well, but does not name the standby.
    let lead = facts.lead
    let lost = facts.draft.lostMembers
    let own = lost.firstNonNil { lead?.own?.on($0)?.first }
    guard let line = own ?? lead?.first else { return nil }
    let member = own?.member ?? lost.only
    return facts.finding(.standbyAhead, .critical, member: member, by: [line]) {
      "\(member ?? "A standby") is ahead of its upstream: it asks for WAL that the upstream does not have."
    }
  }

  var laggingReplicas: [Finding] {
    let own = facts.episode(.declinedElection)?.because(.lag)
    let other = facts.episode(.unfitPeer)?.because(.lag)
    guard let line = (own ?? other ?? facts.episode(.lag))?.first else { return listedLag }
    let member = own != nil ? line.member : line[.member]
    return [
      facts.finding(.replicaLagging, .warning, member: member, by: [line]) {
        "\(member ?? "A replica") is too far behind to be promoted."
      }
    ]
  }

  private var listedLag: [Finding] {
    facts.draft.all(.replicaLag).map { lag in
      let behind = lag.evidence.compactMap { $0.integer(.lag) }.max().map { " by up to \($0) MB" } ?? ""
      return facts.finding(.replicaLagging, .warning, member: lag.member, by: lag.evidence) {
        "\(lag.member ?? "A replica") lags behind\(behind)."
      }
    }
  }

  var brokenReplication: [Finding] {
    facts.draft.lostMembers.compactMap { lastingBreak(of: $0) ?? passingBreak(of: $0) }
  }

  private func lastingBreak(of member: String) -> Finding? {
    guard facts.conditions.restoration(of: member, after: facts.draft.lossOf(member)) == nil,
      facts.tracks.servers[member]?.finalState == .recovery,
      let last = facts.tracks.replication[member]?.lastBreak,
      !facts.tracks.isOvercome(last), facts.tracks.replication[member]?.isKnownAtEnd == true
    else { return nil }
    return facts.finding(.replicationBroken, .warning, member: member, by: [last]) {
      "\(member) is running but not replicating."
    }
  }

  /// A standby that kept running while its stream was down, although it had all it needed to follow.
  private func passingBreak(of member: String) -> Finding? {
    guard facts.kind == .replicaOutage, let history = facts.tracks.servers[member],
      ![.missingWAL, .divergence, .standbyAhead].contains(where: { facts.has($0, of: member) })
    else { return nil }
    let breaks = facts.episode(.brokenStream, of: member)
    let span = Window(from: facts.draft.lossOf(member), to: facts.end)
    let wasUp = history.changes.within(span).allSatisfy { $0.state == .recovery }
    guard wasUp, history.state(at: span.from) == .recovery, let breaks else { return nil }
    // Without a line about its return, this finding would have a standby restarted that may be streaming.
    guard facts.isBack(member) || facts.tracks.replication[member]?.isKnownAtEnd == true else { return nil }
    return facts.finding(.replicationBroken, .warning, member: member, by: breaks.evidence) {
      "\(member) was running but not replicating for a while."
    }
  }

  var foreignData: [Finding] {
    guard let all = facts.episode(.foreignData) else { return [] }
    return all.members.compactMap { all.on($0)?.first }.map { line in
      let other = line.role == .agent ? "the record in the DCS" : "the data of its upstream"
      return facts.finding(.systemIDMismatch, .critical, member: line.member, by: [line]) {
        "The data of \(line.member ?? "a member") belongs to another cluster than \(other)."
      }
    }
  }

  var commitsWaiting: Finding? {
    guard let lack = facts.lackOfSynchronousStandby, let member = lack.member else { return possibleWait }
    let isLeader = facts.tracks.leadership.terms.last?.member == member
    let goesOn = facts.status != .resolved && isLeader && facts.tracks.commitsWait(on: member)
    return facts.finding(.commitsWaiting, goesOn ? .critical : .warning, member: member, by: lack.evidence) {
      "Commits on \(member) \(goesOn ? "wait" : "waited") for a synchronous standby."
    }
  }

  private var possibleWait: Finding? {
    guard facts.mayCommitsHaveWaited, let stall = facts.synchronousStall else { return nil }
    return facts.finding(
      .commitsWaiting,
      .warning,
      member: stall.replacement.member,
      by: [stall.last, stall.replacement]
    ) {
      "Commits may have waited\(stall.window.lengthText) for the synchronous standby \(facts.subject ?? ""), which was silent."
    }
  }
}

extension IncidentFacts {
  /// Patroni reports it before the incident if the standby has asked for its release.
  var lackOfSynchronousStandby: Episode? {
    let wait: Occurrence? = draft.outages.lazy.flatMap(\.breaks).first { $0.link == .synchrony }?.by
    return episode(.noSynchronousStandby, in: Window(from: min(wait?.at ?? window.from, window.from), to: window.to))
  }

  /// A standby that is ahead of an upstream which does not catch up, as their positions show.
  var lead: Episode? { episode(.standbyAhead).flatMap { $0.named(.endLSN).isEmpty ? nil : $0 } }

}
