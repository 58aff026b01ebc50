import Algorithms
import Model

/// Finds the postmasters on a member's host that its Patroni does not manage.
///
/// A start of the member's own server breaks the heartbeats, or follows its stop at once. So a start is another server's
/// if that was down for two unbroken rounds before it, or is a primary for two rounds in which the member is a replica.
struct SecondServers {
  /// One run of another postmaster.
  struct Life {
    let host: String
    let start: Event
    /// The arrival numbers of its lines, and of the stop before it.
    var lines: Set<Int>
  }

  private(set) var lives: [Life] = []

  /// One heartbeat is not enough, because a slow round may report what Patroni saw before the change.
  private static let enoughBeats: Int = 2

  private static let stopping: Set<EventKind> = [
    .serverShutdownRequested, .serverShuttingDown, .serverShutDown, .serverEndedSession, .serverRefusedSession,
  ]
  private static let starting: Set<EventKind> = [
    .serverStarting, .serverWasShutDown, .serverRefusedSession, .serverCheckpoint, .serverReady,
  ]

  /// `host` names the member on whose host a source was written, and says whether it is that member's own log.
  init(_ site: SiteLines, host: (SourceID) -> (member: String, isOwnLog: Bool)?) {
    guard site.of(.server).contains(where: { $0.event.kind == .serverStarting }) else { return }
    let servers: [SourceID: [TimedEvent]] = site.bySource(.server).mapValues { $0.filter { $0.event.kind != .remark } }
    let rounds: [String?: [TimedEvent]] = Dictionary(grouping: site.of(.agent).filter(\.event.tellsOfRound)) {
      host($0.event.source)?.member
    }
    for (source, lines) in servers.sorted(by: { $0.key < $1.key }) {
      guard let (member, isOwnLog) = host(source), let agent = rounds[member] else { continue }
      let others: [[TimedEvent]] = servers.filter { $0.key != source && host($0.key)?.member == member }.map(\.value)
      for place in lines.indices where lines[place].event.kind == .serverStarting {
        guard let restart = Self.restart(at: place, in: lines),
          let beats = Self.unbrokenBeats(around: restart, in: agent),
          Self.contradicts(beats, restart)
        else { continue }
        // Across files, a wrong time zone gives the same pattern, so a checkpointer must prove a second running server.
        let isOneStream: Bool = Self.areInOrder(beats + restart.lines)
        guard isOneStream || !isOwnLog || others.contains(where: { Self.outlives(restart, $0) }) else { continue }
        let later: [TimedEvent] = Self.rest(ofLifeOf: lines[place].event, in: lines[restart.lines.endIndex...])
        let arrivals = Set((restart.lines + later).map(\.event.arrival))
        lives.append(Life(host: member, start: lines[place].event, lines: arrivals))
      }
    }
  }

  /// A clean start, with the stop before it if the log has that.
  private struct Restart {
    let lines: ArraySlice<TimedEvent>
    /// From the end of the last run to the start.
    let down: Window
    let readyAt: Instant
  }

  private static func restart(at place: Int, in lines: [TimedEvent]) -> Restart? {
    let steps: ArraySlice<TimedEvent> = lines[place...].prefix(64).prefix { starting.contains($0.event.kind) }
    guard let ready = steps.firstIndex(where: { $0.event.kind == .serverReady }) else { return nil }
    let stop: ArraySlice<TimedEvent> = lines[..<place].suffix(256).suffix {
      stopping.contains($0.event.kind) || $0.event.kind == .serverCheckpoint
    }
    let end: TimedEvent? = stop.last { $0.event.kind == .serverShutDown }
    let request: Int? = end == nil ? nil : stop.lastIndex { $0.event.kind == .serverShutdownRequested }
    let stoppedAt: Instant = end?.at ?? steps.firstNonNil(\.statedShutdown) ?? lines[place].at
    let down = Window(from: stoppedAt, to: lines[place].at)
    return Restart(lines: lines[(request ?? place)...ready], down: down, readyAt: lines[ready].at)
  }

  /// The heartbeats from before a restart's lines until two rounds after it; nil if Patroni logged anything else.
  private static func unbrokenBeats(around restart: Restart, in agent: [TimedEvent]) -> [TimedEvent]? {
    guard let begin = restart.lines.first?.at, let last = agent.upTo(begin).indices.last else { return nil }
    let earlier: ArraySlice<TimedEvent> = agent[...last].suffix(enoughBeats).suffix { $0.event.kind == .agentHeartbeat }
    let later: ArraySlice<TimedEvent> = agent.after(restart.readyAt).prefix(enoughBeats)
    guard !earlier.isEmpty, later.count == enoughBeats else { return nil }
    let beats: [TimedEvent] = Array(agent[earlier.startIndex..<later.endIndex])
    let role: StatedRole? = agent[last].event.statedRole
    let isUnbroken: Bool = beats.allSatisfy { beat in
      beat.event.kind == .agentHeartbeat && beat.event.statedRole == role
        && beat.event.component.name == ClusterManager.patroni.component
    }
    return isUnbroken && role != .leaderless ? beats : nil
  }

  private static func contradicts(_ beats: [TimedEvent], _ restart: Restart) -> Bool {
    beats[0].event.statedRole == .replica || beats.within(restart.down).count >= enoughBeats
  }

  private static func areInOrder(_ lines: [TimedEvent]) -> Bool {
    let sorted: [Event] = lines.sorted { ($0.at, $0.event.arrival) < ($1.at, $1.event.arrival) }.map(\.event)
    return sorted.adjacentPairs().allSatisfy { $0.source == $1.source && $0.arrival < $1.arrival }
  }

  /// Whether one process has logged checkpoints before and after a restart.
  private static func outlives(_ restart: Restart, _ lines: [TimedEvent]) -> Bool {
    guard let begin = restart.lines.first?.at else { return false }
    let checkpoints: [TimedEvent] = lines.filter { $0.event.kind == .serverCheckpoint }
    let process: Int? = checkpoints.last(upTo: begin)?.event.processID
    return process != nil && checkpoints.first(after: restart.readyAt)?.event.processID == process
  }

  /// The later lines of a postmaster, with those of its children during its shutdown.
  private static func rest(ofLifeOf start: Event, in lines: ArraySlice<TimedEvent>) -> [TimedEvent] {
    guard let process = start.processID else { return [] }
    var (own, isStopping): ([TimedEvent], Bool) = ([], false)
    for line in lines.prefix(while: { $0.event.kind != .serverStarting }) {
      let isOwn: Bool = line.event.processID == process
      if isOwn || isStopping && stopping.contains(line.event.kind) { own.append(line) }
      if isOwn, line.event.kind == .serverShutDown { break }
      isStopping = isStopping || isOwn && line.event.kind == .serverShutdownRequested
    }
    return own
  }
}

extension Event {
  fileprivate var tellsOfRound: Bool { kind != .agentLockOwner && kind != .remark }
}

extension TimedEvent {
  /// The time in `database system was shut down at …`, which has the zone of the line's own time.
  fileprivate var statedShutdown: Instant? {
    guard event.kind == .serverWasShutDown, let stamp = event.stamp, stamp.missing == .nothing,
      let printed = event[.time].flatMap({ Instant(rfc3339: $0.prefix(19).replacing(" ", with: "T") + "Z") })
    else { return nil }
    return at - Instant(milliseconds: stamp.milliseconds).seconds(since: printed) + Slack.stamp
  }
}
