import Model

/// Finds the restarts of another PostgreSQL on a member's host, whose lines look like those of the member's.
///
/// Only Patroni's unbroken heartbeats tell them apart: they go on while the server is down, or call it a replica when it
/// accepts writes. A stop alone proves nothing, as `pg_ctl restart` prints the start to its terminal.
struct NeighbourServer {
  /// The positions of the lines in the log.
  private(set) var lines: Set<Int> = []

  /// One heartbeat is not enough, because a slow round may report what Patroni saw before the change.
  private static let enoughBeats = 2

  private static let ofRestart: Set<EventKind> = [
    .serverShutdownRequested, .serverShuttingDown, .serverShutDown, .serverStarting, .serverWasShutDown, .serverReady,
  ]

  /// A clean start and the stop before it, while Patroni reports nothing but the same role.
  private struct Restart {
    enum Stage { case none, stopping, down, starting, ready }

    let role: StatedRole?
    /// The last heartbeat or line of the restart.
    var last: Event
    var stage = Stage.none
    var lines: [Int] = []
    var beatsWhileDown = 0
    var beatsSinceReady = 0
    /// Whether all lines follow each other in one stream, so that no wrong clock can have mixed them.
    var isInOrder = true

    init(after beat: Event) { (role, last) = (beat.statedRole, beat) }

    /// False if the line does not fit.
    mutating func add(_ line: Event, at index: Int) -> Bool {
      switch (stage, line.kind) {
      case (.none, .agentHeartbeat), (.stopping, .agentHeartbeat), (.starting, .agentHeartbeat): break
      case (.down, .agentHeartbeat): beatsWhileDown += 1
      case (.ready, .agentHeartbeat): beatsSinceReady += 1
      case (.none, .serverShutdownRequested): stage = .stopping
      case (.stopping, .serverShuttingDown), (.starting, .serverWasShutDown): break
      case (.stopping, .serverShutDown): stage = .down
      case (.none, .serverStarting), (.down, .serverStarting): stage = .starting
      case (.starting, .serverReady): stage = .ready
      case (.stopping, .serverEndedSession), (.stopping, .serverRefusedSession), (.starting, .serverRefusedSession):
        break
      case (.starting, _): return line.kind == .serverCheckpoint
      default: return !NeighbourServer.ofRestart.contains(line.kind) && line.kind != .promotionRequested
      }
      if line.role == .server { lines.append(index) }
      isInOrder = stage == .none || isInOrder && line.source == last.source && line.arrival > last.arrival
      last = line
      return true
    }
  }

  /// `events` are in time order.
  init(in events: [TimedEvent], directory: MemberDirectory) {
    guard !events.of([.serverStarting]).isEmpty else { return }
    var open: [String: Restart] = [:]
    var unordered: [(member: String, lines: [Int])] = []
    for index in events.indices where events[index].event.role == .agent || events[index].event.role == .server {
      let line = events[index].event
      guard line.kind != .agentLockOwner, let member = directory.member(ofSource: line.source) else { continue }
      let isBeat = line.kind == .agentHeartbeat && line.component.name == "patroni" && line.statedRole != .leaderless
      let fits = line.role == .server || isBeat && open[member]?.role == line.statedRole
      guard fits, open[member]?.add(line, at: index) == true else {
        open[member] = isBeat ? Restart(after: line) : nil
        continue
      }
      guard isBeat, let restart = open[member], restart.beatsSinceReady == Self.enoughBeats else { continue }
      open[member] = Restart(after: line)
      guard restart.beatsWhileDown >= Self.enoughBeats || restart.role == .replica else { continue }
      if restart.isInOrder { lines.formUnion(restart.lines) } else { unordered.append((member, restart.lines)) }
    }
    guard !unordered.isEmpty else { return }
    // Across files, a wrong time zone gives the same pattern, so a checkpointer must prove a second running server.
    let lives = Self.checkpointers(in: events)
    for (member, found) in unordered {
      let hasOutlived = lives.contains { process, life in
        directory.member(ofSource: process.source) == member && found.allSatisfy(life.contains)
          && found.allSatisfy { events[$0].event.source != process.source }
      }
      if hasOutlived { lines.formUnion(found) }
    }
  }

  private struct ServerProcess: Hashable {
    var source: SourceID
    var id: Int
  }

  /// The positions from the first to the last checkpoint of each process.
  private static func checkpointers(in events: [TimedEvent]) -> [ServerProcess: ClosedRange<Int>] {
    var lives: [ServerProcess: ClosedRange<Int>] = [:]
    for index in events.indices where events[index].event.kind == .serverCheckpoint {
      guard let id = events[index].event.processID else { continue }
      let process = ServerProcess(source: events[index].event.source, id: id)
      lives[process] = (lives[process]?.lowerBound ?? index)...index
    }
    return lives
  }
}
