import Model

/// First what endangers data, then the broken links from the client inwards, then redundancy.
private enum PlanRank: Comparable {
  case lastCopy, secondPrimary, data, pooler, route, lock, disk, server, members, lateRoute
  /// A copy takes long, so it delays only the member that it is of.
  case copies, copiedMembers
  case lastRoute, lastPooler, services, decision, rest
}

extension Advice {
  /// Whether clients fail beside a working leader, so that no start of a standby restores their writes.
  var isOnlyRouteNeeded: Bool { context.isLeaderHealthy && areClientsShutOut && !context.isStackStopped }

  /// Steps of one stage keep their order.
  func inOrder(_ steps: [GuardedStep]) -> [GuardedStep] {
    func members(_ code: RemedyCode) -> [String?] { steps.filter { $0.code == code }.map(\.member) }
    func has(_ code: RemedyCode) -> Bool { steps.contains { $0.code == code } }
    let fencedPods = members(.fenceOldPrimary).filter { $0.map(context.member)?.runtime.kind == .pod }
    let copies: [GuardedStep] = steps.filter { step in
      step.code == .salvageDivergedWrites && !step.commands.contains { $0 == commands.countingCheck }
    }
    let copied = copies.map(\.member)
    let mayOthersRun =
      context.members.contains { $0.name != context.leader && !$0.runtime.isHalted } || context.members.count < 2
    let hasRival = mayOthersRun && !context.isStackStopped
    func stage(of step: GuardedStep) -> PlanRank {
      switch step.code {
      // A fenced pod starts again and may be rewound.
      case .salvageDivergedWrites where fencedPods.contains(step.member): .lastCopy
      case .inspectCluster where step.answers == [.dualPrimary]: .secondPrimary
      case .fenceOldPrimary: .data
      // The DCS would otherwise let a standby take over, without the last writes or beside a frozen primary.
      case .restartMember where step.member == context.leader && has(.restoreDCS) && hasRival,
        .restartPatroni where step.member == context.leader && has(.restoreDCS) && !context.isStackStopped:
        .data
      case .fixKnownProblem where step.member == nil && step.urgency == .now: .pooler
      // A stopped stack is started in the order of its dependencies.
      case .startPooler: context.isStackStopped ? .lastPooler : .pooler
      case .startServices: .services
      // HAProxy exits at its start if the name of a server does not resolve, as that of a stopped container.
      case .restartProxy where context.present != nil:
        has(.fenceOldPrimary) && context.proxy.isDocker
          || context.members.contains { $0.isHalted || $0.runtime.container?.lostNetworks?.isEmpty == false }
          ? .lastRoute : .route
      case .restartProxy: has(.restartMember) && !isOnlyRouteNeeded ? .lateRoute : .route
      case .restoreDCS: .lock
      case .restoreDCSMember: .members
      case .inspectCluster where step.purpose == .identification: .server
      case .inspectCluster where step.member == nil && has(.fixKnownProblem) && lockWait == nil: .decision
      case .resumeCluster, .disableStrictMode, .promoteManually: .decision
      case _ where step.urgency != .now: .rest
      // Data that is restored or copied onto a failing disk is lost again.
      case .investigateCrash: .disk
      case .reinitMember where step.member == nil: .copiedMembers
      case _ where step.member == nil || step.member == context.leader: .server
      case .salvageDivergedWrites where copies.contains(step): .copies
      default: copied.contains(step.member) ? .copiedMembers : .members
      }
    }
    // What keeps a server from starting is corrected before its restart.
    func waits(_ step: GuardedStep) -> Bool {
      step.code == .restartMember && members(.fixConfiguration).contains(step.member)
        && step.conditions.contains(.corrected)
    }
    return steps.map { (rank: (stage(of: $0), waits($0) ? 1 : 0), step: $0) }.sorted { $0.rank < $1.rank }.map(\.step)
  }
}
