import Diagnosis
import Model

enum DisableStrictMode: SingleRemedy {
  static let kind = RemedyKind(.disableStrictMode, .changesCluster, harm: .lowersSafety, isForPatroni: true)
  static let meanings: Glossary = """
    disable_strict_mode: Let writes go on without a standby
      What it does: Without synchronous_mode_strict, Patroni lets the primary confirm writes while no standby has them.
      Why it helps: Commits that wait are confirmed at once.
      When to do it: Commits still wait at the end of the log, and no standby will be back soon.
      Before and after: Until a standby replicates again, the writes are on the primary alone. Turn the setting on again
      afterwards.
      In failscope check: Done if strict mode is off, or if there is a synchronous standby again. Undecided if Patroni's
      configuration was not read.
      See commits_waiting, enable_synchronous_mode
    """

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.commitsWaiting), finding.severity == .critical else { return nil }
    if let present = advice.context.present, present.primary?.refusal != .commitsWait { return nil }
    return Step(
      code: code,
      urgency: .now,
      summary: "If no standby can be brought back soon, let writes go on without one.",
      commands: [advice.commands.editConfig("-s synchronous_mode_strict=off")],
      risk: "Until a standby replicates again, new writes are on the primary alone: if it fails, they are lost.",
      preconditions: ["try to start a standby first: then commits go on, and each write is on two servers"],
      verify: ["a write is confirmed"],
      answers: [.commitsWaiting]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    guard let configuration = question.cluster.configuration else { return question.withoutConfiguration }
    let value = configuration["synchronous_mode_strict"]
    guard Question.isOn(value) else { return .done("synchronous_mode_strict is \(value ?? "not set").") }
    let synchronous = question.cluster.synchronousStandbys
    // The DCS goes on listing a standby that strict mode has kept.
    return synchronous.isEmpty || question.cluster.members.contains(where: question.cluster.doCommitsWait)
      ? .needed("synchronous_mode_strict is on, and there is no synchronous standby.")
      : .done("Commits need not wait: \(listText(synchronous)) replicates synchronously.")
  }
}

extension ObservedCluster {
  /// Without the server's own answer, Patroni's settings and its copy of `pg_stat_replication` decide.
  func doCommitsWait(on member: ObservedMember) -> Bool {
    if let server = member.server { return server.doCommitsWait }
    guard let agent = member.agent, let settings = configuration, isPaused != true else { return false }
    let isPrimary: Bool = ["primary", "master"].contains(agent.role) && agent.state == "running"
    let isSynchronous: Bool = settings["synchronous_mode"] == "quorum" || Question.isOn(settings["synchronous_mode"])
    let isWaived: Bool = ["off", "false", "local"].contains(settings["postgresql.parameters.synchronous_commit"])
    return isPrimary && isSynchronous && Question.isOn(settings["synchronous_mode_strict"]) && !isWaived
      && !agent.standbys.contains(where: \.isSynchronous)
  }
}
