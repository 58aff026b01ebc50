import Diagnosis
import Model

enum InvestigateStall: RemedyDefinition {
  static let kind = RemedyKind(.investigateStall, .findsOut)
  static let meanings: Glossary = """
    investigate_stall: Find out what PostgreSQL waits for
      What it does: Examines process states, wait events, I/O latency and locks while the server hangs.
      Why it helps: A restart removes the evidence. The cause is usually storage, memory or the hypervisor.
      When to do it: PostgreSQL runs but does not answer, or a leader lost its lock because Patroni or its host stood
      still.
      Before and after: Collect the evidence first (ps with wchan, pg_stat_activity, iostat), then restart or fail over.
      In failscope check: Done if the server answers a query, needed if it does not answer in time. Undecided if it was
      not queried.
      See postgres_stalled
    """

  static func remedies(in advice: Advice) -> [Step] {
    let replays = advice.faults.compactMap { slowReplay($0, in: advice) }
    let explained = replays.map(\.member) + advice.haltedMembers.map(\.asked.name)
    return replays + [stall(in: advice)].compactMap(\.self).filter { !explained.contains($0.member) }
  }

  private static func slowReplay(_ fault: Fault, in advice: Advice) -> Step? {
    guard case .replay(let replay) = fault.kind, replay != .paused, let name = fault.member else { return nil }
    let query =
      "SELECT pid, backend_type, wait_event, now() - xact_start AS age FROM pg_stat_activity ORDER BY xact_start"
    return Step(
      code: code,
      urgency: .now,
      member: name,
      summary: "See what the startup process on \(name) waits for. If a long query holds it up, end that.",
      commands: [advice.commands.query(query, on: advice.context.member(name))],
      answers: [.atRisk]
    )
  }

  private static func stall(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.postgresStalled) else {
      return advice.incident.frozen.map { host(of: advice.context.member($0)) }
    }
    let member = finding.member.map { advice.context.member($0) }
    let sessions =
      "SELECT pid, state, wait_event_type, wait_event, now() - query_start AS since, left(query, 60) AS query FROM "
      + "pg_stat_activity ORDER BY query_start LIMIT 40"
    return Step(
      code: code,
      urgency: advice.isOver || advice.has(.diskFull, .connectionsExhausted) ? .soon : .now,
      member: finding.member,
      summary: "Find out what PostgreSQL on \(finding.member ?? "the server") is waiting for: disk, locks, swap or a "
        + "frozen process.",
      commands: member.map { member in
        [
          member.runtime.readingOnHost("ps -eo pid,stat,wchan:32,etime,args --sort=stat | grep postgres"),
          member.runtime.readingOnHost("vmstat 1 5"), advice.commands.query(sessions, on: member),
        ]
      } ?? [],
      sideEffect: "Killing a single server process with SIGKILL ends all sessions.",
      verify: ["a query answers at once, and Patroni's loop takes less than a second"],
      answers: [.postgresStalled]
    )
  }

  private static let kernelLog = "sudo dmesg -T | grep -iE 'blocked for more|lockup|stall|out of memory|I/O error'"

  private static func host(of member: MemberOutlook) -> Step {
    Step(
      code: code,
      urgency: .soon,
      member: member.name,
      summary:
        "Find out why Patroni on \(member.name) stood still: swapping, a CPU limit, a hanging disk, or a virtual "
        + "machine that was paused for a snapshot or a move.",
      commands: ["vmstat 1 5", kernelLog].map(member.runtime.readingOnHost),
      verify: ["the cause is known, and Patroni no longer logs `Loop time exceeded`"]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    if question.remedy.commands.contains(where: { $0.hasPrefix(kernelLog) }) {
      return question.outOfReach("Patroni does not know why it stood still.", tell: "Read the kernel log of that time.")
    }
    guard question.target != nil else { return question.withoutTarget }
    if let problem = question.member.serverProblem, problem.failure == .silent {
      return .needed("PostgreSQL on \(question.name) does not answer in time: \(problem.words).")
    }
    guard let server = question.member.server, let seconds = server.answeredIn else {
      return .unclear("PostgreSQL on \(question.name) was not queried.", tell: "Query it: --dsn.")
    }
    let milliseconds = Int((seconds * 1000).rounded(.up))
    return .done(
      "PostgreSQL on \(question.name) answers in \(milliseconds) ms. Only the logs of that time can show why it hung."
    )
  }
}
