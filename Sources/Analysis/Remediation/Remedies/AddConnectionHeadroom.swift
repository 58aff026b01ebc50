import Model

enum AddConnectionHeadroom: SingleRemedy {
  static let kind = RemedyKind(.addConnectionHeadroom, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    add_connection_headroom: Allow more connections
      What it does: Adds a pooler, lowers pool sizes, or raises max_connections or reserved_connections.
      Why it helps: For clients, a server that refuses connections is as good as down, and Patroni needs a connection
      too.
      When to do it: No connection slots were left.
      Before and after: max_connections needs a restart. To lower it, restart the primary first; to raise it, restart
      the standbys first. End idle sessions with idle_session_timeout.
      In failscope check: Needed if at least 80 % of the connections are in use now. Otherwise undecided, because the
      number at peak load decides.
      See connections_exhausted
    """

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.connectionsExhausted) else { return nil }
    if advice.incident.isPoolerFull {
      return Step(
        code: code,
        urgency: advice.isShortageOver ? .soon : .now,
        summary: "Find out which clients hold the pooler's connections, or raise its limit, such as max_client_conn.",
        commands: [advice.commands.console("show clients").reading],
        sideEffect: "The pooler needs an open file for each client: its limit of open files must leave room for them.",
        verify: ["the client connects"],
        answers: [.connectionsExhausted]
      )
    }
    let member = (finding.member ?? advice.context.leader).map { advice.context.member($0) }
    let users =
      "SELECT usename, application_name, client_addr, state, count(*), max(now() - state_change) AS longest "
      + "FROM pg_stat_activity GROUP BY 1, 2, 3, 4 ORDER BY 5 DESC LIMIT 20"
    if advice.incident.hasOwnLimit, let member {
      let limits =
        "SELECT rolname, rolconnlimit FROM pg_roles WHERE rolconnlimit >= 0 UNION ALL "
        + "SELECT datname, datconnlimit FROM pg_database WHERE datconnlimit >= 0"
      return Step(
        code: code,
        urgency: advice.isShortageOver ? .soon : .now,
        summary: "Find out which clients hold the connections, or raise the CONNECTION LIMIT of the role or database.",
        commands: [users, limits].map { advice.commands.query($0, on: member) },
        sideEffect: "The new limit must leave room below max_connections for all other clients.",
        verify: ["the client connects"],
        answers: [.connectionsExhausted]
      )
    }
    return Step(
      code: code,
      urgency: advice.isShortageOver ? .soon : .now,
      summary:
        "Find out which clients hold the connections and put them behind a pooler; only then raise max_connections.",
      commands: member.map { [advice.commands.query(users, on: $0)] } ?? [],
      sequels: [
        Step.Sequel("pgbouncer.ini, section [pgbouncer]", settings: ["max_db_connections = POOL_LIMIT"]),
        Step.Sequel("to raise the limit", [advice.commands.editConfig("-p max_connections=MAX_CONNECTIONS")]),
      ],
      sideEffect:
        "A change of max_connections needs a restart of every server; if you lower it, restart the primary before "
        + "the standbys. Each connection uses memory.",
      preconditions: (advice.isShortageOver
        ? []
        : ["if psql is turned away, too, stop one client or its pooler for a moment: that frees its connections"])
        + ["keep the sum of all pool sizes below max_connections minus superuser_reserved_connections"],
      verify: ["at the busiest time, the number of sessions stays below 80 % of max_connections"],
      answers: [.connectionsExhausted]
    )
  }

  /// Peak load decides, not the current one.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let server = (question.target ?? question.leader.name).flatMap({ question.cluster.member($0).server }),
      let used = server.sessions, let most = server.settings["max_connections"].flatMap({ Int($0) }), most > 0
    else {
      return .unclear("No source shows how many connections are in use.", tell: "Query PostgreSQL: --dsn.")
    }
    let text = "\(used) of \(most) connections are in use now"
    return Double(used) >= 0.8 * Double(most)
      ? .needed("\(text), which is at least 80 %.")
      : .unclear("\(text).", tell: "Look up the number at peak load in your monitoring.")
  }
}
