import Algorithms
import Clocks
import Model

/// Builds the leaders' terms from the claims in log lines, in time order; a line changes only the latest term.
struct TermResolver {
  private(set) var terms: [LeaderTerm] = []
  private(set) var outsiders: Set<String> = []
  /// The last line in which an agent named a leader.
  private(set) var lastNaming: Occurrence?
  /// The last UP or DOWN of each server in each of a proxy's write backends.
  private var checks: [String: [String: Occurrence]] = [:]
  /// A member that claims the lock beside the leader of the term with this number.
  private var rivalry: (member: String, term: Int)?
  private let witnesses: LeadWitnesses
  private let start: Instant

  init(_ witnesses: LeadWitnesses, promotions: [Promotion], from start: Instant) {
    (self.witnesses, self.start) = (witnesses, start)
    var followed = promotions.filter { $0.isReportedByFollower && $0.provesNewLeader }[...]
    for line in witnesses.occurrences.of(LeadClaim.kinds) {
      while let promotion = followed.first, promotion.line.index < line.index { follow(followed.removeFirst()) }
      guard let (claim, member) = LeadClaim.of(line, witnesses.directory) else { continue }
      if terms.isEmpty, witnesses.hadLed(member, by: line, claim) { begin(member, .found, by: nil) }
      apply(claim, about: member, by: line)
    }
    for promotion in followed { follow(promotion) }
  }

  private mutating func apply(_ claim: LeadClaim, about member: String, by line: Occurrence) {
    let isLeader = terms.last?.member == member
    switch claim {
    case .takes:
      let isInOpenTerm = isLeader && terms.last?.ended == nil
      let hasJustBegun = terms.last.map { $0.beginning != .found && line.at < $0.from + Slack.step } == true
      let isRepeated = isInOpenTerm && (line.reason == .alreadyPrimary || hasJustBegun)
      if !isRepeated { begin(member, .acquired, by: line) }
      lastNaming = line
    case .founds: begin(member, .bootstrap, by: line)
    case .holds, .isNamed:
      if !isLeader { applyNaming(member, by: line, isOwnClaim: claim == .holds) }
      if isLeader, claim == .holds {
        terms[terms.count - 1].ended = nil
        terms[terms.count - 1].isStandbyLeader = line.statedRole == .standbyLeader
      }
      lastNaming = line
    case .leaves: end(termOf: member, by: line)
    case .held: break
    case .isPromoted:
      if isLeader, let turn = interimUpstream(of: member, before: line) { begin(turn.member, .implied, by: turn.line) }
      if terms.last?.member != member { promote(member, by: line) }
    case .isListed: if !isLeader { list(member, by: line) }
    case .isAnnounced:
      if !isLeader, !witnesses.logsTakeoverLater(member, after: line) { begin(member, .implied, by: line) }
    case .passesCheck, .failsCheck: check(member, by: line)
    }
  }

  /// A heartbeat begins a term only if no better line can be expected.
  private mutating func applyNaming(_ member: String, by line: Occurrence, isOwnClaim: Bool) {
    if line.member != member, witnesses.logsTakeoverSoon(line, about: member) { return }
    guard let last = terms.last else { return begin(member, .found, by: line) }
    if line.member != member, witnesses.follows(member, last.member, around: line) { return }
    if let race = witnesses.lostRace(after: lastNaming, upTo: line.at, against: last.member),
      last.isSettled(at: race.at)
    {
      let election = Window(from: race.at, to: race.at + LeadWitnesses.race)
      let logsOwnWin = witnesses.occurrences.contains(.leaderAcquired, member: member, in: election)
      if !logsOwnWin { return begin(member, .acquired, by: race) }
    }
    guard last.ended != nil || line.at > last.from + Slack.step, !witnesses.logsTakeoverSoon(line, about: member)
    else { return }
    let ttl = witnesses.timing.ttl
    let isGone = last.ended != nil || witnesses.recentBeat(of: last.member, before: line) == nil
    if isOwnClaim {
      if witnesses.isStaleHeartbeat(line) || witnesses.isStillFollowed(last.member, beside: member, after: line) {
        return
      }
      if witnesses.goesOnLeading(last.member, after: line) { rivalry = (member, terms.count) }
      let isRival = rivalry?.member == member && rivalry?.term == terms.count
      if isRival, !isGone || witnesses.goesOnLeading(last.member, after: line) { return }
      // A member whose heartbeats never paused still holds the lock in its own DCS, and leads beside the other leader.
      // A former leader that returns after a pause has overwritten the lock.
      let isBack = last.began != nil && terms.contains { $0.member == member }
      let hasPaused = witnesses.recentBeat(of: member, before: line) == nil
      if isGone || hasPaused && isBack { begin(member, .implied, by: line) }
    } else if !isGone, witnesses.goesOnLeading(last.member, after: line) {
      // After a freeze, Patroni reports the lock as it had read it before.
      return
    } else if !witnesses.isLogging(member, at: line.at) || last.ended.map({ line.at > $0.at + ttl }) == true {
      begin(member, .implied, by: passedCheck(of: member, replacing: last, before: line) ?? line)
    } else if let log = witnesses.logged[member], line.at > log.upperBound + LeadWitnesses.race {
      // Just after a change, a third member with a fast clock may still seem to name the leader before.
      let isMissing = isGone && (last.ended != nil || !witnesses.routine.withoutRounds.contains(last.member))
      let isExpired = isMissing && line.at > last.from + ttl
      if line.member == last.member || isExpired { begin(member, .implied, by: line) }
    }
  }

