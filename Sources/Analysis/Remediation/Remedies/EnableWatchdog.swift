import Model

enum EnableWatchdog: SingleRemedy {
  static let kind = RemedyKind(.enableWatchdog, .changesSurroundings, isForPatroni: true)
  static let meanings: Glossary = """
    enable_watchdog: Use a watchdog
      What it does: Patroni opens /dev/watchdog on the leader. If Patroni hangs, the watchdog resets the machine before
      the leader lock expires.
      Why it helps: Nothing else stops a primary whose Patroni is dead or hangs.
      When to do it: Two members were or may have been primary, Patroni was killed on a running primary, or the watchdog
      is configured but not active.
      Before and after: softdog is enough on virtual machines. A container needs access to the device, and the watchdog
      resets the whole host. In mode required, a member without a watchdog cannot lead.
      In failscope check: Needed if Patroni reports a failed watchdog. Otherwise undecided.
      See dual_primary, watchdog_unavailable, patroni_killed
    """

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.dualPrimary, .patroniKilled, .watchdogUnavailable)
    guard !answered.isEmpty else { return nil }
    let unfit = advice.has(.noPromotableMember) && !advice.isOver ? advice.context.withoutWatchdog : []
    // The last leader has all writes.
    let blocked = unfit.first { $0 == advice.context.leader } ?? unfit.first
    let member = blocked ?? advice.finding(.watchdogUnavailable)?.member ?? advice.incident.oldPrimary
    let script = "ls -l /dev/watchdog || echo no device"
    let check = member.map { [advice.context.member($0).runtime.runningScript(script).reading] } ?? []
    if let blocked {
      return Step(
        code: code,
        urgency: .now,
        member: blocked,
        summary:
          "Let Patroni on \(blocked) use its watchdog: without it, \(blocked) is not promoted, not even by hand.",
        commands: check,
        sequels: [
          Step.Sequel("on its host", [Command("sudo modprobe softdog"), Command("sudo chown postgres /dev/watchdog")])
        ],
        risk: blocked == advice.context.leader
          ? nil : "Patroni may then promote \(blocked) at once, and writes that it has not received are lost.",
        verify: ["\(advice.commands.list) shows a leader"],
        answers: answered
      )
    }
    return Step(
      code: code,
      urgency: .later,
      summary: "Enable a watchdog for Patroni: it resets a node on which Patroni hangs or died, before another member "
        + "becomes primary.",
      commands: check,
      sequels: [
        Step.Sequel("patroni.yml", settings: ["watchdog: {mode: automatic, device: /dev/watchdog, safety_margin: 5}"])
      ],
      risk: "The watchdog resets the whole node with everything that runs on it. With mode required, a member without "
        + "a working watchdog is never promoted.",
      preconditions: ["check that the device exists (softdog is enough) and that Patroni's user may write to it"],
      verify: ["Patroni's log says that its watchdog is activated when the member becomes leader"],
      answers: answered
    )
  }

  /// Patroni reports only a watchdog that failed.
  static func check(_ question: Question) -> RemedyAnswer {
    let failed = question.cluster.members.filter { $0.agent?.isWatchdogFailed == true }.map(\.name)
    guard failed.isEmpty else { return .needed("The watchdog does not work on \(listText(failed)).") }
    return .unclear(
      "Patroni does not show whether it uses a watchdog.",
      tell: "Read the section watchdog in each member's Patroni configuration."
    )
  }
}
