import Diagnosis
import Model

/// What a step does that a start or a reload cannot undo.
enum Harm: Sendable {
  case stopsPrimary, promotes, allowsFailover, freesLock, replacesData, lowersSafety, forgetsCluster
}

/// A step that has passed the safety gate.
///
/// Only the gate can make one, and only this type can be written into a report.
@dynamicMemberLookup
struct GuardedStep: Hashable, Sendable {
  let step: Step

  fileprivate init(_ step: Step) { self.step = step }

  /// The same step for now, unless it can do harm: the gate may have put that off.
  var hastened: GuardedStep {
    guard step.code.definition.kind.harm == nil else { return self }
    var urgent = step
    urgent.urgency = .now
    return GuardedStep(urgent)
  }

  subscript<Value>(dynamicMember path: KeyPath<Step, Value>) -> Value { step[keyPath: path] }
}

extension Advice {
  /// The safety gate: harm needs a state that lines or answers show, and no cheaper cure.
  ///
  /// What is not shown becomes a condition of the step, and what the cluster has answered is no condition any more.
  /// Nil for a step that would disturb what the report calls well.
  func guarded(_ unguarded: Step) -> GuardedStep? {
    guard !assurance.contradicts(unguarded), !startsBesideStoppedRival(unguarded) else { return nil }
    var step = unguarded
    step.conditions.removeAll(where: isAnswered)
    if let harm = step.code.definition.kind.harm, let condition = openCondition(for: harm, of: step) {
      step.conditions.append(condition)
      if harm == .replacesData, !has(.systemIDMismatch) { step.urgency = .soon }
    }
    protectUniqueWrites(from: &step)
    waitForDecisionOnRival(&step)
    waitForContainers(&step)
    return GuardedStep(step)
  }

  private func isAnswered(_ condition: Condition) -> Bool {
    guard let present = context.present else { return false }
    return switch condition {
    case .leaderRuns: context.isLeaderHealthy
    case .noLeaderBut(let name): !present.members.contains { $0.isPrimary && $0.name != name }
    case .hostAnswers(let name): present.member(name).map { $0.patroni.process != .unknown } ?? false
    default: false
    }
  }

  /// Nil if all that the step needs is shown.
  private func openCondition(for harm: Harm, of step: Step) -> Condition? {
    let leader = commands.name(context.leader, or: "the leader")
    let started = remedies.filter { $0.code == .restartMember }.compactMap(\.member)
    switch harm {
    case .stopsPrimary:
      return context.isLockHeld ? nil : .statedDecision("if \(leader) accepts writes")
    case .promotes:
      if context.isLockHeld, !has(.noPromotableMember) { return .decision("if there is still no leader") }
      return started.isEmpty ? nil : .decision("if starting the lost members brings no leader")
    case .allowsFailover:
      // Without a leader, Patroni would promote a replica before the member that is being started can lead.
      if context.leader == nil { return started.isEmpty ? nil : .decision("when all members run") }
      let isLeaderMissing = commands.leader?.isAway == true || started.contains { $0 == context.leader }
      return isLeaderMissing ? .decision("when \(leader) leads again") : nil
    case .freesLock:
      // A Patroni that hangs has not demoted its server, and only the missing DCS keeps a standby from taking over.
      guard context.mayLeaderWriteUnwatched else { return nil }
      return .decision("when \(leader) is stopped or its Patroni logs again, else there may be two primaries")
    case .lowersSafety: return .statedDecision("if no standby can be brought back")
    case .forgetsCluster:
      return step.acts ? .decision("if the record is wrong, and Patroni is stopped on all members") : nil
    case .replacesData: return step.member.map(context.member).flatMap(doubtAboutData).map(Condition.decision)
    }
  }

  /// Nil if a line or an answer shows that only new data can help.
  private func doubtAboutData(of member: MemberOutlook) -> String? {
    if member.rewindObstacle != nil { return "if the rewind cannot be made to work" }
    if member.isCutOff { return "when it reaches the DCS again, and still does not replicate" }
    let state = state(of: member)
    if state.isForeign { return "if this member's data is the wrong one" }
    return state.isUnusableShown ? nil : "if its own log shows that its data has diverged or is damaged"
  }

  /// Whatever lets a former primary rejoin also lets Patroni rewind it.
  private func protectUniqueWrites(from step: inout Step) {
    var endangered = concerned.filter { $0.name == step.member }
    switch step.code {
    case .fixNetwork, .fixConfiguration, .freeDiskSpace, .restartPatroni:
      guard step.urgency == .now, let member = endangered.first, case let state = state(of: member),
        state.isOldPrimary || member.condition == .diverged || state.holdsUniqueWrites, !state.isReplaced
      else { return }
      step.risk = [step.risk, member.rejoinRisk].sentences
    case .resumeCluster: endangered = concerned
    case .fenceOldPrimary: endangered.removeAll(where: commands.canStop)
    case .restartMember, .reinitMember, .rewindMember, .rebuildDataDirectory: break
    default: return
    }
    for member in endangered where member.name != context.leader && plan(for: member).contains(.salvage) {
      guard SalvageDivergedWrites.count(for: member, in: self) == nil else {
        step.conditions.append(.commitsAreCounted(member.name))
        continue
      }
      let isCopyIncomplete = DataCopy(of: member).commands.contains(where: commands.isIncomplete)
      let needsPerson = isCopyIncomplete || step.code == .reinitMember || !state(of: member).hasSignOfLostWrites
      step.conditions.insert(.dataIsCopied(member.name, needsPerson: needsPerson), at: 0)
    }
  }

  /// Of two stopped clusters with the same data, only the one that is known to have taken over is started.
  private func startsBesideStoppedRival(_ step: Step) -> Bool {
    step.code == .restartMember && context.rival?.standing == .stopped(hasTakenOver: false)
  }

  /// Whatever gives this cluster a primary again makes a second one, as no lock spans two scopes.
  private func waitForDecisionOnRival(_ step: inout Step) {
    guard let rival = context.rival, step.acts else { return }
    switch rival.standing {
    case .splitBrain, .besidePrimary: return
    case .writing: step.conditions.append(.decision("if both clusters are meant to take writes"))
    case .stopped: step.conditions.append(.decision("if the other cluster stays stopped"))
    }
    let risk: String = "With a primary in both clusters, there would be two: \(rival.clause)."
    step.risk = [risk, step.risk].sentences
  }

  /// A command for the inside of a stopped container waits for its start.
  private func waitForContainers(_ step: inout Step) {
    var stopped = context.stoppedContainers
    for command in step.commands {
      if let started = command.startedContainer { stopped.remove(started) }
      if let name = command.container, stopped.remove(name) != nil { step.conditions.append(.containerRuns(name)) }
    }
  }
}
