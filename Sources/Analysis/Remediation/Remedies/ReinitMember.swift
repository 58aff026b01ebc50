import Diagnosis
import Model

enum ReinitMember: DataReplacement {
  static let kind = RemedyKind(.reinitMember, .changesCluster, harm: .replacesData)
  static let step: RepairPlan = .reinit
  static let meanings: Glossary = """
    reinit_member: Copy the member anew from the leader
      What it does: patronictl reinit deletes the member's data directory and copies it again from the leader or another
      replica.
      Why it helps: This works even if the data has diverged, needs WAL that was removed, or is damaged.
      When to do it: pg_rewind failed or is not possible, WAL was removed, or the data belongs to another cluster.
      Before and after: It deletes writes that only this member has: copy its data directory first. It needs a healthy
      leader and enough disk space and bandwidth. Check: the member's state is creating replica, then streaming with lag
      0.
      In failscope check: \(checked)
      See salvage_diverged_writes, timeline_split
    """

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step? {
    let state = advice.state(of: member)
    let name = member.isNameGuessed ? nil : Unnamed.name(member.name)
    // patronictl asks before it deletes what may be the only copy of confirmed writes, or may be sound.
    let asks = name == nil || state.holdsUniqueWrites || !state.isUnusableShown || state.isForeign
    guard let commands = advice.commands.copyAnew(member, asks: asks) else { return nil }
    let isCertain = advice.plan(for: member).isDisjoint(with: state.cannotFollow ? .rebuild : [.restart, .rebuild])
    let isCopiedFirst = advice.plan(for: member).contains(.salvage)
    let isStartedFirst = state.cannotFollow && member.condition.isStopped && !member.isAgentAlive
    let risk =
      "This destroys \(name.map { $0 + "'s" } ?? "its") data"
      + (state.holdsUniqueWrites && !isCopiedFirst ? ", with any writes that never reached \(advice.leaderName)." : ".")
    return Step(
      code: code,
      urgency: isCertain ? .now : .soon,
      member: member.name,
      summary: summary(for: member, state: state, in: advice),
      action: "Rebuild \(name ?? "that replica")",
      commands: commands,
      sequels: advice.context.isManagerShown ? [] : [advice.commands.baseBackup(for: member)],
      risk: state.hasCommitsBeyondFork == false ? nil : risk,
      sideEffect:
        "The copy puts load on \(advice.leaderName), and \(member.name) provides no redundancy until it is finished.",
      conditions: [.leaderRuns] + (isStartedFirst ? [.proviso("if it runs again and still does not stream")] : [])
        + (state.codes.contains(.walRemoved) ? [.precaution(archiveFirst(for: member))] : []),
      preconditions: preconditions(for: member, in: advice).filter { $0 != archiveFirst(for: member) },
      verify: verify(member, in: advice),
      answers: answers(in: advice)
    )
  }

  static func remedies(in advice: Advice) -> [Step] {
    let named = repairs(in: advice) + leftBehind(in: advice).compactMap { remedy(for: $0, in: advice) }
    // While writes fail, a standby's data may be the only copy.
    let addresses = advice.incident.status == .degraded ? advice.incident.standbysWithoutWAL : []
    let isOneUnnamed = named.isEmpty && advice.context.hasNamelessStraggler && advice.context.mayLeaderBeWell
    return named + (isOneUnnamed || !addresses.isEmpty ? [unnamed(addresses, in: advice)].compactMap(\.self) : [])
  }

  /// The replicas of which only a table says that they have missed a promotion; the gate asks for their own logs.
  private static func leftBehind(in advice: Advice) -> [MemberOutlook] {
    guard advice.context.mayLeaderBeWell, !advice.context.isAsked, !advice.context.isLeaderNew else { return [] }
    return advice.concerned.filter { member in
      let hasOtherCure = member.isRepairOrdered || member.isCutOff || !advice.plan(for: member).isEmpty
      return member.isListedOnOldTimeline && !member.hasServerLog && !hasOtherCure
    }
  }

  /// For standbys that an upstream names by their addresses or slots, or not at all.
  private static func unnamed(_ addresses: [String], in advice: Advice) -> Step? {
    let member = MemberOutlook(name: "", condition: .unknown)
    guard let commands = advice.commands.copyAnew(member, asks: true) else { return nil }
    return Step(
      code: code,
      urgency: .now,
      summary: addresses.isEmpty
        ? "Find the standby that does not stream, and rebuild it from the leader. The log does not name it."
        : "Copy the data anew to \(listText(Array(addresses.prefix(8)))): the primary has removed the WAL needed there.",
      action: addresses.isEmpty ? "Rebuild that replica" : nil,
      commands: commands,
      sequels: advice.context.isManagerShown ? [] : [advice.commands.baseBackup(for: member)],
      risk: "This destroys its data, with any writes that never reached the leader.",
      preconditions: [
        "check that another member is a running leader, and that this one does not stream (\(advice.commands.list))",
        "copy its data directory aside, or decide that nobody needs the writes that exist only there",
      ]
        + advice.found(.walRemoved).map { _ in
          "check that no archive has the missing WAL, and that this is no logical subscriber"
        },
      verify: ["\(advice.commands.list) shows the member \(advice.commands.streaming)"],
      answers: advice.found(.walRemoved)
    )
  }

  private static func summary(for member: MemberOutlook, state: RepairState, in advice: Advice) -> String {
    if state.isForeign {
      return "If the data of \(member.name) belongs to another cluster, rebuild it from \(advice.leaderName). Before "
        + "that, find out what is wrong: its data or the identifier in the DCS."
    }
    let reason =
      if state.codes.contains(.walRemoved) {
        "the WAL it needs is gone"
      } else if state.hasDamagedData {
        "its data is damaged"
      } else if member.condition == .diverged || state.codes.contains(.timelineSplit) {
        "\(member.name) has diverged"
      } else if state.codes.contains(.standbyAhead) {
        "it is ahead of \(advice.leaderName) on the same timeline"
      } else if state.cannotFollow {
        "it cannot follow with the data that it has"
      } else if member.isListedOnOldTimeline, member.condition.isAlive {
        "it has stayed on an old timeline"
      } else {
        "PostgreSQL does not start there"
      }
    return "Rebuild \(member.name) from \(advice.leaderName): \(reason)."
  }
}
