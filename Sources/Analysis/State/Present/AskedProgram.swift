package import Model

/// One program in a container or on a host, as `failscope check` has found it.
package struct AskedProgram: Hashable, Sendable {
  package enum Process: Hashable, Sendable {
    /// With the id of its main process, if that could be seen.
    case running(Int?)
    /// It has no process, or its container does not run.
    case absent
    /// A signal has stopped these of its processes; none are known in a paused container.
    case frozen([Int])
    /// Nothing could be run there.
    case unknown
  }

  /// Such as `patroni`, `postgresql`, `etcd`, `haproxy` or `pgbouncer`.
  package let name: String
  /// The name of its container's or host's log.
  package let node: String
  package var process: Process
  /// Seconds since its process started.
  package var age: Double?
  package var container: ContainerFacts?
  /// Those in which its container lacks a name of its service, which matters only if somebody uses that.
  package var networksWithoutAliases: [ContainerFacts.Network] = []
  /// Only for a host.
  package var access = Access()
  package var supervision: Supervision?
  /// The id of HAProxy's master process, if it runs with workers.
  package var master: Int?

  package init(_ name: String, on node: String, _ process: Process, container: ContainerFacts? = nil) {
    (self.name, self.node, self.process, self.container) = (name, node, process, container)
  }
}

/// A member of the DCS.
package struct AskedStore: Hashable, Sendable {
  package enum Health: Hashable, Sendable {
    case healthy
    /// It answers, but belongs to no majority.
    case leaderless
    /// Its alarm for space is raised.
    case full
    /// Its alarm CORRUPT is raised.
    case corrupt
    /// It takes no new connection of a client that verifies its certificate.
    case expiredCertificate
    /// None of the members that could ask got an answer.
    case silent
    case unknown
  }

  package var program: AskedProgram
  package var health: Health
  /// Where Patroni asks it.
  package var url: String?
  /// Of a full one, unless it has no older revisions to discard.
  package var revision: Int?

  package init(_ program: AskedProgram, _ health: Health) { (self.program, self.health) = (program, health) }
}

/// A proxy or a pooler.
package struct AskedEntrance: Hashable, Sendable {
  /// Where a new session for writes ends.
  package enum Way: Hashable, Sendable {
    case member(String)
    /// It takes the connection, and then drops it or lets it wait.
    case nowhere
    /// Its port takes no connection.
    case closed
    case unknown
  }

  /// Where psql beside PgBouncer reaches its console; no word of it means anything to a shell.
  package struct Console: Hashable, Sendable {
    package let account: String
    package let folder: String
    package let port: Int

    package init(account: String, folder: String, port: Int) {
      (self.account, self.folder, self.port) = (account, folder, port)
    }
  }

  package var program: AskedProgram
  package var way: Way
  /// False if it is meant to lead to one fixed member, or only to standbys.
  package var followsPrimary = true
  /// The members behind it; empty if its configuration does not tell.
  package var members: [String] = []
  /// Whether it names each of its servers, and has no address or name that moves with the leader.
  package var hasFixedMembers = false
  package var isForWrites = true
  /// By port for reads that leads nowhere, the members that should serve it while they are standbys.
  package var deadReadPorts: [Int: [String]] = [:]
  /// The members that its statistics cover.
  package var checked: [String] = []
  /// The members from which its own health checks get no answer.
  package var lost: [String] = []
  /// The members that somebody has taken out of it.
  package var disabled: [String] = []
  /// By member, HAProxy's `backend/server`.
  package var serverNames: [String: String] = [:]
  /// HAProxy's socket for orders, if socat is there to use it.
  package var adminSocket: String?
  package var console: Console?
  /// By member or node, the `host:port` from its configuration to which a new connection from its place fails.
  package var unreached: [String: String] = [:]

  package init(_ program: AskedProgram, _ way: Way) { (self.program, self.way) = (program, way) }
}
