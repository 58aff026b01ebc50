import Model

enum CheckWritableBeforeRouting: SingleRemedy {
  static let kind = RemedyKind(.checkWritableBeforeRouting, .changesSurroundings, isForPatroni: true)
  static let meanings: Glossary = """
    check_writable_before_routing: Send writes only to a writable server
      What it does: Makes sure that a server accepts writes before clients reach it: with
      target_session_attrs=read-write in clients that know all hosts, or with a proxy check that queries
      pg_is_in_recovery().
      Why it helps: Patroni's /primary shows who holds the leader lock. That is true a moment before PostgreSQL accepts
      writes.
      When to do it: The new primary refused writes because it was still read-only.
      Before and after: /read-write is another name for /primary and changes nothing. In HAProxy, an external check or
      an agent check can query PostgreSQL. Keep the check of /primary as well.
      See read_only_writes, retry_in_application
    """

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.readOnlyWrites) else { return nil }
    let isOldPrimary = finding.member != nil && finding.member == advice.incident.oldPrimary
    let shutdown = Step.Sequel(
      "haproxy.cfg, in the backend",
      settings: ["default-server on-marked-down shutdown-sessions"]
    )
    return Step(
      code: code,
      urgency: .later,
      summary: isOldPrimary
        ? "End sessions to a demoted primary, and let clients connect only to a server that accepts writes."
        : "Let clients search for the server that accepts writes: Patroni answers /primary with 200 as soon as it "
          + "has the leader lock, shortly before PostgreSQL leaves recovery.",
      sequels: (isOldPrimary ? [shutdown] : []) + [connection(in: advice)],
      risk: isOldPrimary
        ? "Sessions end in the middle of their work when the proxy marks a server DOWN."
        : "Keep the proxy's check of /primary: a check that only tests whether a server is in recovery also accepts a "
          + "former primary without the leader lock.",
      verify: ["in a planned switchover, no client gets the error cannot execute … in a read-only transaction"],
      answers: [.readOnlyWrites]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the proxy", tell: "Read its haproxy.cfg and the clients' connection strings.")
  }

  /// Clients without a pooler can search for the writable server themselves.
  private static func connection(in advice: Advice) -> Step.Sequel {
    let names = advice.context.members.map(\.name).filter(isHostName)
    let hosts = names.isEmpty ? "HOST1:5432,HOST2:5432" : names.map { "\($0):5432" }.joined(separator: ",")
    let address = "postgresql://\(hosts)/DATABASE?target_session_attrs=read-write&connect_timeout=3"
    return Step.Sequel(
      "clients without a pooler find the writable server themselves",
      [Command("psql \(ShellWord.quoted(address))", .reads)]
    )
  }

  private static func isHostName(_ name: String) -> Bool {
    guard !name.isEmpty, name.utf8.count <= 253, !name.hasPrefix("-") else { return false }
    return name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "." || $0 == "-") }
  }
}
