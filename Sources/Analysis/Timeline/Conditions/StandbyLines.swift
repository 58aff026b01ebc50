import Algorithms
import Model

/// Attributes pasted lines that only a standby logs, which their position would assign to the leader or to no member.
struct StandbyLines {
  private let events: [TimedEvent]
  private(set) var members: [String?]

  /// `members` holds the member of each event, at the event's index.
  init(_ events: [TimedEvent], members: [String?], directory: MemberDirectory) {
    (self.events, self.members) = (events, members)
    let pasted = events.indices.filter { events[$0].event.cannotFollow }
    guard !pasted.isEmpty, let lead = events.indices.last(where: leads), let leader = members[lead] else { return }
    let takeover = events.lastIndex { $0.event.kind == .leaderAcquired || $0.event.kind == .promotionRequested }
    let lastChange = events.indices.last { (leads($0) && members[$0] != leader) || $0 == takeover }
    let since = lastChange ?? events.indices.first(where: leads) ?? 0
    let stragglers = stragglers(behind: leader, since: since, directory)
    let own = events.indices.dropFirst(since).filter { members[$0] == leader }
    let timeline = own.last { events[$0].event.kind == .timelineSelected }.flatMap { events[$0].event[.timeline] }
    // Only after a new start can the leader's own server have been a standby.
    let restart = own.first { Self.restarts.contains(events[$0].event.kind) } ?? .max
    for index in pasted where index > since {
      let line = events[index].event
      let isMisplaced = directory.isWriterGuessed(of: line) || (timeline != nil && line[.timeline] == timeline)
      let lacksStandby = members[index] == nil || (members[index] == leader && index < restart)
      if isMisplaced, lacksStandby { self.members[index] = stragglers.writer(ofLineAt: index) }
    }
  }

  private static let restarts: Set<EventKind> = [
    .agentServerDown, .serverStartRequested, .serverStarting, .recoveryStandbyEntered, .leaderDemoting, .leaderDemoted,
  ]

  private func leads(_ index: Int) -> Bool {
    switch events[index].event.kind {
    case .agentHeartbeat, .clusterMemberListed: events[index].event.statedRole == .leader
    case .leaderAcquired: events[index].event.statedRole != .standbyLeader
    default: false
    }
  }

  private func stragglers(behind leader: String, since: Int, _ directory: MemberDirectory) -> Stragglers {
    let later = events.indices.dropFirst(since)
    let rows = later.filter { events[$0].event.kind == .clusterMemberListed }
    let newest = rows.last { members[$0] == leader }.flatMap { events[$0].event[.timeline] }
    let following =
      later.filter { events[$0].event.kind == .replicationStreaming && events[$0].event.stamp != nil }
      + rows.filter { newest != nil && events[$0].event[.timeline] == newest }
    // Without a change of the leader or a table, the log may not name the member at all.
    guard !rows.isEmpty || events.contains(where: { $0.event.kind == .leaderAcquired }) else { return Stragglers() }
    let firstSigns = Dictionary(following.map { (members[$0], $0) }, uniquingKeysWith: min)
    let followers = directory.members.filter { $0 != leader }.map { (member: $0, followsFrom: firstSigns[$0] ?? .max) }
    return Stragglers(lastTwo: followers.max(count: 2) { $0.followsFrom < $1.followsFrom })
  }
}

/// The members that were the last to be shown on the leader's timeline, with the position of that line or row.
private struct Stragglers {
  /// The latest comes last, and a member that is never shown there has `Int.max`.
  var lastTwo: [(member: String, followsFrom: Int)] = []

  /// The only member that never follows, or else the only one that does not follow yet, as it is repaired afterwards.
  func writer(ofLineAt index: Int) -> String? {
    (lastTwo.filter { $0.followsFrom == .max }.only ?? lastTwo.filter { $0.followsFrom > index }.only)?.member
  }
}

extension Event {
  /// Whether a standby says here that it cannot follow with the data that it has.
  var cannotFollow: Bool {
    kind == .timelineDiverged && reason != .agent && reason != .behind
      || kind == .replicationWALMissing && statedRole != .upstream
  }
}

extension Conditions {
  /// Whether the last line about replication says that a standby cannot follow, and no line names that standby.
  package var hasNamelessStraggler: Bool {
    let kinds: [EventKind] = [
      .timelineDiverged, .replicationWALMissing, .replicationAhead, .replicationStreaming, .recoveryRestored,
      .rewindStarted, .rewindSucceeded, .cloneStarted, .cloneSucceeded,
    ]
    let lines = log.occurrences.of(kinds, in: Window(from: log.lastAt - Horizon.lately, to: nil))
    guard let last = lines.last, tracks.coverage.isComplete(since: last.at), !isRepaired(after: last) else {
      return false
    }
    guard last.isSaidByUpstream else { return last.member == nil && last.event.cannotFollow }
    // PostgreSQL logs the same error for the consumer of a lost logical slot.
    if tracks.has(.lostLogicalSlot) { return false }
    // A backup fails once for removed WAL, and a standby keeps trying.
    if last.kind == .replicationWALMissing, lines.count(where: { $0.segment == last.segment }) < 2 { return false }
    // The upstream logs each attempt, and a standby that is ahead on the same timeline may have the right data.
    return log.lastAt < last.at + tracks.timing.lateRound && last[.endLSN] == nil
      && !lines.contains { $0.event.cannotFollow }
  }

  /// Whether somebody has ordered a reinit since a line, or a later table has replicas and nothing wrong with any.
  private func isRepaired(after line: Occurrence) -> Bool {
    let commands = log.occurrences.of(.operatorCommand, .operatorAnswered).after(index: line.index)
    if let order = commands.last(where: { $0.action == .reinit }), order.state != .failed { return true }
    guard let listing, let row = listing.lastRow else { return false }
    return row.index > line.index && listing.showsAllStreaming
  }
}
