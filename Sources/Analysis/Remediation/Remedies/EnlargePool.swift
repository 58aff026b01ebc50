import Model

enum EnlargePool: SingleRemedy {
  static let kind = RemedyKind(.enlargePool, .changesSurroundings)
  static let meanings: Glossary = """
    enlarge_pool: Free the pooler's connections, or allow more
      What it does: Shows which clients hold the pooler's connections to the server. Then end idle transactions, pool by
      transaction instead of by session, or raise default_pool_size.
      Why it helps: A client can only send a query when one of these connections is free.
      When to do it: Clients waited for a connection until query_wait_timeout, and no line shows that the pooler could
      not reach the server.
      Before and after: A larger pool does not help if a lock or slow queries hold the connections. Session settings,
      advisory locks and LISTEN do not work when pooling by transaction. Check: cl_waiting in SHOW POOLS stays 0.
      See pool_exhausted, add_connection_headroom
    """

  static func remedy(in advice: Advice) -> Step? {
    let isProven = advice.has(.poolExhausted)
    let isLikely = advice.incident.kind == .poolerOutage && advice.incident.hasOnlyWaits && !advice.context.isPoolerDown
    guard isProven || isLikely else { return nil }
    let pooler = advice.context.pooler
    let oldest =
      "SELECT pid, usename, client_addr, state, now() - xact_start AS open FROM pg_stat_activity "
      + "ORDER BY xact_start LIMIT 20"
    return Step(
      code: code,
      urgency: advice.isOver ? .soon : .now,
      summary: "Find out what holds the pooler's connections: end idle transactions, pool by transaction, or raise "
        + "default_pool_size.",
      commands: [advice.commands.console("show pools").reading]
        + (advice.commands.leader.map { [advice.commands.query(oldest, on: $0)] } ?? []),
      sequels: [
        Step.Sequel("pgbouncer.ini, section [pgbouncer]", settings: ["default_pool_size = POOL_LIMIT"]),
        Step.Sequel("then", [pooler.reloading("pgbouncer")]),
      ],
      sideEffect:
        "Each connection uses memory on the server. A larger pool does not help if a lock holds the connections."
        + pooler.reloadRisk,
      preconditions: (isProven
        ? [] : ["check in SHOW POOLS that the pool is full: if it has no connection, the server does not answer"])
        + ["keep the sum of all pool sizes below max_connections minus superuser_reserved_connections"],
      verify: ["cl_waiting in SHOW POOLS stays 0 at the busiest time"],
      answers: advice.found(.poolExhausted)
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the pooler", tell: "Look at cl_waiting in SHOW POOLS on its console.")
  }
}
