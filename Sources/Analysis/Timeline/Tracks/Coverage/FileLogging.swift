import Model

/// The programs in the members' containers whose logs go into files, so that `docker compose logs` lacks them.
package struct FileLogging: Sendable {
  /// The members whose containers print no line of Patroni.
  package let agents: [String]
  /// The members whose PostgreSQL hands its output to the logging collector.
  package let servers: [String]

  init(_ log: IdentifiedLog, routine: RoutineLines) {
    // `failscope --compose` has looked for the files of the containers whose origin it gives.
    let piped: [String] = log.directory.members.filter { member in
      guard let source = log.directory.source(of: member).flatMap({ log.sources[$0] }) else { return false }
      return source.isOfCompose && source.origin == nil && !source.isBlock
    }
    agents = piped.filter { Self.hidesAgent(of: $0, in: log, routine: routine) }
    servers = piped.filter { Self.hidesServer(of: $0, in: log) }
  }

  /// Patroni passes on the output of pg_isready, `localhost:5432 - accepting connections`, whatever its own log is.
  private static func hidesAgent(of member: String, in log: IdentifiedLog, routine: RoutineLines) -> Bool {
    let lines: [Occurrence] = log.occurrences.list(ofMember: member)
    guard !lines.contains(where: { $0.role == .agent }) else { return false }
    if lines.contains(where: { $0.kind == .serverProbed }) { return true }
    // Only Patroni needs a DCS, and it logs in every round.
    let hasStore: Bool = log.contents.contains { !$0.stores.isEmpty }
    let isAnyAgentHeard: Bool = log.contents.contains(where: \.hasAgentLines)
    guard hasStore, !isAnyAgentHeard, !routine.isSelection, let first = lines.first else { return false }
    return log.lastAt > first.at + PatroniDefaults.lateRound
  }

  /// Beside `postmaster pid=104` and pg_isready's answers, PostgreSQL's own lines about that start would stand.
  private static func hidesServer(of member: String, in log: IdentifiedLog) -> Bool {
    let lines: [Occurrence] = log.occurrences.list(ofMember: member)
    guard !lines.contains(where: { $0.role == .server && $0.hasOwnTime }) else { return false }
    // `--tail` may begin between PostgreSQL's lines and the last answer.
    let probes: Int = lines.count { $0.kind == .serverProbed }
    return probes > 1 || probes == 1 && lines.contains { $0.kind == .serverLaunched }
  }
}
