import Model

enum FixDCSLatency: SingleRemedy {
  static let kind = RemedyKind(.fixDCSLatency, .findsOut, isForPatroni: true)
  static let meanings: Glossary = """
    fix_dcs_latency: Make the DCS faster
      What it does: Gives etcd a fast disk of its own, enough CPU, and a network with low latency.
      Why it helps: Patroni needs an answer within retry_timeout, and etcd needs one fsync for each write.
      When to do it: The log shows slow requests or fsyncs of the DCS, and none of its members is lost.
      Before and after: Longer timeouts only hide the problem, and Patroni then notices failures later. Check
      etcd_disk_wal_fsync_duration_seconds: 99 % should be below 10 ms.
      See dcs_slow
    """

  static func remedy(in advice: Advice) -> Step? {
    guard advice.has(.dcsSlow), advice.context.store.lostMembers.isEmpty, !advice.context.store.isOut else {
      return nil
    }
    let isEtcd = advice.context.store.name == "etcd"
    let metrics =
      "curl -sS \(advice.context.store.scheme)://DCS_HOST:2379/metrics"
      + " | grep -E 'etcd_disk_(wal_fsync|backend_commit)_duration_seconds_(sum|count)|peer_round_trip'"
    return Step(
      code: code,
      urgency: .soon,
      summary:
        "Give the DCS its own fast disk and a network with low latency: Patroni treats a slow answer like a failure.",
      commands: (isEtcd ? [Command(metrics, .reads)] : []) + advice.commands.storeHealth,
      preconditions: ["if you raise retry_timeout for now, keep loop_wait + 2 × retry_timeout ≤ ttl"],
      verify: ["99 % of its disk writes take less than 10 ms", "no further warnings about slow requests"],
      answers: [.dcsSlow]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer { question.storeNotQueried }
}
