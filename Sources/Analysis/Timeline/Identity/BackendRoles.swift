import Algorithms
import Model

/// Tells the backends that serve only reads from those for writes.
struct BackendRoles {
  let occurrences: Occurrences
  let transitions: [ProxyTransition]
  let timing: Timing

  /// The backends for reads, known by their names, the number of their servers, or the members that pass their checks.
  var forReads: Set<String> {
    let lines = Dictionary(grouping: occurrences.of(.proxyServerUp, .proxyServerDown)) { $0[.backend] ?? "" }
    let named = Set(lines.keys.filter(ProxyHistory.isForReads))
    let neutral = Dictionary(grouping: transitions, by: \.backend).filter { ProxyHistory.lastRole(in: $0.key) == nil }
    return named.union(keepingSeveralServers(among: lines.filter { !named.contains($0.key) }))
      .union(neutral.filter { heldOnlyStandbys($0.value) || admitsOnlyStandbys($0.value) }.keys)
      .union(admittingSeveral.filter { neutral[$0] != nil })
  }

  /// The backends in which two members are UP that were never UP elsewhere, while another backend has one member.
  ///
  /// Two primaries may pass one check for a moment, but the new one has then been in the other backend as a standby.
  private var admittingSeveral: Set<String> {
    var passing: [String: Set<String>] = [:]
    var backendsOfMember: [String: Set<String>] = [:]
    var found: Set<String> = []
    for change in transitions {
      guard let member = change.member else { continue }
      guard change.by.event.confirmsRole else {
        passing[change.backend]?.remove(member)
        continue
      }
      passing[change.backend, default: []].insert(member)
      backendsOfMember[member, default: []].insert(change.backend)
      guard let own = passing[change.backend], own.count == 2, own.allSatisfy({ backendsOfMember[$0]?.count == 1 })
      else { continue }
      if passing.values.contains(where: { $0.count == 1 }) { found.insert(change.backend) }
    }
    return found
  }

  /// Only one server passes the check for the primary, so a backend that keeps several while another one with the same
  /// servers is down to one is for replicas.
  private func keepingSeveralServers(among backends: [String: [Occurrence]]) -> some Sequence<String> {
    func leavesOne(_ line: Occurrence) -> Bool { line.event.deniesRole && (line.integer(.active) ?? 2) < 2 }
    let wide = backends.filter { backend, changes in
      ProxyHistory.lastRole(in: backend) == nil && !changes.contains(where: leavesOne)
        && changes.adjacentPairs().contains { ($0.integer(.active) ?? 0) > 1 && $1.at > $0.at + timing.failover }
    }
    let narrow = backends.filter { wide[$0.key] == nil }.values.joined().filter(leavesOne)
    let servers = Set(narrow.map { $0[.server] })
    return wide.filter { $0.value.contains { servers.contains($0[.server]) } }.keys
  }

  /// Whether standbys pass a backend's check and the leader does not, beside another backend.
  private func admitsOnlyStandbys(_ changes: [ProxyTransition]) -> Bool {
    func staysLeader(_ change: ProxyTransition) -> Bool { leads(change.member, at: change.at + timing.slowRound) }
    func staysStandby(_ change: ProxyTransition) -> Bool {
      let soon = Window(from: change.at - timing.round, to: change.at + timing.slowRound)
      let beats = occurrences.of(.agentHeartbeat, member: change.member, in: soon)
      return change.member != nil && !beats.isEmpty && beats.allSatisfy { $0.statedRole == .replica }
    }
    let passed = changes.filter { $0.isUp && $0.by.reason == .check }
    return changes.count < transitions.count && passed.contains(where: staysStandby)
      && changes.contains { !$0.isUp && staysLeader($0) }
      && !passed.contains { leads($0.member, at: $0.at) && staysLeader($0) }
  }

  /// Whether a backend's last server was always a standby, and no line shows that the leader was in it.
  private func heldOnlyStandbys(_ changes: [ProxyTransition]) -> Bool {
    let losses = changes.filter(\.by.emptiesBackend)
    let areOfStandbys = losses.allSatisfy { change in
      guard isStandby(change.member, before: change.at), !endsWrites(change) else { return false }
      // A proxy that starts has all servers UP, and drops them in any order if its check cannot work.
      let before = changes.within(Window(from: change.at - timing.ttl, to: change.at))
      let wereOthersStandbys = before.allSatisfy {
        $0.isUp || $0 == change || isStandby($0.member, before: $0.at) && !leads($0.member, at: $0.at)
      }
      return wereOthersStandbys && (!leads(change.member, at: change.at) || isHandedOver(change))
    }
    guard !losses.isEmpty, areOfStandbys else { return false }
    return !changes.contains { change in
      // A leader fails the check for replicas with 503; a demoted one may pass it before Patroni logs the demotion.
      !change.by.event.deniesRole && leads(change.member, at: change.at)
        && leads(change.member, at: change.at + timing.slowRound)
    }
  }

  /// Whether clients fail to write after a change, and never succeed again.
  private func endsWrites(_ change: ProxyTransition) -> Bool {
    let after = Window(from: change.at + Slack.step, to: nil)
    return occurrences.contains(.clientWriteFailed, in: after)
      && !occurrences.contains(.clientWriteSucceeded, in: after)
  }

  /// Whether another backend takes in the promoted member that this one drops.
  private func isHandedOver(_ change: ProxyTransition) -> Bool {
    let around = transitions.within(Window(from: change.at - timing.ttl, to: change.at + timing.ttl))
    return change.by.event.deniesRole
      && around.contains { $0.isUp && $0.member == change.member && $0.backend != change.backend }
  }

  /// Whether a member's agent has called it a standby for a while, except after a promotion just now.
  private func isStandby(_ member: String?, before instant: Instant) -> Bool {
    guard let member else { return false }
    let recent = Window(from: instant - timing.handover, to: instant)
    let beats = occurrences.of(.agentHeartbeat, member: member, in: recent)
    // A member whose log has ended may have been promoted since.
    guard let last = beats.last, last.at > instant - timing.ttl else { return false }
    let settled = beats.reversed().drop { $0.statedRole == .leader && $0.at > instant - timing.slowRound }
    return settled.last.map { $0.at < instant - timing.ttl } == true && settled.allSatisfy { $0.statedRole == .replica }
  }

  /// Whether the agent's last line about its role up to an instant says that the member holds the leader lock.
  private func leads(_ member: String?, at instant: Instant) -> Bool {
    guard let member,
      let last = occurrences.last([.agentHeartbeat, .leaderAcquired], member: member, in: .upTo(instant))
    else { return false }
    return last.kind == .leaderAcquired || [.leader, .standbyLeader].contains(last.statedRole)
  }
}
