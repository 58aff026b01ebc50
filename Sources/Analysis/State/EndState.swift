package import Model

/// Each track of a cluster at the end of the log.
package struct EndState: Sendable {
  /// Why the track of writes does not end in `work`.
  package enum UnprovenWrites: Sendable {
    /// A clause on what keeps clients from a primary that may run.
    case obstacle(String)
    /// A clause on a client that may hang, or may have been stopped.
    case overdueClient(String)
    /// A clause on a primary that is not heard.
    case silence(String)
    /// A clause on what the primary was doing, or where to look.
    case unfinished(String)
    /// A clause on why a listing shows no working primary.
    case listedDown(String)
    /// Sentences on what the lines show instead.
    case aside(String)
    case missingLog(of: String?)
  }

  /// A standby cluster takes no writes by design.
  package enum Kind: Sendable {
    case primary
    case standby(isReplicating: Bool, hadWrites: Bool)
  }

  package let agentName: String
  package var kind = Kind.primary
  package var writes: Belief<Writes>?
  package var doubt: UnprovenWrites?
  package var members: [MemberEnd] = []
  package var isLockFree = false
  /// Whether the last table of the members, which no later line outdates, has no leader.
  package var isLeaderUnlisted = false
  /// What the leader has been busy with for some time, as a clause.
  package var leaderTask: String?
  /// Whether any member's own log is there.
  package var isHeard = false
  /// Nil unless the cluster was asked.
  package internal(set) var present: Present?

  package init(agentName: String) {
    self.agentName = agentName
  }

  package var doWritesWork: Bool { writes?.current == .work }

  /// What keeps clients from a primary that may run, as a clause.
  var obstacle: String? {
    switch doubt {
    case .obstacle(let clause), .overdueClient(let clause): clause
    default: nil
    }
  }

  /// Whether the cluster does what it is there for.
  package var isAtWork: Bool { if case .standby(true, _) = kind { true } else { doWritesWork } }

  /// What a cluster that is at work does, as a clause.
  var service: String {
    guard doWritesWork else { return "The standby cluster is replicating" }
    let leader = members.first { $0.part == .leader && $0.isNamed }.map { " on \($0.name)" } ?? ""
    return working + leader
  }

  /// The only words for writes that work.
  var working: String { writes?.basis == .shown ? "Writes work" : "Writes probably work" }

  /// A member besides the leader whose server still accepts writes.
  var secondPrimary: MemberEnd? {
    guard members.contains(where: { $0.part == .leader && $0.server?.current == .primary }) else { return nil }
    return members.first { $0.condition == .primary && $0.server?.current == .primary }
  }

  /// For each member on which a failover could not rely, why; a summary can follow "but".
  package var memberReservations: [Finding] {
    let unanswered = members.filter {
      present?.member($0.name)?.isKnown != true
    }
    return (present?.faults.map(\.finding) ?? []) + unanswered.compactMap(reservation)
  }

  private func reservation(of member: MemberEnd) -> Finding? {
    func finding<Value>(_ code: FindingCode, _ belief: Belief<Value>, _ clause: (_ time: String) -> String) -> Finding {
      Finding(code, member: member.name, by: belief.evidence, clause(belief.since.timeOfDay))
    }
    let name = member.name
    if member.part != .leader {
      if let stream = member.replication, stream.value == .broken {
        return finding(.atRisk, stream) { "\(name) has not replicated since \($0)" }
      }
      if let agent = member.agent, agent.value == .failing {
        return finding(.atRisk, agent) { "\(name) has not worked as a standby since \($0)" }
      }
      if let contact = member.dcs {
        return finding(.atRisk, contact) { "\(name) has not reached the DCS since \($0), so it cannot take over" }
      }
    }
    if let agent = member.agent, agent.value == .detached {
      return finding(.atRisk, agent) { "\(agentName) on \(name) was killed at \($0), and no line shows it back" }
    }
    if let agent = member.agent, agent.value == .silent {
      // The plan starts a standby that is taken for lost, so the status counts it as missing, too.
      let isLostStandby = member.isAgentGone && member.part != .leader
      return finding(isLostStandby ? .atRisk : .openQuestion, agent) {
        "\(agentName) on \(name) has logged nothing since \($0)"
          + (member.isSynchronous && writes?.basis != .shown
            ? ", and commits may wait for this synchronous standby" : "")
      }
    }
    guard !member.state.isFine, member.state != .unknown || member.isAgentGone, let server = member.server else {
      return nil
    }
    return finding(member.condition == .down ? .atRisk : .openQuestion, server) { _ in
      "no line shows that \(name) is back"
    }
  }
}

extension Finding {
  /// One of `FindingCode.reservations`, from a clause that can follow "but".
  package init(_ code: FindingCode, member: String? = nil, by evidence: [Evidence], _ clause: String) {
    self.init(
      code: code,
      severity: code == .atRisk ? .warning : .info,
      member: member,
      summary: clause + ".",
      confidence: 0.8,
      evidence: evidence
    )
  }
}
