package import Model
package import State

/// What the containers or hosts of a cluster have answered from inside, unprocessed.
package struct InsideAnswers: Sendable {
  package struct Member: Sendable {
    /// As Patroni calls it.
    package var name: String
    /// Patroni's scope, with the group under Citus; nil if it is not known.
    package var cluster: String?
    package var patroni: AskedProgram
    package var postgres: AskedProgram
    /// Nil if it was not asked.
    package var agent: PatroniAnswers?
    package var server: ServerAnswers?
    /// Whether any member of the DCS takes a connection from here.
    package var reachesStore: Bool?
    /// On the disk of its data or of its WAL, whichever has less.
    package var freeBytes: Int?
    /// By other member, the `host:port` of its PostgreSQL if that takes no connection from here.
    package var unreached: [String: String] = [:]

    package init(_ name: String, patroni: AskedProgram, postgres: AskedProgram) {
      (self.name, self.patroni, self.postgres) = (name, patroni, postgres)
    }
  }

  package var at: Instant
  package var members: [Member] = []
  package var stores: [AskedStore] = []
  package var entrances: [AskedEntrance] = []
  /// What may run and could not be asked, each as a clause with the reason.
  package var unasked: [String] = []
  /// The arguments of `failscope check`.
  package var arguments: [String] = []

  package init(at: Instant) { self.at = at }
}
