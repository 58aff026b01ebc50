import Diagnosis
import Model

enum PromoteManually: SingleRemedy {
  static let kind = RemedyKind(.promoteManually, .changesCluster, harm: .promotes)
  static let meanings: Glossary = """
    promote_manually: Promote a member by hand
      What it does: patronictl failover promotes the member that you name, even if there is no leader. It refuses a
      member with the tag nofailover; Patroni promotes that member once the tag is removed.
      Why it helps: Patroni promotes no member that its rules exclude. A person can override them.
      When to do it: No member took over, and the old primary will not be back soon.
      Before and after: Choose the most advanced member: writes that it has not received are lost. Make sure that the
      old primary is down and stays down. If the leader is healthy, use switchover instead.
      In failscope check: Done if the member leads. Needed if nobody leads and no member has more WAL. Dangerous if
      there is a leader or another primary, or if another member has more WAL. Undecided if the leader is unknown or the
      old primary does not answer.
      See no_promotable_member, operator_failover
    """

  static func remedy(in advice: Advice) -> Step? {
    let context = advice.context
    let candidates = candidates(in: advice)
    guard advice.has(.noPromotableMember, .promotionFailed), !advice.isOver, !candidates.isEmpty else { return nil }
    // Only if no member accepts writes and nothing else has to be done first, such as resuming the cluster or restoring
    // the DCS.
    let hasPrimary = context.isLeaderHealthy || context.members.contains { $0.condition == .primary }
    guard !hasPrimary, !context.isPaused, !context.store.isOut else { return nil }
    // A member that renews the lock during its promotion may accept writes at any moment, or already does.
    guard context.stuckPromotion == nil else { return nil }
    // No log shows which of several candidates is ahead.
    let positions = candidates.compactMap { context.present?.member($0.name)?.position }
    let foremost = positions.count == candidates.count ? zip(candidates, positions).max { $0.1 < $1.1 }?.0 : nil
    let candidate = (candidates.only ?? foremost)?.name
    let word = advice.commands.name(candidate, or: "CANDIDATE")
    let old = advice.incident.oldPrimary ?? "the old primary"
    var step = Step(
      code: code,
      urgency: .soon,
      member: candidate,
      summary: "Promote \(candidate ?? "the most advanced member") manually if \(old) cannot be recovered.",
      commands: [advice.commands.list, advice.commands.promote(word)],
      risk: "This loses every write that \(candidate ?? "the candidate") has not received.",
      sideEffect: "If \(old) comes back, it has diverged.",
      conditions: [.precaution("keep \(old) stopped or disconnected, so that it cannot run as a second primary")]
        + (context.manager == .repmgr ? [.precaution("run `repmgr service pause` first")] : []),
      preconditions: [
        "try to start \(old): that loses nothing",
        "check in the list that no reachable member has more WAL than the candidate",
      ],
      verify: [
        "\(advice.commands.list) shows \(candidate ?? "the candidate") as leader on a new timeline", "a write succeeds",
      ],
      answers: advice.found(.noPromotableMember, .promotionFailed)
    )
    let choices = candidates.filter { candidate == nil || $0.name == candidate }
    let tagged = choices.filter(\.isTaggedNotToLead).map(\.name)
    if tagged.count == choices.count {
      step.summary =
        "If \(old) cannot be recovered, remove the tag nofailover (or failover_priority 0) from Patroni's file on "
        + "\(candidate ?? "the most advanced member"), and reload Patroni, which then promotes it."
      step.commands = [advice.commands.list, advice.commands.reload(word)]
      step.conditions.append(.corrected)
    } else if !tagged.isEmpty {
      step.conditions.append(.precaution("patronictl refuses \(listText(tagged)) until the tag nofailover is removed"))
    }
    return step
  }

  static func check(_ question: Question) -> RemedyAnswer { question.promotion }

  /// Running members other than the old primary.
  private static func candidates(in advice: Advice) -> [MemberOutlook] {
    advice.context.members.filter { member in
      // Only Patroni's agent logs all the time.
      let isManaged = member.isAgentAlive || advice.context.manager != .patroni
      let isUp = [.running, .streaming].contains(member.condition) && isManaged
      // Patroni refuses a manual failover, too, to a member without the watchdog that it must have.
      return isUp && member.name != advice.incident.oldPrimary && !advice.context.withoutWatchdog.contains(member.name)
    }
  }
}

// MARK: - The check of a live cluster

extension Question {
  /// Transactions that the new primary does not have are lost.
  fileprivate var promotion: RemedyAnswer {
    if leader.isHealthy {
      return leader.name == target && target != nil
        ? .done("\(name) is the leader\(onTimeline).")
        : dangerous("\(leaderName) is the leader\(onTimeline): a promotion would make a second primary.")
    }
    if !cluster.primaries.isEmpty {
      return dangerous(
        "\(listText(cluster.primaries.map(\.name))) \(cluster.primaries.count == 1 ? "is a primary" : "are primaries") "
          + "already: a promotion would make another one."
      )
    }
    if case .unknown(let why) = leader.health {
      return unclear("There may be a leader: \(why).", tell: "Query PostgreSQL on every member: --dsn.")
    }
    for case let old? in [incident.oldPrimary, leader.name] where conditionOf(old) == .settled(.unreachable) {
      return unclear(
        "\(old) does not answer, and may still be a primary.",
        tell: "Make sure that \(old) is stopped or fenced."
      )
    }
    return choiceOfCandidate
  }

  private var choiceOfCandidate: RemedyAnswer {
    guard let target else {
      return .needed("There is no leader: \(leaderTrouble).", "Promote the member with the most WAL: \(positions).")
    }
    guard member.hasAnswered, let own = member.position?.value else {
      return unclear("It is not known how much WAL \(target) has.", tell: "Query PostgreSQL on \(target): --dsn.")
    }
    let ahead = cluster.members.filter { $0.name != target && ($0.position?.value ?? own) > own }.map(\.name)
    guard ahead.isEmpty else {
      return dangerous("\(listText(ahead)) \(ahead.count == 1 ? "has" : "have") more WAL than \(target): \(positions).")
    }
    return .needed("There is no leader: \(leaderTrouble).", "No member that answers has more WAL than \(target).")
  }

  private var positions: String {
    let known = cluster.members.compactMap { member in member.position.map { "\(member.name) \($0.value)" } }
    return known.isEmpty ? "no member showed its position" : listText(known)
  }
}
