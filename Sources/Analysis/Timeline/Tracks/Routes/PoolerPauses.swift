import Model

/// A command on PgBouncer's console, or a signal, that holds clients back, with the commands that would undo it.
package struct PoolerPause: Hashable, Sendable {
  /// What a command holds back; only a command for the same target undoes it.
  package enum Target: Hashable, Sendable {
    case pooler
    case paused(database: String)
    case disabled(database: String)
    /// `KILL` without a name pauses each database by itself, and the log may not name them all.
    case everyDatabase
  }

  package let line: Occurrence
  package let target: Target
  /// For `everyDatabase`: those that the log names, and that have not been resumed.
  package fileprivate(set) var databases: Set<String> = []
  fileprivate(set) var end: Occurrence?
}

extension PoolerPause {
  /// The pauses of all poolers, in time order.
  static func all(in occurrences: Occurrences, sources: [Source]) -> [PoolerPause] {
    guard occurrences.contains(.poolerPaused) else { return [] }
    let kinds: [EventKind] = [
      .poolerPaused, .poolerResumed, .poolerCommandRefused, .poolerStarting, .poolerStopping, .poolerServerConnected,
      .poolerServerClosed,
    ]
    // The pieces of a rotated log have one name.
    let poolers = Dictionary(grouping: occurrences.of(kinds)) { sources[$0.source]?.name }
    return poolers.values.flatMap { ConsoleReplay($0).pauses }.sorted { $0.line.index < $1.line.index }
  }

  /// Removes refused commands: PgBouncer logs `PAUSE 'good' command issued` before it checks the command.
  static func removeRefused(from events: inout [TimedEvent]) {
    guard events.contains(where: { $0.event.kind == .poolerCommandRefused }) else { return }
    var lastCommands: [SourceID: Int] = [:]
    var refused: Set<Int> = []
    for (index, line) in events.enumerated() {
      switch line.event.kind {
      case .poolerPaused, .poolerResumed: lastCommands[line.event.source] = index
      case .poolerCommandRefused:
        guard let last = lastCommands.removeValue(forKey: line.event.source) else { continue }
        let isAtOnce = line.at <= events[last].at + Slack.stamp
        if isAtOnce, line.event[.database] == events[last].event[.database] { refused.insert(last) }
      default: break
      }
    }
    events = events.enumerated().filter { !refused.contains($0.offset) }.map(\.element)
  }
}

/// Follows the state of one pooler through its lines.
private struct ConsoleReplay {
  private(set) var pauses: [PoolerPause] = []
  /// For each target, the positions in `pauses` of the pauses that have not ended.
  private var open: [PoolerPause.Target: [Int]] = [:]
  /// The databases that have had a server connection since the pooler started.
  private var usedDatabases: Set<String> = []

  /// The limit of databases in a plan; `SHOW DATABASES` lists the others.
  private static let databaseLimit = 32

  init(_ lines: [Occurrence]) {
    for line in lines {
      switch line.kind {
      case .poolerPaused: begin(line)
      case .poolerResumed: resume(line)
      case .poolerCommandRefused: if line[.action] == "RESUME" { learnNotPaused(from: line) }
      case .poolerStarting, .poolerStopping:
        for target in open.keys { end(target, by: line) }
        usedDatabases = []
      default: note(line)
      }
    }
  }

  private mutating func begin(_ line: Occurrence) {
    let target = Self.target(of: line)
    // A second KILL pauses all that the first one did.
    if target == .everyDatabase { end(target, by: line) }
    open[target, default: []].append(pauses.count)
    pauses.append(PoolerPause(line: line, target: target, databases: target == .everyDatabase ? usedDatabases : []))
  }

  private mutating func resume(_ line: Occurrence) {
    let target = Self.target(of: line)
    end(target, by: line)
    guard case .paused(let database) = target, let kill = open[.everyDatabase]?.last else { return }
    // If the log names none of the databases, no RESUME shows that it was the last one.
    let wasKnown = pauses[kill].databases.remove(database) != nil
    if wasKnown, pauses[kill].databases.isEmpty { end(.everyDatabase, by: line) }
  }

  /// A refused `RESUME` undoes nothing, but shows that its own target is not paused.
  private mutating func learnNotPaused(from refusal: Occurrence) {
    let killed = open[.everyDatabase]?.last.map { pauses[$0].databases } ?? []
    if refusal[.database].map(killed.contains) == true {
      resume(refusal)
    } else {
      end(Self.target(of: refusal), by: refusal)
    }
  }

  /// The connections that `KILL` closes name its databases, also if they were opened before the log begins.
  private mutating func note(_ connection: Occurrence) {
    guard let database = connection[.database], usedDatabases.count < Self.databaseLimit else { return }
    let isNew = usedDatabases.insert(database).inserted
    guard isNew, connection.kind == .poolerServerClosed, let kill = open[.everyDatabase]?.last else { return }
    if connection.at <= pauses[kill].line.at + Slack.step { pauses[kill].databases.insert(database) }
  }

  private mutating func end(_ target: PoolerPause.Target, by line: Occurrence) {
    for index in open.removeValue(forKey: target) ?? [] { pauses[index].end = line }
  }

  private static func target(of command: Occurrence) -> PoolerPause.Target {
    switch (command[.action], command[.database]) {
    case ("DISABLE", let database?), ("ENABLE", let database?): .disabled(database: database)
    case (_, let database?): .paused(database: database)
    case ("KILL", nil): .everyDatabase
    default: .pooler
    }
  }
}