  /// Without lines of its agent, a promoted server is the leader, unless the leader goes on.
  private mutating func promote(_ member: String, by line: Occurrence) {
    guard terms.isEmpty || !witnesses.isLogging(member, at: line.at), !witnesses.logsTakeoverSoon(line, about: member),
      let promotion = witnesses.promotion(with: line)
    else { return }
    // The output of pg_ctl has no time, so a proxy's lines tell the order of the promotions better.
    if witnesses.isBetterDatedByProxy(line, of: member) { return }
    // Where agents log, only the end of a promotion counts; a server that was started first may only have recovered.
    let isTakeover =
      promotion.kind == .promotionRequested || !terms.isEmpty || !witnesses.hasStarted(member, before: line)
    guard
      line.kind == .serverReady
        ? !witnesses.isLogging(member, at: line.at) : isTakeover && (terms.isEmpty || witnesses.logged.isEmpty)
    else { return }
    let near = Window(from: line.at, to: terms.isEmpty ? nil : line.at + witnesses.timing.ttl)
    let isUnknown = !terms.contains { $0.member == member }
    if outsiders.contains(member) || (isUnknown && witnesses.isSeparateRestore(member, at: line, in: near)) {
      outsiders.insert(member)
      return
    }
    guard let last = terms.last else {
      if witnesses.isRestored(member, before: line) { return begin(member, .bootstrap, by: line) }
      // A member that standbys had followed, and that never replicated itself, had been the primary before.
      let wasPrimary = witnesses.upstream(before: line) == member && !witnesses.hasReplicated(member, before: line)
      return wasPrimary ? begin(member, .found, by: nil) : begin(member, .implied, by: line)
    }
    guard let beat = witnesses.lastUnbrokenBeat(of: last.member, after: line) else {
      return begin(member, .implied, by: line)
    }
    // A clock that is a little ahead lets the last heartbeats of a dead leader seem to follow the promotion.
    guard beat.at <= promotion.at + witnesses.timing.ttl else { return }
    terms.append(LeaderTerm(member: member, from: line.at, beginning: .implied, began: line, lateHeartbeat: beat.at))
  }

  /// The member that a former primary was given as its upstream before it is promoted again, if no agent tells of it.
  private func interimUpstream(of member: String, before line: Occurrence) -> (member: String, line: Occurrence)? {
    guard line.kind == .timelineSelected, witnesses.logged.isEmpty, let term = terms.last,
      let start = witnesses.occurrences.last(.serverStarting, member: member, in: Window(from: term.from, to: line.at))
    else { return nil }
    let run = witnesses.occurrences.list(ofMember: member).within(Window(from: start.at, to: line.at))
    guard let turn = run.first(where: \.namesUpstream), let other = turn[.host].flatMap(witnesses.directory.canonical),
      other != member
    else { return nil }
    return (other, turn)
  }

  /// Where no agent is heard, a server that follows a new timeline from a new upstream shows who leads.
  private mutating func follow(_ promotion: Promotion) {
    let line = promotion.line
    guard !witnesses.logged.keys.contains(where: { witnesses.isLogging($0, at: line.at) }) else { return }
    let old = promotion.hasMemberLed ? line.member : promotion.oldUpstream.flatMap(witnesses.directory.canonical)
    let new = promotion.newUpstream.flatMap(witnesses.directory.canonical)
    guard let last = terms.last else {
      begin(old ?? Unnamed.formerPrimary, .found, by: nil)
      return begin(new ?? Unnamed.successor, .implied, by: line)
    }
    // Another witness, such as a proxy, may have shown the same change.
    let isAlreadyKnown = last.member == new || (last.member != old && last.from > (promotion.since?.at ?? start))
    if !isAlreadyKnown { begin(new ?? Unnamed.successor, .implied, by: line) }
  }

