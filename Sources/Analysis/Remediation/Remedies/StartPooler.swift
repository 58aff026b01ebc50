import Diagnosis
import Model

enum StartPooler: RemedyDefinition {
  static let kind = RemedyKind(.startPooler, .changesSurroundings)
  static let meanings: Glossary = """
    start_pooler: Start the pooler
      What it does: Starts PgBouncer again, resumes it, or lets it open new connections to the server.
      Why it helps: Clients that connect through the pooler cannot work without it, however well the database does.
      When to do it: The pooler has ended, is paused, or does not lead to the primary.
      Before and after: Read its last lines first: if an error ended it, correct that. Check: SHOW POOLS on its console.
      See pooler_outage, pooler_restart
    """

  static func remedies(in advice: Advice) -> [Step] {
    let asked = advice.askedEntrances(.pooler)
    guard !asked.isEmpty else { return [presumed(in: advice)].compactMap(\.self) }
    return asked.filter { $0.trouble != nil }.map { step($0.revivalWords(for: $0.title), $0.reviving, in: advice) }
      + advice.brokenRoutes.filter { !$0.program.isProxy }.compactMap { repair(of: $0, in: advice) }
  }

  /// By the log alone.
  private static func presumed(in advice: Advice) -> Step? {
    let (pooler, start) = (advice.context.pooler, advice.context.pooler.starting("pgbouncer"))
    if !advice.context.poolerPauses.isEmpty { return resuming(nil, in: advice) }
    if advice.context.isPoolerDown {
      return step("Start the pooler again, unless somebody stopped it on purpose.", [start], in: advice)
    }
    let mayBeStopped = !advice.context.isPoolerHeard && pooler.isDocker && pooler.container?.state != "running"
    let isWithStack = advice.context.isStackStopped && pooler.isDocker && pooler.container?.state != "running"
    guard advice.mayEntranceBeStopped && mayBeStopped || isWithStack else { return nil }
    var step = step("Start the pooler if it is stopped.\(isWithStack ? "" : Runtime.ifPaused)", [start], in: advice)
    step.purpose = .attempt
    return step
  }

  private static func repair(of route: BrokenRoute, in advice: Advice) -> Step? {
    switch (route.need, route.entrance.way) {
    case (.alias, _), (.network, _): return nil
    case (.release, _): return resuming(route.entrance, in: advice)
    case (.correction(let instruction), _):
      var step = restart("\(instruction). Then restart the pooler.", route.program, in: advice)
      step.conditions = [.corrected]
      return step
    case (.refresh, .member) where route.entrance.console != nil:
      let summary = "Let the pooler open new server connections. If that does not help, correct its configuration."
      return step(summary, [advice.commands.console("RECONNECT", of: route.entrance)], in: advice)
    case (.refresh, _):
      return restart("Restart the pooler. If that does not help, correct its configuration.", route.program, in: advice)
    }
  }

  /// `entrance` is nil unless `check` has found the pooler, and so knows whether its console can be used.
  private static func resuming(_ entrance: AskedEntrance?, in advice: Advice) -> Step {
    let pauses = advice.context.poolerPauses
    let orders = pauses.isEmpty ? ["RESUME"] : Array(pauses.flatMap(undoing).distinct.prefix(mostOrders))
    let reason = "somebody has paused it"
    let isListIncomplete = orders.count == mostOrders || pauses.contains { $0.target == .everyDatabase }
    let listing = isListIncomplete ? [advice.commands.console("SHOW DATABASES", of: entrance).reading.essential] : []
    let rest = isListIncomplete ? " Resume each database that SHOW DATABASES shows as paused, by its name." : ""
    var step = step(
      "Resume the pooler: \(reason).\(rest)",
      listing + orders.map { advice.commands.console($0, of: entrance) },
      in: advice
    )
    if let entrance, entrance.console == nil {
      // The signal undoes only a pause of the whole pooler.
      if pauses.allSatisfy({ $0.target == .pooler }), case .running(let id?) = entrance.program.process {
        step.summary = "Send the pooler the signal for RESUME: \(reason)."
        step.commands = [Runtime(entrance.program).signalling("USR2", [id])]
      } else {
        let run = listText(orders)
        let summary = "Run \(run) on the pooler's console: \(reason).\(rest) If you have no login there, restart it."
        step = restart(summary, entrance.program, in: advice)
      }
    }
    step.conditions = [.proviso("if that maintenance is over")]
    return step
  }

  private static func restart(_ summary: String, _ pooler: AskedProgram, in advice: Advice) -> Step {
    var step = step(summary, [Runtime(pooler).restarting(pooler.name)], in: advice)
    step.risk = "The restart ends all sessions through it."
    return step
  }

  private static func step(_ summary: String, _ commands: [Command], in advice: Advice) -> Step {
    Step(
      code: code,
      urgency: .now,
      summary: summary,
      commands: commands,
      verify: ["clients can connect through the pooler"],
      answers: advice.context.isAsked ? [.atRisk] : []
    )
  }

  private static let mostOrders = 8

  /// The commands for the console that undo a pause; a placeholder stands for a database that the log does not name.
  private static func undoing(_ pause: PoolerPause) -> [String] {
    func quoted(_ database: String) -> String {
      "\"\(ShellWord.word(database, or: "") == database ? database : "DATABASE")\""
    }
    return switch pause.target {
    case .pooler: ["RESUME"]
    case .paused(let database): ["RESUME \(quoted(database))"]
    case .disabled(let database): ["ENABLE \(quoted(database))"]
    case .everyDatabase where pause.databases.isEmpty: ["RESUME \"DATABASE\""]
    case .everyDatabase: pause.databases.sorted().map { "RESUME \(quoted($0))" }
    }
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the pooler", tell: "Connect to the database through it.")
  }
}
