public import Model

/// Members that left their cluster for a standby cluster, so that their logs are of two clusters in turn.
///
/// A cluster has one lock, and Patroni reads its cluster's name only when it starts. So a member has left if it was started
/// again and then holds a standby leader's lock while another one goes on leading; and so have those that follow it.
public struct Departure: Sendable {
  public let leader: String
  /// The lines of the cluster that was left, with those of proxies, poolers, clients and the DCS.
  public private(set) var old: Chronology
  public private(set) var new: Chronology

  public init?(in chronology: Chronology, sources: [Source]) {
    let events = chronology.events
    guard events.indices.contains(where: { events[$0].event.statedRole == .standbyLeader }) else { return nil }
    let contents = SourceContent.all(in: events, sources: sources)
    let directory = MemberDirectory(events: events, contents: contents, sources: sources, configured: [])
    let occurrences = Occurrences(events, directory: directory)
    let beats = occurrences.of(.agentHeartbeat)
    guard let first = Self.secondLock(in: beats), let leader = first.member,
      let start = Self.start(before: first, in: occurrences)
    else { return nil }
    var left = [leader: start]
    for beat in beats.after(start) {
      guard let member = beat.member, left[member] == nil,
        beat[.leader].flatMap(directory.canonical).flatMap({ left[$0] }) != nil
      else { continue }
      left[member] = Self.start(before: beat, in: occurrences)
    }
    func hasLeft(_ member: String?, at instant: Instant) -> Bool {
      member.flatMap { left[$0] }.map { $0 <= instant } ?? false
    }
    (self.leader, old, new) = (leader, chronology, chronology)
    let isNew = events.map { $0.event.role.isOnNode && hasLeft(directory.member(on: $0.event), at: $0.at) }
    old.events = zip(events, isNew).filter { !$1 }.map(\.0)
    new.events = zip(events, isNew).filter(\.1).map(\.0)
    for index in chronology.sightings.indices {
      let member = directory.member(ofSource: SourceID(index))
      old.sightings[index].removeAll { hasLeft(member, at: $0) }
      new.sightings[index].removeAll { !hasLeft(member, at: $0) }
    }
  }

  /// A standby leader's first heartbeat, if both it and the leader before it hold their locks a whole `ttl` later.
  private static func secondLock(in beats: [Occurrence]) -> Occurrence? {
    guard let first = beats.first(where: { $0.statedRole == .standbyLeader }),
      let other = beats.upTo(first.at).last(where: { $0.statedRole == .leader })?.member, other != first.member
    else { return nil }
    let later = beats.after(first.at + PatroniDefaults.ttl)
    let roles = [first.member, other].map { member in later.first { $0.member == member }?.statedRole }
    return roles == [.standbyLeader, .leader] ? first : nil
  }

  /// The start of the agent whose first heartbeat this is; nil if it had another one since.
  private static func start(before beat: Occurrence, in occurrences: Occurrences) -> Instant? {
    guard let member = beat.member else { return nil }
    let lines = occurrences.list(ofMember: member).before(index: beat.index)
    guard let last = lines.lastIndex(where: { $0.kind == .agentHeartbeat }) else { return lines.first?.at ?? beat.at }
    // Older versions of Patroni do not log their start, but report that PostgreSQL is not running.
    let since = lines[last...]
    return (since.last { $0.kind == .agentStarted } ?? since.first { $0.kind == .agentServerDown })?.at
  }
}
