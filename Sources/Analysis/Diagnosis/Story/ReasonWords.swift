/// The reasons that events give, in words.
enum ReasonWords {
  /// A reason's code as a reader says it; a code without words of its own is only made readable.
  static func words(_ code: String) -> String {
    table[code] ?? String(decoding: code.utf8.map { $0 == UInt8(ascii: "_") ? UInt8(ascii: " ") : $0 }, as: UTF8.self)
  }

  private static let table = [
    "admin": "administrator command",
    "authentication": "login refused",
    "closed": "connection closed",
    "connect_failed": "could not connect",
    "connect_timeout": "connection attempt timed out",
    "crash": "PostgreSQL crashed",
    "crashed": "connection lost",
    "dcs": "it cannot reach the DCS",
    "dns": "host name does not resolve",
    "forked_before": "the new timeline forked off before this member's position",
    "hba": "no entry in pg_hba.conf",
    "lag": "it is too far behind",
    "lock_lost": "it lost the leader lock",
    "lost_race": "another member was faster",
    "min_recovery": "the new timeline does not contain its recovery point",
    "no_leader": "no leader",
    "no_lock": "it does not hold the leader lock",
    "no_position": "its WAL position is not known",
    "no_route": "no route to host",
    "not_accepting": "not accepting connections",
    "not_allowed": "it is tagged not to lead",
    "not_child": "its timeline is not an ancestor of the new one",
    "not_healthiest": "Patroni's rules exclude it",
    "operator": "on request",
    // An empty text leaves the reason out.
    "other": "",
    "password": "wrong password",
    "paused": "automatic failover is paused",
    "peer_ahead": "another member has more WAL",
    "primary_alive": "another member still runs as primary",
    "quorum": "no quorum",
    "read_only": "the server is read-only",
    "recovery": "the server is in recovery",
    "refused": "connection refused",
    "renew_failed": "it could not renew the leader lock",
    "server_login": "the last login to the server failed",
    "shutdown": "it is shutting down",
    "shutting_down": "the server is shutting down",
    "starting_up": "the server is starting up",
    "startup_timeout": "PostgreSQL did not start in time",
    "sync": "it is not a synchronous standby",
    "tag": "its tags do not allow it",
    "timeline": "it is on another timeline",
    "timeout": "timed out",
    "too_many": "too many connections",
    "wait_timeout": "no server connection became free in time",
    "waiting": "it is waiting",
    "watchdog": "its watchdog does not work",
  ]
}
