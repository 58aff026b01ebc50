import Model

enum RestartProxy: SingleRemedy {
  static let kind = RemedyKind(.restartProxy, .changesSurroundings)
  static let meanings: Glossary = """
    restart_proxy: Restart the proxy
      What it does: Starts HAProxy again. It then looks up the addresses of the members anew.
      Why it helps: HAProxy looks up names only when it starts. A member that was recreated may have a new address.
      If its log never names the member, its configuration may lack it: add a server line first.
      When to do it: The proxy ended and was not started again, or a primary accepts writes, but the proxy still has no
      server for them.
      Before and after: This ends all sessions through the proxy, also those that only read. If it still finds no
      server, its checks do not reach Patroni's REST API: check the network.
      See proxy_missed_primary, resolve_at_runtime
    """

  static func remedy(in advice: Advice) -> Remedy? {
    if let stopped = advice.context.stoppedProxy {
      return Remedy(
        code: code,
        urgency: .now,
        summary: "Start the proxy again: it ended, and without it clients reach no server.",
        commands: [stopped.starting("haproxy")],
        verify: ["clients can connect through the proxy"],
        answers: advice.found(.proxyMissedPrimary, .noServerAvailable)
      )
    }
    guard !advice.isOver, let finding = advice.finding(.proxyMissedPrimary) else { return nil }
    let leader = finding.member ?? advice.leaderName
    let proxy = advice.context.proxy
    let isNamed = advice.context.proxiedMembers.contains(leader)
    return Remedy(
      code: code,
      urgency: .now,
      summary: isNamed
        ? "Restart the proxy: it resolves names only when it starts, and the address of \(leader) may have changed."
        : "Make sure that the proxy's configuration has a server line for \(leader), which its log never names. Then "
          + "restart the proxy.",
      commands: (isNamed ? [] : [proxy.runningHere("grep -w server HAPROXY_CFG")]) + [proxy.restarting("haproxy")],
      risk: "Ends all sessions through the proxy, also those that only read.",
      verify: [
        "the proxy's log says that \(leader) is UP",
        "if it does not, the proxy cannot reach port 8008 of \(leader): check the network between them",
      ],
      answers: [.proxyMissedPrimary]
    )
  }

  static func check(_ question: Question) -> Decision {
    question.notQueried("the proxy", tell: "Look at the servers in its statistics.")
  }
}
