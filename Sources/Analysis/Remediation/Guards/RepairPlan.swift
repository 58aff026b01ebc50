import Diagnosis
import Model

/// The repair steps for one member.
struct RepairPlan: OptionSet, Hashable, Sendable {
  let rawValue: Int

  /// Stop a former primary that still accepts writes.
  static let fence = RepairPlan(rawValue: 1 << 0)
  /// Copy the member's data aside.
  static let salvage = RepairPlan(rawValue: 1 << 1)
  /// Start a stopped member.
  static let restart = RepairPlan(rawValue: 1 << 2)
  /// Let Patroni delete the member's data and copy the leader's.
  static let reinit = RepairPlan(rawValue: 1 << 3)
  /// Let pg_rewind overwrite writes that the leader does not have.
  static let rewind = RepairPlan(rawValue: 1 << 4)
  /// Move the data directory away manually, if Patroni is not running.
  static let rebuild = RepairPlan(rawValue: 1 << 5)
  /// Restore a backup, as the data is unusable and there is no leader to copy from.
  static let restore = RepairPlan(rawValue: 1 << 6)

  /// The steps that delete writes which exist only on this member.
  static let destructive: RepairPlan = [.reinit, .rewind, .rebuild]
}

// MARK: - The decision

extension RepairState {
  var plan: RepairPlan {
    guard !isHealed else { return [] }
    var plan = repair
    let isDataInReach = hasCommitsBeyondFork == true || !condition.isGood && condition != .unknown && !isRepairOrdered
    if holdsUniqueWrites, isDataInReach, !isReplaced, !codes.contains(.dataDirectoryLost) { plan.insert(.salvage) }
    return plan
  }

  /// The repair itself, without saving data first.
  private var repair: RepairPlan {
    switch condition {
    case .leader: hasDamagedData && !isLeaderHealthy ? .restore : []
    case .streaming, .unknown: []
    case .primary: isLeader ? [] : .fence
    case .running: hasUnusableData ? newData : canRestartHelp ? .restart : []
    case .diverged: newData
    case .startFailed: afterFailedStart
    case .down, .unreachable: afterStop
    }
  }

  /// A restart can make a member replicate again, unless its login is refused, it gets no connection or a setting is wrong.
  private var canRestartHelp: Bool {
    // A rebuild or a rewind that is under way ends with a start of its own.
    guard codes.contains(.replicationBroken), !isRepairOrdered else { return false }
    return !isLoginRefused && !cannotConnect && startFailure != .environment
  }

  /// A stopped member is started; its data is replaced only if it is known to be unusable.
  private var afterStop: RepairPlan {
    if isForeign { return newData.isDisjoint(with: .destructive) ? [] : [.rebuild, .reinit] }
    if hasDamagedData { return newData.union(.restart) }
    return cannotFollow && !newData.isEmpty ? [.restart, .reinit] : .restart
  }

  /// If a server does not start because of settings or a full disk, its data is kept.
  private var afterFailedStart: RepairPlan {
    if codes.contains(.diskFull) || startFailure == .environment, !hasDamagedData, !isForeign { return .restart }
    return isUnusableShown ? newData : newData.union(.restart)
  }

  /// The ways to copy the leader's data; none if there is no working leader, or if the member is the leader itself.
  private var newData: RepairPlan {
    guard !isLeader, isLeaderHealthy || isLeaderReported && isBehindForGood else {
      return hasDamagedData ? .restore : []
    }
    guard !isRepairOrdered, !isReplaced else { return [] }
    var plan: RepairPlan = condition.isStopped && !isAgentAlive ? .rebuild : .reinit
    if canRewind { plan.insert(.rewind) }
    return plan
  }

  /// Whether the member can never follow a leader with its data, and nothing suggests that its data is the right one.
  private var isBehindForGood: Bool {
    (hasUnusableData || condition == .diverged || startFailure == .data)
      && codes.isDisjoint(with: [.systemIDMismatch, .standbyAhead])
  }

  /// pg_rewind needs undamaged data that has only diverged, and must not have failed before.
  private var canRewind: Bool {
    let isSplit = codes.contains(.timelineSplit) || condition == .diverged
    return isSplit && !hasDamagedData && !isForeign && !condition.isStopped
      && codes.isDisjoint(with: [.rewindFailed, .rewindImpossible, .walRemoved, .standbyAhead])
  }
}