  /// Applies a row of a member listing, which has no time: another leader in it counts only if it is provably newer.
  private mutating func list(_ member: String, by row: Occurrence) {
    // The member's agent logs the time of the takeover, which may be before a listing that was pasted above the log.
    guard !witnesses.logsTakeoverLater(member, after: row) else { return }
    guard let last = terms.last else {
      return terms.append(LeaderTerm(member: member, from: row.at, beginning: .found, began: row))
    }
    let isOnlyListed = last.began?.role == .operation || (terms.count == 1 && last.beginning == .found)
    guard isOnlyListed, row.state == .running, witnesses.listsOneGroup else { return }
    let before = last.began.flatMap { $0.kind == .clusterMemberListed ? $0.integer(.timeline) : nil }
    // A new leader is listed on the old timeline until its next round.
    let isNewer =
      before.map { row.integer(.timeline) ?? 0 >= $0 } ?? witnesses.hasStopped(last.member, in: .upTo(row.at))
    if isNewer { begin(member, .implied, by: row) }
  }

  /// Where no agent is heard, the server that passes a proxy's check for the primary is the leader.
  private mutating func check(_ member: String, by line: Occurrence) {
    guard let backend = line[.backend], !witnesses.proxies.topology.servesReads(backend) else { return }
    checks[backend, default: [:]][member] = line
    guard witnesses.proxyAlone?.contains(line.at) == true else {
      // The new primary may pass its check before the old one fails it.
      guard let last = terms.last, (line.integer(.active) ?? 0) + (line.integer(.backup) ?? 0) == 1,
        checks[backend]?[last.member]?.kind == .proxyServerDown,
        let (next, up) = checks[backend]?.filter(\.value.event.confirmsRole).only, up.at >= last.from,
        witnesses.isProxyBestWitness(of: next, replacing: last.member, at: up)
      else { return }
      return begin(next, .implied, by: up)
    }
    // If the leader is in another backend only, this one may be that of another cluster.
    if let leader = terms.last?.member, checks[backend]?[leader] == nil,
      checks.values.contains(where: { $0[leader] != nil })
    {
      return
    }
    if line.kind == .proxyServerDown {
      // Several servers that fail their checks at once were only taken for UP by a proxy that had just started.
      let isFirstRound = checks[backend]?.values.contains { $0 != line && $0.at > line.at - Slack.report } == true
      if terms.isEmpty, !isFirstRound, !witnesses.followsProxyStart(line), line.integer(.active) == 0 {
        begin(member, .found, by: nil)
      }
      end(termOf: member, by: line)
    } else if terms.last?.member == member {
      terms[terms.count - 1].ended = nil
    } else if !line.isUpWithoutCheck, !isLeaderPassing(besides: backend) {
      // Before members' logs that begin late, the first passed check may be that of the cluster's start.
      begin(member, terms.isEmpty && witnesses.proxyAlone?.to != nil ? .found : .implied, by: line)
    }
  }

  /// Whether the leader passes the check of another backend and fails this one's, which is then not for the primary.
  private func isLeaderPassing(besides backend: String) -> Bool {
    guard let leader = terms.last?.member, checks[backend]?[leader]?.kind == .proxyServerDown else { return false }
    return terms.last?.ended == nil && checks.values.contains { $0[leader]?.event.confirmsRole == true }
  }

  /// The line in which a proxy saw a member become primary, which may be long before an agent names it.
  private func passedCheck(of member: String, replacing term: LeaderTerm, before line: Occurrence) -> Occurrence? {
    let during = Window(from: term.from, to: line.at)
    let beat = witnesses.occurrences.last(
      Sign(.agentHeartbeat, if: \.isLeaderHeartbeat),
      member: term.member,
      in: during
    )
    let ups = checks.values.compactMap { $0[term.member]?.kind == .proxyServerDown ? $0[member] : nil }
    return ups.filter { $0.event.confirmsRole && $0.at > beat?.at ?? term.from }.min { $0.index < $1.index }
  }

  private mutating func begin(_ member: String, _ beginning: LeaderTerm.Beginning, by line: Occurrence?) {
    let from = beginning == .found ? start : line?.at ?? start
    let isStandby = line?.statedRole == .standbyLeader
    terms.append(LeaderTerm(member: member, from: from, beginning: beginning, began: line, isStandbyLeader: isStandby))
  }

  private mutating func end(termOf member: String, by line: Occurrence) {
    if terms.last?.member == member, terms.last?.ended == nil { terms[terms.count - 1].ended = line }
  }
}

extension LeaderTerm {
  /// Whether the term's own election is over, so that a race for the lock is about the next term.
  func isSettled(at instant: Instant) -> Bool { beginning == .found || instant > from + LeadWitnesses.race }
}
