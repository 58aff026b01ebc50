import Algorithms
package import Model
package import State

/// What the containers or hosts of a cluster have answered from inside, unprocessed.
package struct InsideAnswers: Sendable {
  /// What a data directory says of its origin.
  package struct Lineage: Sendable {
    package let systemIdentifier: String
    /// That of its newest WAL file.
    package let timeline: Int?

    package init(systemIdentifier: String, timeline: Int?) {
      (self.systemIdentifier, self.timeline) = (systemIdentifier, timeline)
    }
  }

  package struct Member: Sendable {
    /// As Patroni calls it.
    package var name: String
    package var patroni: AskedProgram
    package var postgres: AskedProgram
    /// Nil if it was not asked.
    package var agent: PatroniAnswers?
    package var server: ServerAnswers?
    /// Whether any member of the DCS takes a connection from here.
    package var reachesStore: Bool?
    /// On the disk of its data or of its WAL, whichever has less.
    package var freeBytes: Int?
    /// Nil if its data directory could not be read.
    package var data: Lineage?
    /// By other member, the `host:port` of its PostgreSQL if that takes no connection from here.
    package var unreached: [String: String] = [:]
    /// Whether even the connections for superusers are taken.
    package var hasNoConnectionAtAll = false
    /// Whether its server refuses new sessions and can still commit, as in a smart shutdown.
    package var isBusyPrimary = false
    /// By Patroni's `/liveness`.
    package var isLoopRunning: Bool?
    /// Whether the server that it streams from takes a connection from here.
    package var reachesSender: Bool?
    /// What a standby had received after some seconds more; nil if it was not watched.
    package var laterPosition: LSN?
    /// Nil if it follows the leader, or if there is no leader to compare it with.
    package var wal: DivergedWAL?

    package init(_ name: String, patroni: AskedProgram, postgres: AskedProgram) {
      (self.name, self.patroni, self.postgres) = (name, patroni, postgres)
    }
  }

  package var at: Instant
  /// Patroni's scope, with the group under Citus; nil if it is not known.
  package var cluster: String?
  package var members: [Member] = []
  package var stores: [AskedStore] = []
  package var entrances: [AskedEntrance] = []
  /// What may run and could not be asked, each as a clause with the reason.
  package var unasked: [String] = []
  /// The arguments of `failscope check`.
  package var arguments: [String] = []

  package init(at: Instant) { self.at = at }

  /// The containers or hosts that run a program of this cluster.
  package var nodes: Set<String> {
    Set(members.map(\.patroni.node) + stores.map(\.program.node) + entrances.map(\.program.node))
  }

  /// The same, by the kind of program.
  package var nodesByKind: [SitePart.Kind: Set<String>] {
    let (poolers, proxies) = entrances.map(\.program).partitioned(by: \.isProxy)
    let programs: [SitePart.Kind: [AskedProgram]] = [
      .server: members.map(\.patroni), .dcs: stores.map(\.program), .proxy: proxies, .pooler: poolers,
    ]
    return programs.mapValues { Set($0.map(\.node)) }
  }

  /// All that a report may mention, although no log does.
  package var hostNames: [String] {
    let programs = members.map(\.patroni) + stores.map(\.program) + entrances.map(\.program)
    let addresses = members.flatMap(\.unreached.values) + entrances.flatMap(\.unreached.values)
    let networks = programs.flatMap { $0.lostNetworks + $0.networksWithoutAliases }
    let groups: [[String]] = [
      members.map(\.name), programs.map(\.node), programs.compactMap(\.container?.name),
      addresses.map { String($0.prefix { $0 != ":" }) }, networks.flatMap { [$0.name] + $0.aliases },
    ]
    return groups.flatMap(\.self)
  }
}
