import Algorithms
import Clocks
import Model

/// What one line says about who leads, whatever other lines say.
enum LeadClaim {
  // The member's own agent, the best witness
  case takes, founds, holds, leaves
  /// The member had led before this line.
  case held
  // Other witnesses, which count where that agent's log is missing
  case isNamed, isPromoted, isListed, isAnnounced, passesCheck, failsCheck

  static let kinds: [EventKind] =
    [
      .leaderAcquired, .bootstrapSucceeded, .agentHeartbeat, .agentLockOwner, .rewindStarted, .cloneStarted,
      .cloneFailed, .rewindFailed, .operatorAnswered,
      .promotionRequested, .timelineSelected, .serverReady, .clusterMemberListed, .proxyServerUp, .proxyServerDown,
    ] + ofPast
  static let ofPast: [EventKind] = [
    .leaderReleased, .leaderDemoting, .leaderDemoted, .leaderLost, .leaderRenewFailed, .leaderKept, .dcsFailsafe,
    .serverCrashRecovery, .candidatePeerUnreachable,
  ]

  static func of(_ line: Occurrence, _ directory: MemberDirectory) -> (claim: LeadClaim, member: String)? {
    func about(_ member: String?, _ claim: LeadClaim) -> (LeadClaim, String)? { member.map { (claim, $0) } }
    return switch line.kind {
    case .leaderAcquired: about(line.member, .takes)
    case .bootstrapSucceeded: about(line.member, .founds)
    case .agentHeartbeat where line.isLeaderHeartbeat: about(line.member, .holds)
    case .agentHeartbeat, .agentLockOwner, .rewindStarted, .cloneStarted, .cloneFailed:
      about(line[.leader].flatMap(directory.canonical), .isNamed)
    case .rewindFailed where line.reason != .unreachable: about(line[.leader].flatMap(directory.canonical), .isNamed)
    case .leaderReleased, .leaderDemoting, .leaderDemoted: about(line.member, .leaves)
    case .leaderLost, .leaderRenewFailed, .leaderKept, .dcsFailsafe: about(line.member, .held)
    case .candidatePeerUnreachable where line.isFailedFailsafe: about(line.member, .held)
    // Patroni runs single-user recovery only on a server that stopped as a primary.
    case .serverCrashRecovery where line.reason == .singleUser: about(line.member, .held)
    case .promotionRequested, .timelineSelected, .serverReady: about(line.member, .isPromoted)
    case .clusterMemberListed where line.statedRole == .leader: about(line.member, .isListed)
    case .operatorAnswered where line.announcesLeader: about(line.member, .isAnnounced)
    case .proxyServerUp: about(line[.server].flatMap(directory.canonical), .passesCheck)
    case .proxyServerDown: about(line[.server].flatMap(directory.canonical), .failsCheck)
    default: nil
    }
  }
}

extension Occurrence {
  /// Whether patronictl reports that a switchover or a failover has made the line's member the leader.
  var announcesLeader: Bool {
    guard kind == .operatorAnswered, [.switchover, .failover].contains(action) else { return false }
    return self[.member] != nil && self[.error] == nil
  }

  var isLeaderHeartbeat: Bool { kind == .agentHeartbeat && (statedRole == .leader || statedRole == .standbyLeader) }

  /// Whether an agent's line shows that it logs more than warnings; other lines without a level may be the rest of one.
  var isVerbose: Bool {
    event.level.map { $0 < .warning }
      ?? [.agentHeartbeat, .agentLockOwner, .leaderAcquired, .leaderRenewed].contains(kind)
  }
}
