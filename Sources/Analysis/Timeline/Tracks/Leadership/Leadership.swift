import Algorithms
import Clocks
public import Model

/// Who led when: the terms that lines name, and those that they imply before the first and after the last.
public struct Leadership: Sendable {
  public let terms: [LeaderTerm]
  /// Servers that were restored from a backup beside the working cluster, and that nothing ties to it.
  let outsiders: Set<String>

  init(_ witnesses: LeadWitnesses, promotions: [Promotion], from start: Instant) {
    let named = TermResolver(witnesses, promotions: promotions, from: start)
    var terms = named.terms
    if let (former, first) = witnesses.predecessor(of: terms) {
      terms =
        [LeaderTerm(member: former, from: start, beginning: .found)] + [first].compactMap(\.self) + terms.dropFirst()
    }
    if let last = terms.last, let line = witnesses.succession(of: last, lastNamedBy: named.lastNaming) {
      terms.append(LeaderTerm(member: Unnamed.successor, from: line.at, beginning: .acquired, began: line))
    }
    // A lost election alone shows neither the old nor the new holder of the lock.
    self.terms = terms.map(\.member) == [Unnamed.formerPrimary, Unnamed.successor] ? [] : terms
    outsiders = named.outsiders.subtracting(terms.map(\.member))
  }

  /// The leader at an instant, even if it had already stepped down.
  public func leader(at instant: Instant) -> String? { (terms.last(upTo: instant) ?? terms.first)?.member }
}

extension LeadWitnesses {
  /// Who led before the first term, and that term with its real beginning; nil if no line implies such a leader.
  fileprivate func predecessor(of terms: [LeaderTerm]) -> (member: String, first: LeaderTerm?)? {
    // Patroni's standbys compare their WAL positions only while the lock is free.
    let bid = Sign(.candidateRefused, .candidatePeerAnswered, .candidatePeerUnreachable) { line in
      line.reason != .waiting && !followsRequest(line) && line.member.map { !hasStarted($0, before: line) } == true
    }
    let race = occurrences.first(bid, member: nil, in: terms.first.map { .upTo($0.began?.at ?? $0.from) })
    guard var first = terms.first else { return race.map { (former(before: $0), nil) } }
    let sign = (first.began == nil ? nil : race) ?? takeover(in: first, until: terms.dropFirst().first?.from)
    let guess = sign.map(former).flatMap {
      $0 == Unnamed.formerPrimary ? droppedServer(before: first) ?? lostPeer(in: race, wonBy: first.member) ?? $0 : $0
    }
    guard let member = Unnamed.name(guess) ?? lateRevealedLeader(besides: terms) ?? guess, member != first.member else {
      return nil
    }
    guard first.beginning == .found else { return (member, first) }
    // A leader whose own log does not show it taking the lock has been the leader all the time.
    if race != nil, member == Unnamed.formerPrimary, first.began?.isLeaderHeartbeat == true { return nil }
    // Patroni also queries the other members on the leader, before a switchover.
    if let race, race.member == first.member, first.ended?.reason == .request, sign == race { return nil }
    if race != nil, let lost = lostRace(after: nil, upTo: first.began?.at, against: member) {
      (first.beginning, first.from, first.began) = (.acquired, lost.at, lost)
    } else {
      (first.beginning, first.from) = (.implied, (race == nil ? sign?.at : nil) ?? first.began?.at ?? first.from)
    }
    return (member, first)
  }

  /// The line that shows that the first leader replaced another one.
  private func takeover(in term: LeaderTerm, until end: Instant?) -> Occurrence? {
    guard let line = term.began else { return nil }
    switch term.beginning {
    case .bootstrap: return nil
    // A proxy that starts with the cluster waits for its first leader.
    case .implied where line.role == .proxy:
      let isFirstCheck = !proxies.transitions.prefix { $0.by.index < line.index }.contains {
        $0.backend == line[.backend]
      }
      // `Server primary/pg2 is UP … 2 active` shows that the proxy had another primary.
      let isFirstPrimary = isFirstCheck && line.integer(.active) ?? 1 <= 1
      return isFirstPrimary || followsProxyStart(line) || proxies.followsFailedFirstRound(line) ? nil : line
    case .implied: return line
    case .acquired:
      // An agent that finds its own server writable goes on with it, as after its restart in a paused cluster.
      let wasAlreadyPrimary = line.role == .agent && line.reason == .alreadyPrimary
      guard line.factsBefore?.leads == false, !term.isStandbyLeader, !wasAlreadyPrimary else { return nil }
      return hasReplicated(term.member, before: line) || !hasStarted(term.member, before: line) ? line : nil
    case .found:
      // A leader that is promoted only now: the log began during a failover.
      let during = Window(from: line.at, to: end.map { $0 - Slack.step })
      let promotion = occurrences.first(.promotionRequested, .timelineSelected, member: term.member, in: during)
      return promotion.flatMap { hasStarted(term.member, before: $0) ? nil : $0 }
    }
  }

  /// A former leader whose lines reveal its earlier term only after another member has taken the lock.
  private func lateRevealedLeader(besides terms: [LeaderTerm]) -> String? {
    let firsts = Dictionary(terms.map { ($0.member, $0.from) }, uniquingKeysWith: min)
    return occurrences.of(LeadClaim.ofPast).firstNonNil { line in
      // In a paused cluster, a primary without the lock may never have had it.
      guard let (claim, member) = LeadClaim.of(line, directory), line.reason != .paused,
        firsts[member].map({ $0 > line.at }) ?? true
      else { return nil }
      return hadLed(member, by: line, claim) ? member : nil
    }
  }

