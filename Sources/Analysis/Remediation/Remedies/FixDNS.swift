import Model

enum FixDNS: SingleRemedy {
  static let kind = RemedyKind(.fixDNS, .findsOut)
  static let meanings: Glossary = """
    fix_dns: Repair name resolution
      What it does: Makes host names resolve quickly and reliably, or replaces them by addresses.
      Why it helps: libpq has no timeout of its own for name lookups, so everything that waits for libpq waits too.
      When to do it: Host names did not resolve, and not only that of a stopped container.
      Before and after: Use two resolvers with options timeout:1 attempts:2, and a resolvers section in HAProxy if
      addresses change.
      See dns_failure, promotion_stalled
    """

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.dnsFailure) else { return nil }
    let host = advice.incident.unresolvedHost
    // An address would not have made a stopped member of the DCS answer.
    if advice.has(.dcsMemberLost), let store = advice.context.store.name, host?.contains(store) == true { return nil }
    let name = advice.commands.name(host, or: "HOST_NAME")
    let asking = finding.member.map { advice.context.member($0) }
    let lookUp = "date; getent hosts \(name); date"
    return Step(
      code: code,
      urgency: advice.isOver ? .later : .soon,
      summary: "Make names resolve even while their hosts are down: use fixed addresses or entries in "
        + "/etc/hosts. The name of a stopped container does not resolve.",
      commands: [(asking?.runtime.runningScript(lookUp) ?? Command(lookUp)).reading],
      sequels: [
        Step.Sequel("/etc/hosts of each member, or extra_hosts in compose.yaml", settings: ["IP_ADDRESS \(name)"])
      ],
      risk: "A fixed entry is wrong as soon as the address changes.",
      verify: ["the name of a stopped host resolves, or fails within two seconds"],
      answers: [.dnsFailure]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach("Each host resolves names by itself.", tell: "Resolve the members' names on each host.")
  }
}
