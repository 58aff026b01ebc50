/// A program or a backend in the logs, and whether it belongs to the cluster.
public struct SitePart: Codable, Hashable, Sendable {
  public enum Kind: String, CaseIterable, Codable, Sendable {
    case client, pooler, proxy, backend, server, dcs
    /// Another program, whose errors look like Patroni's.
    case service
  }

  public var name: String
  public var kind: Kind
  public var placement: PartPlacement
  public var tie: Tie
  /// The source and the number of the line that shows the tie; nil if no line does.
  public var source: String?
  public var line: Int?
  /// For a backend, the proxy that has it.
  public var proxy: String?
  /// Nil unless a line or a name shows it.
  public var use: RouteUse?
  /// The parts to which it sends its sessions, as far as lines show them.
  public var leadsTo: [String] = []
  /// True for a proxy or a pooler that passes no write at the end of the log.
  public var lost: Bool?

  public init(_ name: String, _ kind: Kind, _ placement: PartPlacement, by tie: Tie) {
    (self.name, self.kind, self.placement, self.tie) = (name, kind, placement, tie)
  }

  /// Whether both describe the same program or backend.
  package func isSame(as other: SitePart) -> Bool { name == other.name && kind == other.kind && proxy == other.proxy }

  private enum CodingKeys: String, CodingKey {
    case name, kind, placement, tie, source, line, proxy, use, lost
    case leadsTo = "leads_to"
  }
}

/// Whether a part belongs to the cluster.
public enum PartPlacement: String, CaseIterable, Codable, Sendable {
  case own
  /// It is tied to something else, and its lines are left out.
  case foreign
  /// Nothing ties it to anything. Its lines are left out, and its trouble is a question.
  case unplaced
}

/// What a placement rests on.
public enum Tie: String, CaseIterable, Codable, Sendable {
  case option, check, configuration
  /// Patroni or another manager logs there.
  case manager
  case replication
  /// A line of an own part names it or its address.
  case mention
  /// The hosts or servers that it names are own, or foreign.
  case target
  /// It fails or recovers together with an own part, or with a foreign one.
  case timing
  /// It has the same backends, servers or peers as an own part.
  case twin
  /// It logs the errors or answers of a PostgreSQL driver.
  case driver
  /// A server runs as a primary beside the leader, and no Patroni has started it.
  case secondServer = "second_server"
  /// A Patroni that no member knows holds a leader lock at the same time as the leader.
  case secondLock = "second_lock"
  /// It does what a part of the cluster cannot, such as serving HTTP, or writing while no server is primary.
  case otherWork = "other_work"
  case name
  /// The logs have no other cluster that it could serve.
  case alone
  case none

  /// Whether it rests on no more than a name, or on the lack of lines.
  package var isGuess: Bool { self == .name || self == .alone || self == .none }
}

/// What a client, a pooler or a backend is for.
public enum RouteUse: String, CaseIterable, Codable, Sendable {
  case writes, reads
}

/// What the user says of a service or a backend.
public enum GivenPlace: String, CaseIterable, Codable, Sendable {
  case own, writes, reads
  case foreign = "unrelated"

  package var use: RouteUse? { self == .writes ? .writes : self == .reads ? .reads : nil }

  /// What it says of a client without a parser; nil if its lines have to tell.
  package var clientUse: ClientUse? { ClientUse(rawValue: rawValue) }
}

extension [String: GivenPlace] {
  /// A service may be given without the number that Compose appends.
  package func place(of name: String) -> GivenPlace? { self[name] ?? self[String(name.withoutReplicaNumber)] }
}
