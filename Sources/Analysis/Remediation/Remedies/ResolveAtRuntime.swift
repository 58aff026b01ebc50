import Model

enum ResolveAtRuntime: SingleRemedy {
  static let kind = RemedyKind(.resolveAtRuntime, .changesSurroundings)
  static let meanings: Glossary = """
    resolve_at_runtime: Let the proxy follow changed addresses
      What it does: Adds a `resolvers` section to HAProxy, and `resolvers NAME init-addr last,libc,none` to its server
      lines.
      Why it helps: Otherwise HAProxy does not find a member that comes back with a new address until it is restarted.
      When to do it: The proxy knows members by host name, and their addresses can change: containers, pods, virtual
      machines.
      Before and after: The proxy must be able to reach the name server. HAProxy does not use a server while its name
      does not resolve.
      See proxy_missed_primary, restart_proxy
    """

  static func remedy(in advice: Advice) -> Step? {
    guard advice.has(.proxyMissedPrimary) else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Let the proxy resolve names while it runs, so that it finds a member that comes back with another "
        + "address.",
      sequels: [
        Step.Sequel("haproxy.cfg", settings: ["resolvers members", "    parse-resolv-conf", "    hold valid 1s"]),
        Step.Sequel(
          "haproxy.cfg, in the backends",
          settings: ["default-server resolvers members init-addr last,libc,none"]
        ),
        advice.commands.reloadProxy,
      ],
      verify: ["after a restart of a member with another address, the proxy's log says that its IP changed"],
      answers: [.proxyMissedPrimary]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the proxy", tell: "Read its haproxy.cfg.")
  }
}
