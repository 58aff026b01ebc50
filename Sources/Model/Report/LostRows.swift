/// What finds the rows of lost commits in a copy of the member that has them; reports do not store it.
package struct LostRows: Codable, Hashable, Sendable {
  /// Consecutive transaction IDs.
  package struct Transactions: Codable, Hashable, Sendable {
    package let first: Int
    package let last: Int

    package init(first: Int, last: Int) { (self.first, self.last) = (first, last) }
  }

  package struct Table: Codable, Hashable, Sendable {
    package let database: String
    /// The schema and the table, unquoted; empty if the leader has no table in that file.
    package let name: [String]
    /// The numbers by which the WAL knows it.
    package let tablespace: Int
    package let file: Int

    package init(database: String, name: [String], tablespace: Int, file: Int) {
      (self.database, self.name, self.tablespace, self.file) = (database, name, tablespace, file)
    }
  }

  /// With their subtransactions.
  package let transactions: [Transactions]
  /// Those with inserts or updates; nil if the leader could not name them.
  package var tables: [Table]?
  /// The number of changed tables that are not among them.
  package var unlistedTables: Int = 0

  package init(transactions: [Transactions]) { self.transactions = transactions }
}

/// The commits that `check` has counted after a change of the leader, kept for the time after the repair.
package struct CountedLoss: Codable, Hashable, Sendable {
  package static let currentSchema: String = "failscope.losses/1"

  package var schema: String = Self.currentSchema
  package let systemIdentifier: String?
  /// The IDs of the Compose project's containers; empty for hosts.
  package let containers: [String]
  /// The `key` of the incident.
  package let key: String
  private let wal: DivergedWAL
  private let rows: LostRows?
  private let wasSynchronous: Bool

  package init(_ wal: DivergedWAL, at instant: Instant, key: String, containers: [String]) {
    var counted: DivergedWAL = wal
    counted.countedAt = instant
    (self.wal, rows, systemIdentifier) = (counted, wal.rows, wal.systemIdentifier)
    (self.key, self.containers, wasSynchronous) = (key, containers, wal.wasSynchronous)
  }

  package var reading: DivergedWAL {
    var reading: DivergedWAL = wal
    (reading.rows, reading.systemIdentifier, reading.wasSynchronous) = (rows, systemIdentifier, wasSynchronous)
    return reading
  }

  /// Whether it is of the cluster with these containers and system identifiers; logs alone show no identifier.
  package func isOfCluster(containers others: Set<String>, systems: Set<String>) -> Bool {
    let isSameSystem: Bool = systemIdentifier.map(systems.contains) ?? false
    if !systems.isEmpty { return isSameSystem }
    return containers.contains(where: others.contains)
  }

  private enum CodingKeys: String, CodingKey {
    case schema, containers, key, wal, rows
    case systemIdentifier = "system_identifier"
    case wasSynchronous = "synchronous"
  }
}
