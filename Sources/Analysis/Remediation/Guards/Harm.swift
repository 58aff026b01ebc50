import Diagnosis
import Model

/// What a step does that a start or a reload cannot undo.
enum Harm: Sendable {
  case stopsPrimary, promotes, allowsFailover, freesLock, replacesData, lowersSafety, forgetsCluster
}

extension Advice {
  /// The gate that every remedy passes: harm needs a state that lines show, and no cheaper cure.
  ///
  /// Otherwise its commands stand behind a comment that names what is missing, where a paste does not run them.
  func guarded(_ remedy: Remedy) -> Remedy {
    var remedy = withRiskOfRejoining(remedy)
    if let harm = remedy.code.definition.kind.harm, let condition = openCondition(for: harm, of: remedy) {
      if harm == .freesLock, let check = commands.dueCheck {
        remedy.commands = [check] + remedy.commands.filter { $0 != check }
      }
      let looks = remedy.commands.prefix(while: isLook).count
      if looks < remedy.commands.count {
        remedy.commands.insert("# only \(condition):", at: looks)
      } else {
        remedy.preconditions.insert("do this only \(condition)", at: 0)
      }
      if harm == .replacesData, !has(.systemIDMismatch) { remedy.urgency = .soon }
    }
    return outsideStoppedContainers(afterCopy(remedy))
  }

  /// A paste goes on after a copy that lacks a value, so what may overwrite that data waits for a person.
  private func afterCopy(_ remedy: Remedy) -> Remedy {
    let endangered = concerned.filter { member in
      switch remedy.code {
      case .resumeCluster: true
      case .fenceOldPrimary: member.name == remedy.member && !commands.canStop(member)
      case .restartMember, .restartPatroni, .reinitMember, .rewindMember, .rebuildDataDirectory, .fixConfiguration:
        member.name == remedy.member
      default: false
      }
    }
    let uncopied = endangered.first {
      $0.name != context.leader && plan(for: $0).contains(.salvage)
        && commands.isIncomplete(SalvageDivergedWrites.copy($0, as: "diverged"))
    }
    guard uncopied != nil, let first = remedy.commands.firstIndex(where: { !isLook($0) }),
      !remedy.commands[first].hasPrefix("#")
    else { return remedy }
    var remedy = remedy
    remedy.commands.insert("# only after the copy, or if you need none:", at: first)
    return remedy
  }

  private func isLook(_ command: String) -> Bool {
    command == commands.list || command == commands.check || command.contains("pg_controldata ")
      || command.contains("'SELECT ")
  }

  /// Nil if the log shows all that the step needs.
  private func openCondition(for harm: Harm, of remedy: Remedy) -> String? {
    let started = remedies.filter { $0.code == .restartMember }.compactMap(\.member)
    switch harm {
    case .stopsPrimary:
      return context.isLockHeld ? nil : "if \(leaderWord) accepts writes"
    case .promotes:
      if context.isLockHeld, !has(.noPromotableMember) { return "if the list shows no leader" }
      return started.isEmpty ? nil : "if starting the lost members brings no leader"
    case .allowsFailover:
      // A paste goes on after a start that lacks a value.
      let isUnstarted = started.contains { $0 == context.leader } && commands.isIncomplete(commands.scope)
      return commands.leader?.isAway == true || isUnstarted
        ? "when \(leaderWord) leads again, or cannot be started" : nil
    case .freesLock:
      // A Patroni that hangs has not demoted its server, and only the missing DCS keeps a standby from taking over.
      return context.mayLeaderWriteUnwatched
        ? "when \(leaderWord) is stopped or its Patroni logs again, else there may be two primaries" : nil
    case .lowersSafety: return "if no standby can be brought back"
    case .forgetsCluster: return "if the record is wrong, and Patroni is stopped on all members"
    case .replacesData:
      guard let member = remedy.member.map(context.member) else { return nil }
      if member.rewindObstacle != nil { return "if the rewind cannot be made to work" }
      if member.isCutOff { return "when it reaches the DCS again, and still does not replicate" }
      let state = state(of: member)
      if state.isForeign { return "if this member's data is the wrong one" }
      return state.isUnusableShown ? nil : "if its own log shows that its data has diverged or is damaged"
    }
  }

  private var leaderWord: String { commands.name(context.leader, or: "the leader") }

  /// Whatever lets a former primary rejoin lets Patroni rewind it.
  private func withRiskOfRejoining(_ remedy: Remedy) -> Remedy {
    guard [.fixNetwork, .fixConfiguration, .freeDiskSpace].contains(remedy.code), remedy.urgency == .now,
      let member = remedy.member.map(context.member), case let state = state(of: member),
      state.isOldPrimary || member.condition == .diverged, !state.isHealed, !state.isReplaced
    else { return remedy }
    var remedy = remedy
    remedy.risk =
      (remedy.risk.map { $0 + " " } ?? "") + "Writes that only \(member.name) has are discarded when it rejoins."
    return remedy
  }

  /// A command for the inside of a stopped container waits for its start, and a check from there is left out.
  private func outsideStoppedContainers(_ remedy: Remedy) -> Remedy {
    var remedy = remedy
    let pooler = context.isPoolerDown ? context.pooler : nil
    let stopped = context.members.filter(\.isHalted).map(\.runtime) + [context.stoppedProxy, pooler].compactMap(\.self)
    for place in stopped + context.store.lostMembers where place.isDocker {
      let inside = place.running("")
      if remedy.preconditions.contains(where: { $0.contains(inside) }) {
        remedy.preconditions = remedy.preconditions.map { $0.replacing(" (\(commands.list))", with: "") }
      }
      let start = place.starting()
      let pasted = remedy.commands.prefix { !$0.hasPrefix("#") && !$0.hasSuffix(start) }
      guard let first = pasted.firstIndex(where: { $0.hasPrefix(inside) }) else { continue }
      remedy.commands.insert(contentsOf: [place.status(), "# once \(place.word) runs:"], at: first)
    }
    return remedy
  }
}
