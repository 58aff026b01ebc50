import Algorithms
import Model

/// Tells the cluster's backends for reads from those for writes, by which members pass their checks.
///
/// Lines with and without times give the same votes; only the member's role at a line is found in different ways.
struct BackendUses {
  private enum Role { case leader, standby }

  private let directory: MemberDirectory
  /// The heartbeats, takeovers and demotions of each member, in time order.
  private let claims: [String?: [TimedEvent]]
  private let leaders: [String]

  /// A check follows a change of role within this time, in seconds.
  private static let delay: Double = PatroniDefaults.loopWait + PatroniDefaults.retryTimeout

  init(_ lines: [TimedEvent], directory: MemberDirectory) {
    self.directory = directory
    let all: [TimedEvent] = lines.filter {
      [.agentHeartbeat, .leaderAcquired, .leaderDemoting, .bootstrapSucceeded].contains($0.event.kind)
    }
    claims = Dictionary(grouping: all) { directory.member(on: $0.event) }
    leaders = all.compactMap {
      $0.event.claimsLock ? directory.member(on: $0.event) : $0.event[.leader].flatMap(directory.canonical)
    }
  }

  /// `backends` are own ones, also of several proxies; a name has one use.
  func uses(of backends: [Backend], given: KnownParts) -> [String: RouteUse] {
    let byName: [String: [Backend]] = Dictionary(grouping: backends, by: \.name)
    var uses: [String: RouteUse] = directory.configuration.backends.mapValues { $0 ? .writes : .reads }
    for name in byName.keys {
      let earlier: RouteUse? = given.earlier.first { $0.kind == .backend && $0.name == name }?.use
      uses[name] = given.place(givenTo: name)?.use ?? uses[name] ?? ServiceName(name).use ?? earlier
    }
    let votes: [String: Votes] = byName.mapValues { $0.reduce(into: Votes()) { vote(on: $1, in: &$0) } }
    for (name, own) in votes where uses[name] == nil && own.isForWrites && !own.isForReads { uses[name] = .writes }
    let stated: [String: RouteUse] = uses
    for (name, own) in votes where stated[name] == nil {
      // The only way to a cluster carries its writes, even if its check ignores the role.
      let hasOtherWay: Bool = votes.contains {
        $0.key != name && stated[$0.key] != .reads && (stated[$0.key] == .writes || !$0.value.isForReads)
      }
      let isEmptyBesideServer: Bool =
        leaders.isEmpty && own.endsEmpty && votes.contains { stated[$0.key] != .reads && $0.value.endsWithServer }
      if own.isForReads && hasOtherWay || own.heldOnlyStandbys || isEmptyBesideServer { uses[name] = .reads }
    }
    return uses
  }

  /// What the checks of one backend show.
  private struct Votes {
    var admitsLeader = false
    var deniesStandby = false
    var admitsStandby = false
    var deniesLeader = false
    var admitsSeveral = false
    /// Whether it became empty only when it lost a standby, and whether it did at all.
    var emptiedByStandbys: Bool?
    var endsEmpty = false
    var endsWithServer = false

    var isForWrites: Bool { admitsLeader || deniesStandby }
    var isForReads: Bool { admitsSeveral || !admitsLeader && (admitsStandby || deniesLeader) }
    var heldOnlyStandbys: Bool { emptiedByStandbys == true && !isForWrites }
  }

  private func vote(on backend: Backend, in votes: inout Votes) {
    let checks: [TimedEvent] = backend.checks.filter { $0.event.kind != .proxyNoServer }
    let lastOfLeader: Int? = checks.last { member(in: $0.event) == leaders.last }?.event.arrival
    var hasLostOther: Bool = false
    for (place, check) in checks.enumerated() {
      let line: Event = check.event
      let role: Role? =
        check.isPlaced ? role(of: member(in: line), around: check.at) : role(inUndated: line, lastOfLeader)
      if line.confirmsRole {
        votes.admitsLeader = votes.admitsLeader || role == .leader
        votes.admitsStandby = votes.admitsStandby || role == .standby
        votes.admitsSeveral = votes.admitsSeveral || keepsSeveral(after: place, in: checks)
        hasLostOther = false
      } else if line.kind == .proxyServerDown {
        votes.deniesLeader = votes.deniesLeader || line.deniesRole && role == .leader
        votes.deniesStandby = votes.deniesStandby || line.deniesRole && role == .standby
        // A proxy that starts has all servers UP, and drops them in any order if its check cannot work.
        hasLostOther = hasLostOther || role != .standby && !line.deniesRole
        if line.emptiesBackend {
          votes.emptiedByStandbys =
            votes.emptiedByStandbys != false && role == .standby && !hasLostOther
            && check.isPlaced && isLongStandby(member(in: line), at: check.at)
        }
      }
    }
    guard let last = backend.checks.last, !last.isPlaced else { return }
    (votes.endsEmpty, votes.endsWithServer) = (last.event.emptiesBackend, last.event.confirmsRole)
  }

  /// Two primaries may pass one check for a moment, but not for as long as a failover takes.
  private func keepsSeveral(after place: Int, in checks: [TimedEvent]) -> Bool {
    guard checks[place].event.fields.integer(.active) ?? 0 > 1 else { return false }
    guard let next = checks[(place + 1)...].first(where: { !$0.event.repeats(checks[place].event) }) else {
      return true
    }
    return next.isPlaced && next.at > checks[place].at + 2 * PatroniDefaults.ttl
  }

  private func member(in check: Event) -> String? { directory.member(checkedIn: check) }

  /// The role that a member's agent states both before a line and for a while after it.
  private func role(of member: String?, around instant: Instant) -> Role? {
    guard member != nil, let own = claims[member] else { return nil }
    let before: [TimedEvent] = own.upTo(instant).suffix(1).filter { $0.at > instant - PatroniDefaults.ttl }
    let lines: [Event] = (before + own.after(instant).upTo(instant + Self.delay)).map(\.event)
    guard !lines.isEmpty else { return nil }
    guard lines.allSatisfy(\.claimsLock) else { return lines.allSatisfy { $0.statedRole == .replica } ? .standby : nil }
    // A leader may have been lost or demoted since its last heartbeat, but hardly since its takeover.
    let isSettled: Bool = lines.count > before.count || before.last?.event.kind == .leaderAcquired
    return isSettled && !before.isEmpty ? .leader : nil
  }

  /// A proxy reports a former leader's loss some time after its demotion.
  private func isLongStandby(_ member: String?, at instant: Instant) -> Bool {
    let recent: ArraySlice<TimedEvent> = claims[member, default: []].within(
      Window(from: instant - 3 * PatroniDefaults.ttl, to: instant)
    )
    return recent.first.map { $0.at < instant - PatroniDefaults.ttl } == true
      && recent.allSatisfy { $0.event.statedRole == .replica }
  }

  /// A member that never led is a standby, and the last line about the last leader tells its present role.
  private func role(inUndated check: Event, _ lastOfLeader: Int?) -> Role? {
    guard let member = member(in: check), !leaders.isEmpty else { return nil }
    return check.arrival == lastOfLeader ? .leader : leaders.contains(member) ? nil : .standby
  }
}

extension Event {
  fileprivate var claimsLock: Bool {
    kind == .agentHeartbeat ? statedRole == .leader || statedRole == .standbyLeader : kind != .leaderDemoting
  }

  /// HAProxy may print a change to standard error and to syslog.
  fileprivate func repeats(_ other: Event) -> Bool { kind == other.kind && self[.server] == other[.server] }
}
