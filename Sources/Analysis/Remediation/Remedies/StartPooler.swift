import Model

enum StartPooler: SingleRemedy {
  static let kind = RemedyKind(.startPooler, .changesSurroundings)
  static let meanings: Glossary = """
    start_pooler: Start the pooler
      What it does: Starts PgBouncer again.
      Why it helps: Clients that connect through the pooler cannot work without it, however well the database does.
      When to do it: The pooler ended, and no later line shows that it was started.
      Before and after: Read its last lines first: if an error ended it, correct that. Check: SHOW POOLS on its console.
      See pooler_outage, pooler_restart
    """

  static func remedy(in advice: Advice) -> Remedy? {
    let pooler = advice.context.pooler
    if let pause = advice.context.poolerPause {
      return Remedy(
        code: code,
        urgency: .now,
        summary: "Let the pooler go on: somebody paused it, and clients wait until then.",
        commands: [pooler.runningHere("psql -p 6432 -U pgbouncer pgbouncer -c \(undoing(pause))")],
        preconditions: ["ask who paused it, and whether the work is done"],
        verify: ["clients can connect through the pooler"]
      )
    }
    guard advice.context.isPoolerDown else { return nil }
    return Remedy(
      code: code,
      urgency: .now,
      summary: "Start the pooler again, unless somebody stopped it on purpose; its last lines say why it ended.",
      commands: [pooler.starting("pgbouncer")],
      verify: ["clients can connect through the pooler"]
    )
  }

  /// What was ordered for one database, as in `PAUSE 'shop' command issued`, ends only with its name.
  private static func undoing(_ pause: String) -> String {
    let parts = pause.split(separator: "'").map(String.init)
    guard parts.count == 3 else { return "RESUME" }
    let database = ShellWord.word(parts[1], or: "") == parts[1] ? parts[1] : "DATABASE"
    return ShellWord.quoted("\(parts[0].hasSuffix("DISABLE ") ? "ENABLE" : "RESUME") \"\(database)\"")
  }

  static func check(_ question: Question) -> Decision {
    question.notQueried("the pooler", tell: "Connect to the database through it.")
  }
}
