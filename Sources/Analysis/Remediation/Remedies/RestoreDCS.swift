import Diagnosis
import Model

enum RestoreDCS: SingleRemedy {
  static let kind = RemedyKind(.restoreDCS, .changesCluster, harm: .freesLock, isForPatroni: true)
  static let meanings: Glossary = """
    restore_dcs: Bring the DCS back
      What it does: Starts the missing members of etcd, Consul or ZooKeeper, or fixes what keeps them from starting.
      Why it helps: Patroni recovers by itself as soon as the DCS has a quorum again.
      When to do it: At the end of the log, the DCS has no quorum, or Patroni cannot reach it.
      Before and after: Do not delete data directories of DCS members to make them start. Restore from a snapshot only
      if most members are lost for good. Check: etcdctl endpoint status --cluster.
      In failscope check: Done if Patroni reads the DCS, and the leader is healthy. Needed if failsafe mode is active,
      or if a Patroni has not reached the DCS for 40 s. Undecided if no Patroni answered.
      See dcs_quorum_lost, demoted_without_dcs, failsafe_active
    """

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.dcsQuorumLost, .demotedWithoutDCS, .failsafeActive, .dcsUnreachable)
    let store = advice.context.store
    // A single failed request at the end of the log is no outage.
    let isShown = !store.lostMembers.isEmpty || store.cutOff.count > 1 || advice.concerned.contains(where: \.isCutOff)
    guard !answered.isEmpty || isShown || advice.context.isAsked, store.needsRestoring else { return nil }
    // The Kubernetes API has no members or data directories that a database's operator could reach.
    let isAboutMembers = store.refusal == nil && store.name != "kubernetes"
    // A member that is killed logs nothing, and starting one that runs changes nothing.
    let suspects =
      isAboutMembers && !advice.context.isAsked
      ? store.members.filter { $0.isDocker && $0.container?.state != "running" } : []
    let started = (store.lostMembers + (store.lostMembers.count * 2 > store.members.count ? [] : suspects)).distinct
    return Step(
      code: code,
      urgency: .now,
      summary: summary(for: answered, store),
      commands: advice.commands.startingStore(started, then: advice.commands.againstStoreRefusal),
      risk: isAboutMembers ? nil : store.refusal?.risk,
      sideEffect: isAboutMembers
        ? "While a majority of its members can still be started, do not use force-new-cluster and do not remove "
          + "their data directories: the DCS would forget the cluster." : nil,
      preconditions: store.lostMembers.isEmpty && isAboutMembers
        ? ["check that the members of the DCS have free disk space"] : [],
      verify: (store.name == "kubernetes" ? [] : ["all members of the DCS are healthy and agree on one leader"])
        + ["\(advice.commands.list) shows a leader"],
      answers: answered,
      ruleAdvice: store.repair
    )
  }

  private static func summary(for answered: [FindingCode], _ store: StoreOutlook) -> String {
    if !store.lostMembers.isEmpty {
      return "\(store.revival): Patroni can have no leader until the DCS has a majority."
        + (store.repair.map { " Before that: " + $0 } ?? "")
    }
    if let refusal = store.refusal { return "\(refusal.repair): without the DCS, no member can become leader." }
    // One member's word does not tell a failed DCS from a broken way to it.
    return answered == [.dcsUnreachable] || store.isSeenByOne
      ? "Check the DCS and the network to it: until Patroni reaches it, no member can become leader."
      : "Restore the DCS: without it, no member can become leader."
  }

  static func check(_ question: Question) -> RemedyAnswer {
    let agents = question.cluster.members.filter { $0.agent != nil }
    let inFailsafe = agents.filter { $0.agent?.isFailsafeActive == true }.map(\.name)
    guard inFailsafe.isEmpty else {
      return .needed("Patroni is in failsafe mode on \(listText(inFailsafe)).")
    }
    guard !agents.isEmpty else {
      return .unclear(
        "No Patroni answered.",
        tell: "Query Patroni (--patroni), or check the health of \(question.cluster.store).",
        look: question.storeCommands
      )
    }
    let cutOff = agents.filter { question.cluster.isStoreSeen(by: $0) == false }.map(\.name)
    guard cutOff.isEmpty else {
      return .needed("Patroni on \(listText(cutOff)) cannot reach \(question.cluster.store).")
    }
    if question.cluster.listedBy == .dcs, question.leader.isHealthy {
      return .done("Patroni reaches \(question.cluster.store), and \(question.leaderName) holds the leader lock.")
    }
    let trouble =
      question.leader.isHealthy ? "its member list in \(question.cluster.store) is missing" : question.leaderTrouble
    return .unclear(
      "Patroni answers, but \(trouble).",
      tell: "Check the health of \(question.cluster.store).",
      look: question.storeCommands
    )
  }
}
