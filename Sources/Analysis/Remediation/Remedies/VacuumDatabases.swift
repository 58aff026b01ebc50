import Model

enum VacuumDatabases: SingleRemedy {
  static let kind = RemedyKind(.vacuumDatabases, .changesCluster)
  static let meanings: Glossary = """
    vacuum_databases: Free old transaction IDs
      What it does: Ends what keeps old transactions alive, then runs VACUUM in every database.
      Why it helps: Only VACUUM frees transaction IDs, and only those that no session, prepared transaction or
      replication slot needs. A restart or a failover does not help: the standbys have the same data.
      When to do it: PostgreSQL refuses writes to avoid a wraparound, or warns that it soon will.
      Before and after: The server can keep running. Do not use VACUUM FULL, which needs a transaction ID itself.
      See transaction_wraparound
    """

  private static let holders =
    "SELECT $$session$$ AS holder, pid::text AS name, greatest(age(backend_xid), age(backend_xmin)) AS age "
    + "FROM pg_stat_activity UNION ALL SELECT $$prepared$$, gid, age(transaction) FROM pg_prepared_xacts "
    + "UNION ALL SELECT $$slot$$, slot_name, greatest(age(xmin), age(catalog_xmin)) FROM pg_replication_slots "
    + "ORDER BY age DESC NULLS LAST LIMIT 5"
  private static let ages = "SELECT datname, age(datfrozenxid), mxid_age(datminmxid) FROM pg_database ORDER BY 2 DESC"

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.transactionWraparound) else { return nil }
    // Standbys get the result by replication.
    // A warning tells of refusals that are yet to come.
    let isAhead = advice.incident.findings.contains { $0.code == finding.code && $0.severity == .warning }
    let primary = advice.context.member(advice.context.leader ?? finding.member ?? "")
    return Step(
      code: code,
      urgency: advice.isOver && !isAhead ? .soon : .now,
      member: advice.context.leader ?? finding.member,
      summary: "Run VACUUM on \(advice.context.leader ?? finding.member ?? "the primary"), after ending what keeps old "
        + "transactions alive.",
      commands: [
        advice.commands.query(holders, on: primary).essential, primary.runtime.runningAsSuperuser("vacuumdb", "--all"),
        advice.commands.query(ages, on: primary),
      ],
      risk: "VACUUM reads every table that is not frozen, which can take hours.",
      sideEffect: "If you drop a replication slot, what used it has to be rebuilt.",
      preconditions: [
        "if the first query shows an age of many millions, end that session or transaction, or drop that slot"
      ],
      verify: ["the last query shows an age far below 2 billion for each database", "a write succeeds"],
      answers: [.transactionWraparound]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach("The age of the databases was not queried.", tell: "Run the last query of this step.")
  }
}
