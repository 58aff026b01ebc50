import Diagnosis
import Model

protocol DataReplacement: MemberRepair {}

extension DataReplacement {
  static func preconditions(for member: MemberOutlook, in advice: Advice) -> [String] {
    let state = advice.state(of: member)
    var conditions: [String] = []
    if state.isForeign, step == .reinit {
      conditions.append("check that Patroni is running on \(member.name); it exits as long as the identifiers differ")
    }
    if state.isPaused { conditions.append("resume the cluster, or tell everyone that it stays paused") }
    if state.isForeign {
      conditions.append(
        "check with pg_controldata that the system identifier of \(member.name) is the wrong one, not that of "
          + "\(advice.leaderName)"
      )
    }
    if state.codes.contains(.walRemoved) { conditions.append(archiveFirst(for: member)) }
    if state.codes.contains(.diskFull) { conditions.append("free enough disk space on \(member.name) for a full copy") }
    return conditions
  }

  static func archiveFirst(for member: MemberOutlook) -> String {
    "check that no archive has the missing WAL: with restore_command, \(member.name) would fetch it itself"
  }

  static func verify(_ member: MemberOutlook, in advice: Advice) -> [String] {
    let timeline = advice.context.leaderTimeline.map { "timeline \($0)" } ?? "the leader's timeline"
    return ["\(advice.commands.list) shows \(member.name) streaming on \(timeline), with no lag"]
  }

  static func answers(in advice: Advice) -> [FindingCode] {
    advice.found(
      [
        .timelineSplit, .memberStartFailed, .rewindFailed, .rewindImpossible, .walRemoved, .systemIDMismatch,
        .dataDirectoryLost, .walCorrupt, .historyFileInvalid, .controlFileRewritten, .standbyAhead, .replicationBroken,
      ]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer { question.newData }

  /// What `failscope explain` says about `check`.
  static var checked: String {
    """
    Done if the member streams on the leader's timeline. Needed if it has diverged, does not start, or does not stream \
    for a reason in the report. Dangerous if it leads, is a primary, was promoted after the report or belongs to \
    another cluster, or if there is no healthy leader. Undecided while it does not answer or is being copied.
    """
  }
}

// MARK: - The check of a live cluster

extension Question {
  /// The member's data still has to be replaced.
  var newData: RemedyAnswer {
    if let refusal = refusalOfNewData { return refusal }
    switch condition {
    case .busy(let state): return unclear("\(name) is \(state).", tell: "Run the check again in a minute.")
    case .settled(.unknown):
      return unclear("No source shows whether \(name) is streaming.", tell: "Query PostgreSQL on \(name): --dsn.")
    case .settled(.unreachable): return unclear("\(summary).", tell: "Check whether \(name) is running.")
    case .settled(let condition):
      let plan = repairState(condition).plan
      guard !plan.isDisjoint(with: .destructive) else {
        return condition == .down
          ? unclear("\(summary).", tell: "Start \(name), and run the check again.")
          : unclear(
            "\(summary), and no source shows why.",
            tell: "Run failscope analyze on \(name)'s newer log."
          )
      }
      var reasons = ["\(summary); \(leaderName) is the leader\(onTimeline)."]
      if plan.contains(.salvage) {
        reasons.append("This deletes transactions that only \(name) has: copy its data first if you need them.")
      }
      return RemedyAnswer(answer: .stillNeeded, reasons: reasons)
    }
  }

  /// Reasons not to replace the member's data.
  private var refusalOfNewData: RemedyAnswer? {
    guard target != nil else { return withoutTarget }
    if let danger = dangerToTarget { return danger }
    if condition == .settled(.streaming) {
      return .done("\(name) is streaming\(member.onTimeline); \(leaderName) is the leader\(onTimeline).")
    }
    switch leader.health {
    case .healthy: break
    case .missing(let why): return dangerous("There is no healthy leader to copy from: \(why).")
    case .unknown(let why):
      return unclear(
        "There may be no healthy leader to copy from: \(why).",
        tell: "Query the leader: --dsn or --patroni."
      )
    }
    return foreignData ?? promotionOfTarget
  }

  /// Nothing may replace the data of the leader or of another primary.
  private var dangerToTarget: RemedyAnswer? {
    if leader.name == target || cluster.lockHolders.contains(where: { $0.value == target }) {
      return dangerous("\(name) is the leader now: this would delete the cluster's current data.")
    }
    guard member.isInRecovery?.value == false else { return nil }
    return dangerous(
      "\(name) is a primary and may have writes that no other member has: fence it, and copy its data first."
    )
  }

  /// If the data belongs to another cluster, a person must decide which one is right.
  private var foreignData: RemedyAnswer? {
    guard let own = member.systemIdentifier?.value,
      let others = leader.name.flatMap({ cluster.member($0).systemIdentifier?.value }), own != others
    else { return nil }
    let reason = "\(name)'s system identifier is \(own), but \(leaderName)'s is \(others)"
    guard codes.contains(.systemIDMismatch) else {
      return dangerous("\(reason): they belong to different clusters.")
    }
    return unclear("\(reason), as in the report.", tell: "Decide which of the two has the right data.")
  }

  /// A member that led after the end of the report may have writes that no other member has.
  var promotionOfTarget: RemedyAnswer? {
    let promotions = report.promotionsSince(cluster.history)
    let since = report.timelinesSince(leader) ?? 0
    if since > 0, promotions.count < since || promotions.contains(where: { $0.leader == nil }) {
      let timelines = since == 1 ? "A new timeline" : "\(since) new timelines"
      return .unclear(
        "\(timelines) began after the end of the report, and no source shows which member was promoted.",
        tell: "Add Patroni's history: --patroni or --patronictl-history.",
        look: [history]
      )
    }
    return target != nil && promotions.contains { $0.leader == target } ? ledSince : nil
  }

  var ledSince: RemedyAnswer {
    .dangerous(
      "\(name) was the leader for a time after the end of the report, and may have writes that no other member has. "
        + "Analyze the newer logs first.",
      look: [history]
    )
  }
}
