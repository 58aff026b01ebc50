import Model

enum InvestigateCrash: SingleRemedy {
  static let kind = RemedyKind(.investigateCrash, .findsOut)
  static let meanings: Glossary = """
    investigate_crash: Find out why PostgreSQL crashed
      What it does: Examines the signal, the statement, the kernel's log and a core dump of the crash.
      Why it helps: As long as the cause is not known, the crash may happen again.
      When to do it: A signal ended a process, PostgreSQL had stopped without a clean shutdown, or its disk returned
      errors.
      Before and after: Signal 9: check for the OOM killer. Signals 6, 7 and 11: keep the core dump and note the
      versions of all extensions.
      See crash_restart, out_of_memory, unclean_stop
    """

  /// An illegal instruction, a bus error and a segmentation fault, which no lack of memory sends.
  private static let faultSignals = ["4", "7", "11"]
  private static let dumps = "coredumpctl list postgres"

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.crashRestart, .uncleanStop)
    let disk = advice.incident.failingDisk
    // Refused writes have their own advice about the disk.
    guard !answered.isEmpty || disk != nil && advice.incident.refusal == nil else { return nil }
    let name = disk ?? advice.finding(.crashRestart)?.member ?? advice.finding(.uncleanStop)?.member
    let member = name.map { advice.context.member($0) }
    let place = name.map { " on \($0)" } ?? ""
    if disk != nil {
      let kernel = "sudo dmesg -T | grep -iE 'I/O error|xfs|ext4|nfs|nvme|scsi'"
      return Step(
        code: code,
        urgency: .now,
        member: name,
        summary: "Check the disk and its file system\(place): they returned errors, which can stop PostgreSQL.",
        commands: [member?.runtime.readingOnHost(kernel) ?? Command(kernel, .reads)],
        verify: [
          "the kernel logs no more errors, and pg_amcheck --all finds nothing (first on the primary, with --install-missing)"
        ],
        answers: answered
      )
    }
    let container = name.flatMap { advice.incident.exitCodes[$0] == nil ? nil : "the container of \($0)" }
    let isCrash = container == nil && answered.contains(.crashRestart)
    let isBug = isCrash && faultSignals.contains(advice.incident.crashSignal ?? "")
    let summary =
      if isBug {
        "Find the statement that crashed\(place), after `Failed process was running` in PostgreSQL's log, and keep the "
          + "core dump: the usual cause is a bug, often in an extension."
      } else if isCrash {
        "Find out what killed the server process\(place): lack of memory, a manual kill or a bug in an extension."
      } else {
        "Find out what stopped \(container ?? "PostgreSQL" + place): lack of memory, a manual kill or a host problem."
      }
    return Step(
      code: code,
      urgency: .soon,
      member: name,
      summary: (advice.incident.isCrashLoop ? "It is likely to crash again. " : "") + summary,
      commands: isBug
        ? [member?.runtime.readingOnHost(dumps) ?? Command(dumps, .reads)] : commands(for: member).map(\.reading),
      verify: ["the cause is known, and it is clear how to prevent it"],
      answers: answered
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach(
      "PostgreSQL does not know why it crashed.",
      tell: "Read the kernel log and the core dumps of that time."
    )
  }

  private static func commands(for member: MemberOutlook?) -> [Command] {
    let kernel = "sudo dmesg -T | grep -iE 'out of memory|oom|killed process|segfault'"
    guard let place = member?.runtime else { return [Command(kernel)] }
    switch place.kind {
    case .container:
      let state = "'{{.State.ExitCode}} {{.State.OOMKilled}} {{.State.FinishedAt}}'"
      return ["docker inspect --format \(state) \(place.word)", kernel].map { Command($0) }
    case .composeService where place.origin.isPodman: return ["\(place.docker) ps", kernel].map { Command($0) }
    case .composeService: return ["\(place.docker) ps --all --format json \(place.word)", kernel].map { Command($0) }
    case .pod:
      return [
        "kubectl describe pod \(place.word)",
        "kubectl get events --sort-by=.lastTimestamp\(place.origin.kubectlOptions)",
      ].map { Command($0) }
    case .host: return [place.runningHere(kernel), place.runningHere(dumps)]
    }
  }
}
