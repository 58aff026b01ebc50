import Model

enum TunePooler: SingleRemedy {
  static let kind = RemedyKind(.tunePooler, .changesSurroundings)
  static let meanings: Glossary = """
    tune_pooler: Tune the pooler's timeouts
      What it does: Lowers server_connect_timeout and server_login_retry, and sets tcp_user_timeout or keepalives, in
      PgBouncer.
      Why it helps: With the defaults, clients may wait 15 s for a dead connection attempt and another 15 s after a
      failed login.
      When to do it: The pooler was the last component to reach the new primary.
      Before and after: 2 to 5 s are safe on a local network. RELOAD is enough. RECONNECT replaces old server
      connections at once.
      See pooler_stuck
    """

  private static let settings = [
    "server_login_retry = 1", "server_connect_timeout = 3", "query_wait_timeout = 30", "dns_max_ttl = 5",
    "dns_nxdomain_ttl = 2", "tcp_keepidle = 5", "tcp_keepintvl = 2", "tcp_keepcnt = 3", "tcp_user_timeout = 10000",
  ]

  static func remedy(in advice: Advice) -> Step? {
    guard advice.has(.poolerStuck) else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Shorten the pooler's timeouts: by default, a connection attempt can hang for 15 s, and the pooler "
        + "waits another 15 s after a failed login.",
      sequels: [
        Step.Sequel("pgbouncer.ini, section [pgbouncer]", settings: settings),
        Step.Sequel("then", [advice.context.pooler.reloading("pgbouncer")]),
      ],
      risk: "The pooler tries to log in more often while the server is down. query_wait_timeout disconnects clients "
        + "that wait longer." + advice.context.pooler.reloadRisk,
      verify: ["in a planned switchover, the pooler's new connection follows the proxy's UP within two seconds"],
      answers: [.poolerStuck]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the pooler", tell: "Read its pgbouncer.ini, or run SHOW CONFIG on its console.")
  }
}
