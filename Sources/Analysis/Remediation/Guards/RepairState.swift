import Diagnosis
import Model

/// All facts that decide which repair is advised for a member.
///
/// The decision is a pure function of these few values, so that a test can check every combination.
struct RepairState: Hashable, Sendable {
  /// The findings about this member.
  var codes: Set<FindingCode> = []
  var condition: MemberCondition
  /// Whether it was the last holder of the leader lock; the data of such a member is never deleted.
  var isLeader: Bool = false
  /// Whether the log shows another member as a working leader to copy from.
  var isLeaderHealthy: Bool = true
  /// Whether a leader is likely enough for a step that has it checked first.
  var isLeaderReported: Bool = false
  var lostWrites: LostWritesVerdict = .unknown
  var isPaused: Bool = false
  /// Whether the log shows that the member was repaired and replicates again.
  var isHealed: Bool = false
  /// Whether a reinit has been requested.
  var isRepairOrdered: Bool = false
  /// Whether it was the primary before the incident and has been replaced.
  var isOldPrimary: Bool = false
  var startFailure: StartFailure = .none
  /// Whether there is nothing but a shutdown checkpoint after the fork.
  var isSplitHarmless: Bool = false
  /// Whether Patroni is running there, which a reinit needs.
  var isAgentAlive: Bool = true
  /// Whether the upstream refuses its replication login, which a restart does not change.
  var isLoginRefused: Bool = false
  /// Whether it gets no connection to its upstream or is refused a stream, which a restart does not change either.
  var cannotConnect: Bool = false
  /// Whether its last word is that it has diverged or lacks WAL, even if it has stopped since.
  var cannotFollow: Bool = false
  /// By its WAL, which overrules what the log suggests; nil if that was not read.
  var hasCommitsBeyondFork: Bool?
  /// Whether it waits for a person to bring it back, and nothing proves that its successor has all of its commits.
  var isLossOpen: Bool = false

  /// Findings that mean that the member cannot follow the leader with its own data.
  static let unusableData: Set<FindingCode> = [
    .walRemoved, .standbyAhead, .rewindFailed, .timelineSplit, .dataDirectoryLost, .walCorrupt, .historyFileInvalid,
    .controlFileRewritten, .systemIDMismatch,
  ]

  /// Findings that mean that the data is lost or damaged.
  static let damagedData: Set<FindingCode> = [
    .dataDirectoryLost, .walCorrupt, .historyFileInvalid, .controlFileRewritten,
  ]

  var hasUnusableData: Bool { cannotFollow || !codes.isDisjoint(with: Self.unusableData) }

  /// Whether the data and the record in the DCS belong to different clusters; Patroni exits until that is corrected.
  var isForeign: Bool { codes.contains(.systemIDMismatch) }

  var hasDamagedData: Bool { !codes.isDisjoint(with: Self.damagedData) }

  /// Whether a line shows that the data has diverged, is damaged or lacks its WAL; a failed start alone does not.
  var isUnusableShown: Bool {
    hasUnusableData || condition == .diverged || startFailure == .data || codes.contains(.rewindImpossible)
  }

  /// Whether it already has new data from a rewind or reinit, and has not failed again.
  var isReplaced: Bool {
    !codes.isDisjoint(with: [.reinitRan, .rewindRan]) && !cannotFollow && condition != .diverged
      && condition != .startFailed && hasCommitsBeyondFork != true
  }

  /// Whether the log suggests that clients were told of writes that only this member has.
  var hasSignOfLostWrites: Bool {
    if let hasCommitsBeyondFork { return hasCommitsBeyondFork }
    return lostWrites == .confirmed || lostWrites == .possible || condition == .primary
      || !codes.isDisjoint(with: [.dualPrimary, .writesLost, .writesAtRisk, .standbyAhead])
  }

  /// Whether the member may have acknowledged writes that exist nowhere else.
  var holdsUniqueWrites: Bool {
    if let hasCommitsBeyondFork { return hasCommitsBeyondFork }
    // The rewind has discarded them, even if the member then lacks the WAL to start.
    if condition == .startFailed, codes.isSuperset(of: [.rewindRan, .walRemoved]) { return false }
    // A member that needs a rewind has diverged, even if no line shows where.
    let isSplit =
      !codes.isDisjoint(with: [.timelineSplit, .rewindImpossible, .rewindFailed]) || condition == .diverged
    if isSplit, !isSplitHarmless { return true }
    if codes.contains(.standbyAhead) || condition == .primary { return true }
    let mayMiss =
      lostWrites == .confirmed || lostWrites == .possible || isLossOpen && !isSplitHarmless
      || !codes.isDisjoint(with: [.dualPrimary, .writesLost, .writesAtRisk])
    return mayMiss && (isOldPrimary || isSplit)
  }
}
