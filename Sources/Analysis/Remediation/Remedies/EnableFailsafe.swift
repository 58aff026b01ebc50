import Model

enum EnableFailsafe: SingleRemedy {
  static let kind = RemedyKind(.enableFailsafe, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    enable_failsafe: Turn on failsafe_mode
      What it does: The leader continues without the DCS as long as every known member confirms it over the REST API.
      Why it helps: A failure of the DCS alone then causes no outage of the database.
      When to do it: A healthy leader demoted itself because it could not reach the DCS, and failsafe mode was off. This
      needs Patroni 3.0 or later.
      Before and after: All members must reach each other on the port of the REST API. It does not help if a member is
      down at the same time as the DCS.
      In failscope check: Done if failsafe_mode is on, needed if it is off. Undecided if Patroni's configuration was not
      read.
      See demoted_without_dcs, failsafe_active, dcs_quorum_lost
    """

  static func remedy(in advice: Advice) -> Step? {
    let isStoreTrouble =
      advice.has(.demotedWithoutDCS) || advice.has(.dcsQuorumLost) && advice.incident.kind == .dcsOutage
    guard isStoreTrouble, !advice.context.hasFailsafe, !advice.has(.failsafeActive) else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Enable failsafe mode: the primary then keeps running without the DCS as long as all members answer it.",
      commands: [advice.commands.editConfig("-s failsafe_mode=true")],
      risk: "If the DCS is down and one member does not answer, the primary still steps down.",
      preconditions: ["check that all members run Patroni 3.0 or later and can reach each other's REST API"],
      verify: ["\(advice.commands.showConfiguration) shows failsafe_mode: true"],
      answers: advice.found(.demotedWithoutDCS, .dcsQuorumLost)
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    guard let configuration = question.cluster.configuration else { return question.withoutConfiguration }
    let value = configuration["failsafe_mode"]
    return Question.isOn(value) ? .done("failsafe_mode is on.") : .needed("failsafe_mode is \(value ?? "not set").")
  }
}
