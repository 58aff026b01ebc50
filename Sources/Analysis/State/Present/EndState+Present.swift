import Model

/// Answers are the last spans of the same tracks; where there is none, the log's belief stays.
extension EndState {
  /// For so many seconds, a client's success or failure is as new as the answers.
  private static let (successAge, failureAge) = (5.0, 30.0)

  package mutating func learn(_ present: Present) {
    self.present = present
    let leader = present.leader ?? members.first { $0.part == .leader }?.name
    members = present.members.map { asked in
      var end = members.first { $0.name == asked.name } ?? MemberEnd(name: asked.name, part: .follower)
      end.part = asked.name == leader ? .leader : .follower
      end.learn(asked, in: present)
      return end
    }
    (isLockFree, isLeaderUnlisted, isHeard) = (present.isLockRead && present.leader == nil, false, true)
    if present.isStandbyCluster {
      (kind, writes) = (.standby(isReplicating: present.primary?.reception == .current, hadWrites: false), nil)
    } else if let value = writes(in: present) {
      (kind, writes) = (.primary, Belief(value, .shown, since: present.at))
    }
  }

  /// The answers only read, so a client knows better which way it takes and whether its writes are refused.
  private func writes(in present: Present) -> Writes? {
    func isLogged(_ value: Writes, within age: Double) -> Bool {
      writes.map { $0.value == value && $0.basis == .shown && present.at <= $0.since + age } ?? false
    }
    if isLogged(.work, within: Self.successAge), !present.hasNoPrimary { return .work }
    let ways = Dictionary(grouping: present.entrances.filter(\.followsPrimary), by: \.program.isProxy).values
    if present.hasNoPrimary || present.primary?.refusal != nil || present.primary?.patroni.containerTrouble != nil
      || ways.contains(where: { $0.allSatisfy(present.isShut) }) || isLogged(.fail, within: Self.failureAge)
    {
      return .fail
    }
    let isOpen = ways.allSatisfy { $0.contains { $0.way != .unknown && !present.isShut($0) } }
    let admitsClients = present.primary.map { $0.hasFreeConnection != false && !$0.hasBlockedWriters } ?? false
    return isOpen && admitsClients && !members.contains(where: \.isDamaged) ? .work : nil
  }
}

extension MemberEnd {
  fileprivate mutating func learn(_ asked: AskedMember, in present: Present) {
    /// A span that the log has begun keeps its time and its lines.
    func show<Value>(_ track: inout Belief<Value>?, _ value: Value?) {
      if track?.value == value {
        track?.basis = .shown
      } else {
        track = value.map { Belief($0, .shown, since: present.at) }
      }
    }
    if asked.patroni.process != .unknown || asked.condition != .unknown {
      isAgentAlive = asked.patroni.isRunning || asked.patroni.process == .unknown && asked.condition != .unreachable
      isAgentGone = !isAgentAlive && !asked.condition.isAlive
      mayBeFrozen = false
      show(&agent, isAgentAlive ? nil : asked.patroni.process != .absent ? .silent : isAgentGone ? .stopped : .detached)
    }
    if asked.usesStore != nil || !isAgentAlive {
      show(&dcs, isAgentAlive && asked.usesStore == false ? .unreachable : nil)
    }
    lock = part != .leader ? nil : present.leader != name ? .lost : isAgentAlive && dcs == nil ? .renewed : .read
    if asked.condition.isGood || asked.condition == .unreachable { (start, isInRepair) = (nil, false) }
    switch asked.condition {
    case .leader, .primary:
      show(&server, asked.isPrimary ? .primary : .standby)
      replication = nil
    case .streaming, .running, .diverged:
      show(&server, .standby)
      let hasDiverged = asked.condition == .diverged || replication?.value == .diverged
      show(&replication, asked.condition == .streaming ? .streaming : hasDiverged ? .diverged : .broken)
    case .startFailed: show(&start, .failing)
    case .down: show(&server, .down)
    case .unreachable: show(&server, .unresponsive)
    case .unknown: if asked.task != nil { show(&server, .starting) }
    }
  }
}
