/// Whether acknowledged writes are missing on the new primary.
public struct LostWrites: Codable, Hashable, Sendable {
  /// Whose writes are proven to be there.
  public enum Scope: String, Codable, CaseIterable, Hashable, Sendable {
    case allClients = "all_clients"
    case loggedClients = "logged_clients"
  }

  public var verdict: LostWritesVerdict
  /// Nil unless the verdict is `none`, and in reports that were stored without it.
  public var scope: Scope?
  /// The minimum number of lost acknowledged writes.
  public var lower: Int?
  /// The maximum number of lost acknowledged writes.
  public var upper: Int?
  /// The size of the old primary's WAL that is not part of the new timeline.
  public var walBytes: Int?
  public var explanation: String
  public var evidence: [Evidence]
  /// Nil if no client's writes could be counted.
  public var ofLoggedClients: LoggedLoss?
  /// Nil unless `failscope check` tried to read the WAL.
  public var wal: DivergedWAL?
  /// Why the new primary lacks the writes, and which setting prevents that; nil if the log does not show it.
  public var why: Why?

  public struct Why: Codable, Hashable, Sendable {
    public var text: String
    public var evidence: [Evidence]

    package init(text: String, evidence: [Evidence]) { (self.text, self.evidence) = (text, evidence) }
  }

  public init(
    verdict: LostWritesVerdict,
    lower: Int? = nil,
    upper: Int? = nil,
    walBytes: Int? = nil,
    explanation: String,
    evidence: [Evidence] = []
  ) {
    self.verdict = verdict
    self.lower = lower
    self.upper = upper
    self.walBytes = walBytes
    self.explanation = explanation
    self.evidence = evidence
  }

  private enum CodingKeys: String, CodingKey {
    case verdict, scope, lower, upper
    case walBytes = "wal_bytes"
    case explanation, evidence
    case ofLoggedClients = "of_logged_clients"
    case wal, why
  }
}

/// The lost writes of the clients that log each write.
public struct LoggedLoss: Codable, Hashable, Sendable {
  public struct Client: Codable, Hashable, Sendable {
    /// The name of its log.
    public var name: String
    public var lower: Int
    /// Nil if it may have lost more writes than its log shows.
    public var upper: Int?
    /// The lines of the first and the last lost write; nil if it probably lost none.
    public var first: Evidence?
    public var last: Evidence?

    package init(name: String, lower: Int, upper: Int?, first: Evidence? = nil, last: Evidence? = nil) {
      (self.name, self.lower, self.upper, self.first, self.last) = (name, lower, upper, first, last)
    }
  }

  public var lower: Int
  public var upper: Int?
  /// The client that lost most comes first.
  public var clients: [Client]

  package init(_ clients: [Client]) {
    // A log may state counts whose sum is too large for an integer.
    func sum(_ counts: [Int]) -> Int { counts.reduce(0) { $0 + min($1, .max - $0) } }
    self.clients = clients.sorted { ($1.lower, $0.name) < ($0.lower, $1.name) }
    lower = sum(clients.map(\.lower))
    upper = clients.contains { $0.upper == nil } ? nil : sum(clients.compactMap(\.upper))
  }
}

/// The commits that a member has beyond the fork, according to its own pg_waldump.
public struct DivergedWAL: Codable, Hashable, Sendable {
  public struct Table: Codable, Hashable, Sendable {
    public var database: String?
    /// With its schema; nil if the leader has no table in the same file, and the counts may then be of TOAST chunks.
    public var name: String?
    public var inserts: Int
    public var updates: Int
    public var deletes: Int

    package init(database: String?, name: String?, inserts: Int = 0, updates: Int = 0, deletes: Int = 0) {
      (self.database, self.name) = (database, name)
      (self.inserts, self.updates, self.deletes) = (inserts, updates, deletes)
    }
  }

  public var member: String
  /// The last timeline that it shares with the leader.
  public var timeline: Int?
  /// Nil if no WAL could be read.
  public var commits: Int?
  /// Those of the commits that change the schema.
  public var schemaCommits = 0
  /// Whether `commits` is exact; otherwise it is a lower bound.
  public private(set) var isComplete: Bool
  /// Why the count is not complete, as a clause.
  public var reason: String? {
    didSet { isComplete = reason == nil }
  }
  /// The times of the first and the last commit, by the member's clock.
  public var from: Instant?
  public var to: Instant?
  /// The table with the most changes comes first.
  public var tables: [Table] = []
  /// The number of changed tables that are not listed.
  public var moreTables = 0
  /// Whether the tables' counts cover the whole of each counted commit; nil in reports that were stored without it.
  public var hasWholeTransactions: Bool?
  /// When an earlier run of `check` counted the commits; nil if this one has.
  public var countedAt: Instant?
  /// Nil if there are no commits, or too many to list; reports do not store this.
  package var rows: LostRows?
  /// The IDs of the transactions that it has committed, and that are still prepared on the leader; not stored.
  package var stillPrepared: [Int] = []
  /// Whether commits waited for the promoted standby, which later logs may not show; reports do not store this.
  package var wasSynchronous: Bool = false
  /// That of its cluster; reports do not store this.
  package var systemIdentifier: String?
  /// Whether it could be read if the user allowed a throwaway container; reports do not store this.
  package private(set) var needsPermission = false
  /// Whether no reading could begin; reports do not store this.
  package private(set) var isOutOfReach = false
  /// By the member's configuration files; reports do not store this.
  package var commitSettings: CommitSettings?

  package init(member: String, commits: Int?, reason: String? = nil) {
    (self.member, self.commits, self.reason, isComplete) = (member, commits, reason, reason == nil)
  }

  package static func outOfReach(on member: String, _ reason: String) -> DivergedWAL {
    var wal = DivergedWAL(member: member, commits: nil, reason: reason)
    wal.isOutOfReach = true
    return wal
  }

  /// The WAL of a member whose container does not run.
  package static func inStoppedContainer(of member: String) -> DivergedWAL {
    var wal = outOfReach(on: member, "its container does not run (see --read-stopped)")
    wal.needsPermission = true
    return wal
  }

  /// Nil if none was found in the part that could be read.
  package var hasCommits: Bool? {
    if commits ?? 0 > 0 { return true }
    return isComplete ? false : nil
  }

  /// Whether it has all that another reading of the same WAL has found: the commits, and where their rows are.
  package func knowsAsMuch(as other: DivergedWAL) -> Bool {
    commits ?? 0 >= other.commits ?? 0 && rows?.tables?.count ?? -1 >= other.rows?.tables?.count ?? -1
      && tables.count { $0.name != nil } >= other.tables.count { $0.name != nil } && (isComplete || !other.isComplete)
  }

  private enum CodingKeys: String, CodingKey {
    case member, timeline, commits
    case isComplete = "complete"
    case reason, from, to
    case schemaCommits = "schema_commits"
    case tables
    case moreTables = "more_tables"
    case hasWholeTransactions = "whole_transactions"
    case countedAt = "counted_at"
  }
}
