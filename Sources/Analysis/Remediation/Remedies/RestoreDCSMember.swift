import Model

enum RestoreDCSMember: SingleRemedy {
  static let kind = RemedyKind(.restoreDCSMember, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    restore_dcs_member: Bring the missing member of the DCS back
      What it does: Starts the member again, or removes and adds it if its data is lost.
      Why it helps: Until then, one more failure may stop the DCS.
      When to do it: Members of the DCS are down, and the others still have a quorum.
      Before and after: To replace a member, run member remove, then member add, then start it with an empty directory
      and initial-cluster-state existing. Replace one member at a time.
      See dcs_member_lost
    """

  static func remedy(in advice: Advice) -> Step? {
    let store = advice.context.store
    guard !store.lostMembers.isEmpty, !store.needsRestoring else { return nil }
    return Step(
      code: code,
      urgency: store.halted.isEmpty || store.isMemberRemoved ? .soon : .now,
      summary: store.isMemberRemoved
        ? "Replace the member of the DCS that was removed: add it as a new one, and start it with an empty data directory."
        : "\(store.revival): if another member fails, the DCS may lose its quorum."
          + (store.repair.map { " Before that: " + $0 } ?? ""),
      commands: advice.commands.startingStore(store.isMemberRemoved ? [] : store.lostMembers),
      verify: ["all members of the DCS are healthy"],
      answers: [.dcsMemberLost],
      ruleAdvice: store.isMemberRemoved ? nil : store.repair
    )
  }

  static func check(_ question: Question) -> RemedyAnswer { question.storeNotQueried }
}