  /// The member that a standby replicated from, the only other one that ran as a primary, or the only other one at all.
  private func former(before line: Occurrence) -> String {
    if let upstream = upstream(before: line), upstream != line.member { return upstream }
    // A fresh copy looks like a crashed primary, too, but goes on as a standby.
    let crashed = occurrences.of(.serverWasInterrupted).filter { crash in
      guard crash.statedRole == nil else { return false }
      return crash.at >= line.at
        || !occurrences.contains(.replicationStreaming, member: crash.member, in: Window(from: crash.at, to: line.at))
    }.compactMap(\.member)
    let started = occurrences.of(.serverReady).before(index: line.index).compactMap(\.member).filter {
      !hasReplicated($0, before: line)
    }
    // A member that streams the new timeline at once, without a start, was a standby.
    let atOnce = Window(from: line.at, to: line.at + Slack.step)
    // A table does not show who led before, so it only names the predecessor of a member that was a running standby.
    let rows: [Occurrence] = mayBeRestartedPrimary(before: line) ? [] : occurrences.of(.clusterMemberListed)
    let listed = rows.compactMap(\.member).distinct.filter { member in
      occurrences.first(.replicationStreaming, member: member, in: atOnce).map { hasStarted(member, before: $0) }
        ?? true
    }
    return [crashed, started, listed].firstNonNil { $0.distinct.filter { $0 != line.member }.only }
      ?? Unnamed.formerPrimary
  }

  /// Patroni logs `starting as a secondary` for a primary, too, and promotes it again if the lock is free.
  private func mayBeRestartedPrimary(before line: Occurrence) -> Bool {
    guard let member = line.member, !hasReplicated(member, before: line) else { return false }
    return occurrences.contains(.serverStartRequested, member: member, in: .upTo(line.at))
  }

  /// The only member besides the winner and the candidate, if it did not answer the candidate.
  ///
  /// A candidate asks every member whose key is in the DCS, so that member was alive when the lock was last renewed.
  private func lostPeer(in race: Occurrence?, wonBy winner: String) -> String? {
    guard let race, race.member != winner,
      let peer = directory.members.filter({ $0 != winner && $0 != race.member }).only
    else { return nil }
    let round = Window(from: race.at, to: race.at + LeadWitnesses.race)
    let asked: [Occurrence] =
      occurrences.of(.candidatePeerAnswered, .candidatePeerUnreachable, member: race.member, in: round)
    let answered: [String] = asked.filter { $0.statedRole == .replica }.compactMap { $0[.member] }
    let silent: [String] = asked.filter { $0.kind == .candidatePeerUnreachable }.compactMap { $0[.member] }
    let hadWinnerFollowed: Bool = answered.compactMap(directory.canonical).contains(winner)
    return hadWinnerFollowed && silent.compactMap(directory.canonical).contains(peer) ? peer : nil
  }

  /// Patroni also queries the other members when it receives a request for a switchover.
  private func followsRequest(_ line: Occurrence) -> Bool {
    occurrences.contains(.operatorRequested, member: line.member, in: Window(from: line.at - Slack.step, to: line.at))
  }

  /// The server that a proxy marks DOWN in its write backend after another member took the lock.
  private func droppedServer(before term: LeaderTerm) -> String? {
    let from = term.began?.at ?? term.from
    return proxies.transitions.within(Window(from: from, to: from + timing.failover)).first {
      let isOtherMember = $0.member != nil && $0.member != term.member
      return !$0.isUp && isOtherMember && $0.isForWrites && !followsProxyStart($0.by)
    }?.member
  }

  /// The line that shows a member without a name taking over from the last leader.
  fileprivate func succession(of term: LeaderTerm, lastNamedBy naming: Occurrence?) -> Occurrence? {
    if let race = lostRace(after: naming, upTo: nil, against: term.member), term.isSettled(at: race.at) { return race }
    // A leader that tries to follow another server, long after its lock was last seen, has been replaced.
    let expired = Window(from: (naming?.at ?? term.from) + timing.ttl, to: nil)
    let follows = Sign(.timelineDiverged) { $0.event.cannotFollow }
    if !term.isStandbyLeader, naming != nil, let line = occurrences.first(follows, member: term.member, in: expired),
      !occurrences.contains(.agentLockOwner, .leaderRenewed, .candidateRefused, .serverReady, in: expired)
    {
      return line
    }
    // A leader that steps down on request has a successor, unless it renews the lock or the lock stays free.
    guard let step = term.ended, step.reason == .request else { return nil }
    let last = occurrences.last(.leaderRenewed, .leaderReleased, .leaderDemoted, .serverShutDown, member: term.member)
    let free = occurrences.of(.agentLockOwner, .candidateRefused).after(index: step.index).filter {
      $0.kind == .agentLockOwner ? $0[.leader] == nil : $0.reason == .notHealthiest
    }
    let staysFree = zip(free.prefix(1), free.suffix(1)).contains {
      $1.at >= $0.at + max(timing.round - Slack.step, Horizon.task)
    }
    let keepsLock = last.map { $0.kind == .leaderRenewed && $0.index > step.index } == true
    return staysFree || keepsLock ? nil : step
  }
}
