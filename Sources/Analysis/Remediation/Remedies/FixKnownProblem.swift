import Diagnosis
import Model

enum FixKnownProblem: RemedyDefinition {
  static let kind = RemedyKind(.fixKnownProblem, .changesSurroundings)
  static let meanings: Glossary = """
    fix_known_problem: Correct a known problem
      What it does: Takes the step that a parser file gives for these lines, or corrects the setting that is named.
      Why it helps: A restart or a new copy does not remove such a cause, and the problem would return.
      When to do it: A line reports a problem that is not over, or the report has the finding misconfiguration.
      Before and after: Read the cited line first. Afterwards, the log should not repeat it.
      In failscope check: Undecided: only the log shows whether the lines have stopped.
      See known_problem, misconfiguration
    """

  /// All other advice comes with the line or the setting that shows the problem.
  static func remedies(in advice: Advice) -> [Step] {
    advice.context.members.filter { resumesReplay(on: $0, in: advice) }.map { resumingReplay(on: $0, in: advice) }
      + advice.faults.compactMap { allowingWrites(after: $0, in: advice) ?? renewingCertificate(after: $0) }
  }

  private static func renewingCertificate(after fault: Fault) -> Step? {
    guard case .expiredCertificate(let program) = fault.kind else { return nil }
    return Step(
      code: code,
      urgency: .now,
      summary: "Renew the expired certificate of \(program.title): Patroni cannot open a new connection to it. "
        + "etcd reads the new file without a restart.",
      verify: ["failscope check finds no expired certificate"],
      answers: [.atRisk]
    )
  }

  private static func allowingWrites(after fault: Fault, in advice: Advice) -> Step? {
    guard case .refusal(.readOnly) = fault.kind, let member = fault.member.map(advice.context.member) else {
      return nil
    }
    return allowingWrites(on: member, in: advice)
  }

  private static func allowingWrites(on member: MemberOutlook, in advice: Advice) -> Step {
    let reset = ["ALTER SYSTEM RESET default_transaction_read_only", "SELECT pg_reload_conf()"]
    let search = InspectCluster.answer(to: .readOnly, in: advice).map { [$0.command] } ?? []
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary:
        "Reset default_transaction_read_only on \(member.name), unless it is set on purpose. If writes still fail, "
        + "remove it from Patroni's configuration.",
      commands: search + reset.map { advice.commands.execute($0, on: member) },
      conditions: [.statedDecision("if nobody has set it on purpose")],
      verify: ["a write succeeds"],
      answers: [.atRisk]
    )
  }

  /// A replay that waits for a higher setting would end the server if it were resumed.
  static func resumesReplay(on member: MemberOutlook, in advice: Advice) -> Bool {
    advice.faults.contains { fault in
      guard case .replay(.paused) = fault.kind else { return false }
      return fault.member == member.name && member.startFailure == .none
    }
  }

  static func step(_ ruleAdvice: String, urgency: Urgency, member: String?, answers: [FindingCode]) -> Step {
    Step(code: code, urgency: urgency, member: member, summary: ruleAdvice, answers: answers, ruleAdvice: ruleAdvice)
  }

  /// For a lasting trouble that no other remedy ends.
  static func step(for span: RiskSpan, _ ruleAdvice: String?, in advice: Advice) -> Step {
    let member = advice.context.member(span.member ?? "")
    let summary = ruleAdvice ?? "Check that \(span.risk.subject) runs, and that the network lets it through."
    var step = step(summary, urgency: .now, member: span.member, answers: [.atRisk])
    switch span.risk.code {
    case .replay where span.trouble?.answer.rank != .cause: return resumingReplay(on: member, in: advice)
    case _ where span.refusesWrites: return allowingWrites(on: member, in: advice)
    case .configuration where span.trouble?.component.role == .server:
      let errors =
        "SELECT $$pg_hba.conf$$, line_number, error FROM pg_hba_file_rules WHERE error IS NOT NULL UNION ALL "
        + "SELECT sourcefile, sourceline, error FROM pg_file_settings WHERE error IS NOT NULL"
      let reload = advice.commands.execute("SELECT pg_reload_conf()", on: member)
      (step.commands, step.conditions) = ([advice.commands.query(errors, on: member), reload], [.corrected])
    case .damage, .storage, .slot:
      let note = note("\(span.risk.code.rawValue) repaired", on: member, in: advice)
      step.sequels = [Step.Sequel("after the repair, which PostgreSQL may not log", [note])]
    default: break
    }
    return step
  }

  private static func resumingReplay(on member: MemberOutlook, in advice: Advice) -> Step {
    let name = Unnamed.name(member.name)
    return Step(
      code: code,
      urgency: .now,
      member: name,
      summary: "Resume replay on \(name ?? "the server"), and note that in its log, as PostgreSQL does not.",
      commands: [
        advice.commands.execute("SELECT pg_wal_replay_resume()", on: member),
        note("replay resumed", on: member, in: advice),
      ],
      conditions: [.proviso("if nobody has paused it to save data from before a mistake")],
      answers: [.atRisk]
    )
  }

  private static func note(_ words: String, on member: MemberOutlook, in advice: Advice) -> Command {
    advice.commands.execute("DO $$BEGIN RAISE LOG USING MESSAGE = $m$failscope: \(words)$m$; END$$", on: member)
  }

  static func check(_ question: Question) -> RemedyAnswer {
    .unclear("Only the log shows whether the problem is still there.", tell: "Run failscope on the newest lines.")
  }
}
