import Model

enum EnableSynchronousMode: SingleRemedy {
  static let kind = RemedyKind(.enableSynchronousMode, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    enable_synchronous_mode: Replicate synchronously
      What it does: With synchronous_mode, a commit waits until a standby has it, and Patroni promotes only such a
      standby.
      Why it helps: A failover then loses no confirmed write.
      When to do it: Confirmed writes were lost, or may have been, and there was no synchronous standby.
      Before and after: Each commit waits for a round trip to the standby, and writes stall up to ttl when the standby
      fails. With synchronous_mode_strict they stop while there is no standby. Use at least two standbys.
      In failscope check: Done if synchronous_mode is on, needed if it is off. Undecided if Patroni's configuration was
      not read.
      See writes_lost, writes_at_risk
    """

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.writesLost, .writesAtRisk)
    guard !answered.isEmpty, !advice.context.isSynchronous else { return nil }
    return Step(
      code: code,
      urgency: .later,
      summary: "Enable synchronous mode if a failover must never lose confirmed writes.",
      commands: [advice.commands.editConfig("-s synchronous_mode=on")],
      risk: "Every commit waits for a standby. If the standby fails, writes wait until Patroni removes it from the "
        + "list, at worst for ttl; with synchronous_mode_strict, until a standby is back.",
      preconditions: ["make sure that there are two standbys, or accept that commits wait while there is none"],
      verify: ["\(advice.commands.list) shows a Sync Standby"],
      answers: answered
    )
  }

  /// `enable_synchronous_mode`: `on`, `true` or, since Patroni 4.0, `quorum`.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let configuration = question.cluster.configuration else { return question.withoutConfiguration }
    guard let mode = configuration["synchronous_mode"], mode == "quorum" || Question.isOn(mode) else {
      return .needed("synchronous_mode is \(configuration["synchronous_mode"] ?? "not set").")
    }
    let synchronous = question.cluster.synchronousStandbys
    return synchronous.isEmpty
      ? .done(
        "synchronous_mode is \(mode).",
        "But there is no synchronous standby now, so a commit may hang, or exist on the primary alone."
      )
      : .done("synchronous_mode is \(mode). Synchronous: \(listText(synchronous)).")
  }
}

extension ObservedCluster {
  /// The names of the members whose role in the DCS is that of a synchronous standby.
  var synchronousStandbys: [String] {
    members.filter { ["sync_standby", "quorum_standby"].contains($0.role?.value ?? "") }.map(\.name)
  }
}
