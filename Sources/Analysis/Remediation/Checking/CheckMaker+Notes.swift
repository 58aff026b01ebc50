import Model

// Warnings that concern the whole cluster or the check itself.

extension CheckMaker {
  /// Most severe first.
  func notes(asked: [AskedSource]) -> [CheckNote] {
    let notes = identity + primaries + identifiers + leadership + promotions + pause + silence + gaps + unnamed(asked)
    return Severity.allCases.flatMap { severity in notes.filter { $0.severity == severity } } + doubt
  }

  private var identity: [CheckNote] {
    switch comparison.identity {
    case .same: []
    case .other:
      [note(.otherCluster, "This is not the cluster in the report: do not run its commands here. \(comparison.reason)")]
    case .unproven: isAnswered ? [note(.identityUnproven, comparison.reason)] : []
    }
  }

  private func note(_ code: CheckNoteCode, of member: String? = nil, _ summary: String) -> CheckNote {
    CheckNote(code: code, severity: code.severity, member: member, summary: summary)
  }

  private var primaries: [CheckNote] {
    let primaries = cluster.primaries
    guard primaries.count > 1 else { return [] }
    let named = listText(
      primaries.map { member in member.name + (member.timeline.map { " (timeline \($0.value))" } ?? "") }
    )
    let words = "There are \(primaries.count) primaries: \(named). Writes to the wrong one will be lost."
    return [note(.dualPrimary, "\(words) First decide which one to keep.")]
  }

  private var identifiers: [CheckNote] {
    let known = cluster.members.compactMap { member in member.systemIdentifier.map { "\(member.name) \($0.value)" } }
    guard Set(cluster.members.compactMap { $0.systemIdentifier?.value }).count > 1 else { return [] }
    let words = "These members belong to different clusters: their system identifiers are \(listText(known))."
    return [note(.systemIDMismatch, words)]
  }

  private var leadership: [CheckNote] {
    let holders = Set(cluster.lockHolders.map(\.value))
    if holders.count > 1 {
      let words = "Different sources call \(listText(holders.sorted())) the leader"
      return [note(.leaderDisputed, "\(words): leadership is changing, or these are different clusters.")]
    }
    if let name = leader.name, cluster.doCommitsWait(on: cluster.member(name)) {
      return [
        note(.noLeader, of: name, "There is no healthy leader: commits on \(name) wait for a synchronous standby.")
      ]
    }
    guard case .missing(let why) = leader.health, cluster.primaries.count < 2 else { return [] }
    return [note(.noLeader, of: leader.name, "There is no healthy leader: \(why).")]
  }

  private var doubt: [CheckNote] {
    guard case .unknown(let why) = leader.health, isAnswered, leadership.isEmpty else { return [] }
    return [note(.leaderUnknown, of: leader.name, "It is not known whether there is a healthy leader: \(why).")]
  }

  private var promotions: [CheckNote] {
    if let since = report.timelinesSince(leader), since < 0 {
      let end = report.cluster.timelineAtEnd ?? 0
      let words = "The leader is on timeline \(leader.timeline ?? 0), but the report ended on timeline \(end)"
      return [note(.timelineWentBack, "\(words): a backup was restored since then, or this is another cluster.")]
    }
    let recorded = report.promotionsSince(cluster.history)
    let count = max(recorded.count, report.timelinesSince(leader) ?? 0)
    guard count > 0 else { return [] }
    let leaders = recorded.map { promotion in
      (promotion.leader ?? "an unnamed member") + " to timeline \(promotion.from + 1)"
        + (promotion.at.map { " at \($0.rfc3339)" } ?? "")
    }
    let detail = leaders.isEmpty ? "" : ": \(listText(Array(leaders.prefix(5))))"
    let words = "\(count == 1 ? "A promotion" : "\(count) promotions") happened after the end of the report\(detail)."
    return [note(.promotedSince, "\(words) Analyze the newer logs, too.")]
  }

  private var pause: [CheckNote] {
    guard cluster.isPaused == true else { return [] }
    return [note(.clusterPaused, "The cluster is paused: Patroni will not promote or start any member.")]
  }

  private var silence: [CheckNote] {
    cluster.members.filter { $0.wasQueried && !$0.hasAnswered }.map { member in
      let problems = [member.serverProblem?.words, member.agentProblem?.words].compactMap { $0 }
      let words = "\(member.name) does not answer: \(problems.joined(separator: "; "))."
      return note(.memberUnreachable, of: member.name, words)
    }
  }

  private func unnamed(_ asked: [AskedSource]) -> [CheckNote] {
    asked.filter { $0.kind != .file && $0.member == nil }.map { source in
      let option = source.kind == .postgresql ? "--dsn" : "--patroni"
      return note(.unnamedMember, "\(source.place) is an unknown member. Name it: \(option) NAME=…")
    }
  }

  private var gaps: [CheckNote] {
    let servers = answers.servers.compactMap { server in server.missing.map { (server.place, $0) } }
    let agents = answers.agents.compactMap { agent in agent.missing.map { (agent.place, $0) } }
    return (servers + agents).map { place, words in
      note(.incompleteAnswer, "Some information from \(place.description) is missing: \(words).")
    }
  }
}

extension CheckNoteCode {
  fileprivate var severity: Severity {
    switch self {
    case .otherCluster, .dualPrimary, .systemIDMismatch, .timelineWentBack: .critical
    case .noLeader, .leaderDisputed, .promotedSince, .clusterPaused, .memberUnreachable: .warning
    case .identityUnproven, .unnamedMember, .incompleteAnswer, .leaderUnknown: .info
    }
  }
}
