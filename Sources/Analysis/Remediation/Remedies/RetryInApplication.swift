import Model

enum RetryInApplication: SingleRemedy {
  static let kind = RemedyKind(.retryInApplication, .changesSurroundings)
  static let meanings: Glossary = """
    retry_in_application: Let the application retry
      What it does: After a lost connection, or SQLSTATE 25006, 57P01 to 57P03 or class 08, the application reconnects
      and repeats the transaction.
      Why it helps: Every failover and switchover causes a moment of errors. With a retry, clients see a delay instead.
      When to do it: Clients saw errors during a failover or switchover.
      Before and after: Repeat only what may safely run twice: a commit whose answer was lost may have succeeded. Wait a
      little longer after each attempt.
      See read_only_writes, client_recovery
    """

  static func remedy(in advice: Advice) -> Step? {
    guard advice.has(.readOnlyWrites) else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Let the application close the connection and retry the transaction after SQLSTATE 25006 (read-only), "
        + "57P01 to 57P03 and 08xxx, with pauses that grow from 0.2 s to 5 s.",
      risk: "A commit without an answer may have succeeded: retry only what may run twice, or check first.",
      verify: ["a planned switchover under load causes no errors that users see"],
      answers: [.readOnlyWrites]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach("failscope does not test the application.", tell: "Try a planned switchover under load.")
  }
}
