import Model

enum TuneHealthCheck: SingleRemedy {
  static let kind = RemedyKind(.tuneHealthCheck, .changesSurroundings, isForPatroni: true)
  static let meanings: Glossary = """
    tune_health_check: Tune the proxy's health check
      What it does: Sets inter, fastinter, downinter, fall, rise, timeout check and on-marked-down shutdown-sessions.
      Why it helps: A host that does not answer is DOWN after up to inter + fall × timeout + (fall − 1) × fastinter. A
      new primary is UP after up to downinter + (rise − 1) × fastinter.
      When to do it: The proxy was slow to notice the failure or the new primary, had no server for long, or kept
      marking a server UP and DOWN.
      Before and after: Good values are inter 2s fastinter 1s downinter 1s fall 2 rise 1 and timeout check 1s. Check the
      file with haproxy -c -f before the reload.
      See slow_proxy_detection, no_server_available, proxy_flapping
    """

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.noServerAvailable, .slowProxyDetection, .proxyFlapping)
    guard !answered.isEmpty else { return nil }
    let isOnlyFlapping = answered == [.proxyFlapping]
    return Step(
      code: code,
      urgency: .later,
      summary: isOnlyFlapping
        ? "Let the proxy mark a server DOWN only after more failed checks, and give each check more time."
        : "Make the proxy check more often and close sessions to servers that are DOWN, so that clients reach a new "
          + "primary sooner.",
      sequels: [
        Step.Sequel("haproxy.cfg, in the backend", settings: isOnlyFlapping ? tolerant : quick),
        advice.commands.reloadProxy,
      ],
      risk: (isOnlyFlapping
        ? "The proxy notices a lost server later."
        : "Patroni's REST API gets more requests, and with fall 2, two lost packets in a row mark a server DOWN.")
        + advice.context.proxy.reloadRisk,
      verify: ["in a planned switchover, the time between DOWN and UP in the proxy's log is two seconds or less"],
      answers: answered
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the proxy", tell: "Read its haproxy.cfg, or try a planned switchover.")
  }

  private static let quick = [
    "option httpchk OPTIONS /primary", "http-check expect status 200",
    "timeout check 1s",
    "default-server inter 1s fastinter 500ms downinter 1s fall 2 rise 1 on-marked-down shutdown-sessions",
  ]

  private static let tolerant = [
    "timeout check 3s",
    "default-server inter 2s fastinter 1s downinter 1s fall 4 rise 2 on-marked-down shutdown-sessions",
  ]
}
