import Model

/// What `wal.py` and `tables.py` have printed.
extension DivergedWAL {
  /// Nil if the member's WAL proves nothing, as after a rewind.
  init?(_ answer: JSONValue, of member: Member) {
    let outcome = answer["outcome"]?.string
    let isOnlyBehind = outcome == "complete" && answer["was_primary"]?.boolean != true
    if outcome == "follows" || outcome == "foreign" || isOnlyBehind { return nil }
    let (commits, reason) = (answer.count("commits"), Self.whyIncomplete(answer, of: member))
    self.init(member: member.name, commits: commits > 0 || outcome == "complete" ? commits : nil, reason: reason)
    timeline = answer["timeline"]?.integer
    stillPrepared = answer["still_prepared"]?.elements?.compactMap(\.integer) ?? []
    schemaCommits = answer.count("schema_commits")
    hasWholeTransactions = answer["whole_transactions"]?.boolean
    let settings = answer["settings"]
    commitSettings = CommitSettings(
      synchronousCommit: settings?["synchronous_commit"]?.string,
      fsync: settings?["fsync"]?.string
    )
    from = answer["first"]?.string.flatMap { Instant(rfc3339: $0) }
    to = answer["last"]?.string.flatMap { Instant(rfc3339: $0) }
    let ranges: [LostRows.Transactions]? = answer["transactions"]?.elements?.compactMap { range in
      guard let first = range[0]?.integer, let last = range[1]?.integer else { return nil }
      return LostRows.Transactions(first: first, last: last)
    }
    if let ranges, !ranges.isEmpty { rows = LostRows(transactions: ranges) }
  }

  private static func whyIncomplete(_ answer: JSONValue, of member: Member) -> String? {
    switch answer["outcome"]?.string {
    case "complete" where member.mayStillCommit: "it may still take writes"
    case "complete" where answer.count("prepared") > 0: "it has prepared transactions that the leader lacks"
    case "complete" where answer["commits"]?.integer != nil: nil
    case "missing_wal": "a part of its WAL is missing"
    case "unreadable_wal": "a part of its WAL cannot be read"
    case "timeout": "pg_waldump ran out of time (see --timeout)"
    case "no_waldump": "pg_waldump was not found there"
    case "no_data": "its data directory cannot be read" + (member.site.container == nil ? " (see --sudo)" : "")
    default: MemberReply.unreadable
    }
  }

  mutating func learn(tables answer: JSONValue) {
    let all: [JSONValue] = answer["list"]?.elements ?? []
    let written: [JSONValue] = all.filter { $0.count("inserts") + $0.count("updates") > 0 }
    rows?.tables = written.compactMap(LostRows.Table.init)
    rows?.unlistedTables = answer.count("more") + written.count { LostRows.Table($0) == nil }
    tables = all.prefix(Self.mostTables).map { table in
      Table(
        database: table.name("database"),
        name: table.name("name"),
        inserts: table.count("inserts"),
        updates: table.count("updates"),
        deletes: table.count("deletes")
      )
    }
    moreTables = answer.count("more") + all.dropFirst(Self.mostTables).count
  }

  private static let mostTables: Int = 20
}

extension LostRows.Table {
  /// Nil for a table in a database that the leader lacks.
  fileprivate init?(_ answer: JSONValue) {
    guard let database = answer["database"]?.string else { return nil }
    let name: [String] = [answer["schema"]?.string, answer["table"]?.string].compactMap(\.self)
    self.init(database: database, name: name, tablespace: answer.count("space"), file: answer.count("node"))
  }
}

extension JSONValue {
  fileprivate func count(_ key: String) -> Int { min(max(0, self[key]?.integer ?? 0), 1 << 48) }

  /// Any user of the database can choose such a name.
  fileprivate func name(_ key: String) -> String? {
    self[key]?.string.map {
      String($0.prefix(140).map { $0.isLetter || $0.isNumber || "._-$\" ".contains($0) ? $0 : "?" })
    }
  }
}
