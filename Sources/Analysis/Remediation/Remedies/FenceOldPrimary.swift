import Diagnosis
import Model

enum FenceOldPrimary: MemberRepair {
  static let kind = RemedyKind(.fenceOldPrimary, .changesCluster, harm: .stopsPrimary)
  static let step: RepairPlan = .fence
  static let meanings: Glossary = """
    fence_old_primary: Stop the old primary at once
      What it does: Stops PostgreSQL on the member that is no longer the leader, and keeps clients away from it.
      Why it helps: Every write that it still accepts will be lost or must be merged by hand.
      When to do it: Two members are primary, or an old primary runs without Patroni. In a smart shutdown, it refuses
      new sessions, but the old ones go on committing.
      Before and after: Make sure which one is the old primary: the new one holds the leader lock and has the higher
      timeline. Stop the old one, but delete nothing.
      In failscope check: Done if the member is a standby or down. Needed if it is a primary beside the leader.
      Dangerous if it holds the leader lock or is the only primary. Undecided if it does not answer, or if no source
      shows which of two primaries holds the lock.
      See dual_primary, salvage_diverged_writes
    """

  static func check(_ question: Question) -> RemedyAnswer {
    guard question.target != nil else { return question.withoutTarget }
    switch question.condition {
    case .settled(.leader):
      return question.cluster.primaries.count > 1
        ? question.dangerous("\(question.name) holds the leader lock: stop the other primary instead.")
        : question.dangerous("\(question.name) is the only primary now: without it, all writes fail.")
    case .settled(.primary) where question.leader.name == nil: return question.withoutLock
    case .settled(.primary): return .needed("\(question.name) is a second primary beside \(question.leaderName).")
    case .settled(.streaming), .settled(.running), .settled(.diverged):
      return .done("\(question.name) is a standby and accepts no writes.")
    case .settled(.down), .settled(.startFailed): return .done("\(question.summary).")
    case .settled(.unreachable), .settled(.unknown), .busy:
      return question.unclear(
        "\(question.summary). It may still accept writes from clients that reach it.",
        tell: question.member.isOnlyAgentDown
          ? "Query PostgreSQL on \(question.name): --dsn." : "Run the check from a client's host."
      )
    }
  }

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step? {
    var commands = [advice.commands.stop(member)]
    if member.runtime.kind == .host {
      // Stopping the unit does not stop a server that is running without Patroni; SIGINT is a fast shutdown.
      let untilStopped = "while pkill -INT -F postmaster.pid post 2>/dev/null; do sleep 1; done"
      let script = "cd \(member.dataDirectoryWord) && hash pkill && \(untilStopped)"
      commands.append(member.runtime.runningHere("sudo sh -c \(ShellWord.quoted(script))"))
    }
    let data =
      advice.commands.canStop(member)
      ? ", and keeps its data." : ". The pod starts again, and a rewind may then discard writes that only it has."
    let (leader, isUnsure) = (advice.leaderName, !advice.context.isLockHeld)
    let runs = advice.has(.dualPrimary) && !advice.past(of: member.name).isDualInDoubt ? "still runs" : "may still run"
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: isUnsure
        ? "Stop \(member.name) only if \(leader) still accepts writes: the end of the log does not show that, so "
          + "\(member.name) may be the only primary left."
        : "Stop \(member.name): it \(runs) as primary beside \(leader), and writes to it are lost to the cluster.",
      action: isUnsure ? nil : "Stop \(member.name): it \(runs) as a second primary beside \(leader)",
      commands: commands,
      risk: "This ends all sessions on \(member.name)\(data)",
      preconditions: (isUnsure ? ["check that \(leader) is a primary: SELECT pg_is_in_recovery() returns f there"] : [])
        + ["compare the writes on both: \(leader) has to be the one that stays primary"],
      verify: [
        "\(advice.commands.list) shows one leader",
        "clients of \(member.name) are now connected to \(advice.leaderName)",
      ],
      answers: advice.found(.dualPrimary)
    )
  }
}
