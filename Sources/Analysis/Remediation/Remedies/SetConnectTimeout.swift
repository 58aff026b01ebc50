import Model

/// Neither `connect_timeout` nor keepalives help here: what cannot be interrupted is the lookup of the host name.
///
/// Patroni writes `primary_conninfo` from a fixed list of keywords without `connect_timeout` (`format_dsn` in
/// `patroni/postgresql/config.py`), and the WAL receiver connects through libpq's asynchronous interface, which ignores
/// it.
enum SetConnectTimeout: SingleRemedy {
  static let kind = RemedyKind(.setConnectTimeout, .changesSurroundings, isForPatroni: true)
  static let meanings: Glossary = """
    set_connect_timeout: Limit how long the WAL receiver tries to connect
      What it does: Lets the members reach each other by IP address instead of by name, or lets name lookups fail within
      two seconds.
      Why it helps: A promotion waits until the WAL receiver has stopped, and its lookup of the failed primary's name
      cannot be interrupted.
      When to do it: Several seconds passed between the promote request and `redo done`, and PostgreSQL logged nothing.
      Before and after: A wrong connect_address cuts the member off. A connect_timeout does not help: Patroni does not
      pass it on to primary_conninfo, and it would not limit a lookup. Check: a lookup of a stopped member's name fails
      within two seconds.
      In failscope check: Done if Patroni knows all members by IP address. Otherwise undecided.
      See promotion_stalled, fix_dns
    """

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.promotionStalled) else { return nil }
    let slow = finding.member.map { advice.context.member($0) }
    let name = advice.commands.name(advice.incident.oldPrimary, or: "OLD_PRIMARY")
    let lookUp = slow.map { [$0.runtime.runningScript("date; getent hosts \(name); date").reading] } ?? []
    return Step(
      code: code,
      urgency: .later,
      summary: "Limit how long a standby waits for the lost primary: use IP addresses instead of names, or let name "
        + "lookups fail within two seconds.",
      commands: lookUp,
      sequels: [
        Step.Sequel(
          "patroni.yml of each member, in the section postgresql",
          settings: ["connect_address: IP_ADDRESS:5432"]
        ),
        Step.Sequel("/etc/resolv.conf of each member", settings: ["options timeout:1 attempts:2"]),
      ],
      risk: "Other members and clients of Patroni's API connect to connect_address: a wrong one cuts the member off. "
        + "A connect_timeout in Patroni's settings does not help, as it is not passed on to primary_conninfo.",
      preconditions: ["check that the members' addresses do not change"],
      verify: [
        "a lookup of a stopped member's name fails within two seconds",
        "in a test, redo done follows received promote request within a second",
      ],
      answers: advice.found(.promotionStalled)
    )
  }

  /// No DNS lookup can hang if members are known by IP address.
  static func check(_ question: Question) -> RemedyAnswer {
    let hosts = question.cluster.members.compactMap { $0.role == nil ? nil : $0.place?.host }
    guard !hosts.isEmpty else {
      return question.unclear(
        "No source shows the members' addresses in \(question.cluster.store).",
        tell: "Query Patroni: --patroni."
      )
    }
    let names = hosts.filter { !isAddress($0) }
    guard names.isEmpty else {
      return .unclear(
        "Patroni knows members by name (\(listText(names))), so a slow DNS lookup can delay a promotion.",
        tell: "Check timeout and attempts in /etc/resolv.conf on each member."
      )
    }
    return .done("Patroni knows all members by IP address: \(listText(hosts)).")
  }

  /// Whether a host is an IP address and not a name.
  private static func isAddress(_ host: String) -> Bool {
    if host.contains(":") { return true }
    let parts = host.split(separator: ".", omittingEmptySubsequences: false)
    return parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
  }
}
