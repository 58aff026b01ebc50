import Algorithms
import Model

/// The parts of the timeline that fall into an incident.
extension IncidentFacts {
  public func episode(_ trouble: Sign, of member: String? = nil, in span: Window? = nil) -> Episode? {
    tracks.episode(trouble, of: member, in: span ?? window)
  }

  /// The part of a trouble that is not another member's, if it began by the onset.
  func episodeOnPath(_ trouble: Sign) -> Episode? {
    let overcome = change?.acquiredAt ?? milestones.writableAt ?? window.to
    let all = episode(trouble, in: Window(from: window.from, to: overcome))
    let own = subject == nil || kind == .bootstrapFailure ? all : all?.on(subject, nil)
    return own.flatMap { !draft.isReplicaOnly && isAfterOnset($0.first.at) ? nil : $0 }
  }

  public func has(_ trouble: Sign, of member: String? = nil, in span: Window? = nil) -> Bool {
    tracks.has(trouble, of: member, in: span ?? window)
  }

  func first(_ step: Sign, of member: String? = nil, in span: Window? = nil) -> Occurrence? {
    observations.tracks.first(step, of: member, in: span ?? window)
  }

  func last(_ step: Sign, of member: String? = nil, in span: Window? = nil) -> Occurrence? {
    observations.tracks.last(step, of: member, in: span ?? window)
  }

  /// Agents that the proxy's checks did not reach while their servers kept running.
  var agentAbsences: [AgentAbsence] {
    tracks.proxies.transitions.within(window).compactMap { AgentAbsence(at: $0.by, tracks: observations.tracks) }
  }

  /// The silence of the old primary's agent in which another member took over.
  var silence: MemberSilence? {
    draft.changes.first.flatMap { silences.silence(ofPrimary: $0.oldPrimary, around: $0.acquiredAt) }
  }

  /// The old primary's loss of its lock, if that is why it stepped down.
  var lostLock: LostLock? {
    guard let member = oldPrimary, !draft.has(.leaderWithoutStore),
      let step = first(.demoted, of: member), step.reason == .renewFailed
    else { return nil }
    return tracks.lostLock(before: step)
  }

  /// The leader that was replaced because its agent or its whole host stood still.
  public var frozenLeader: String? {
    guard let member = draft.changes.first?.oldPrimary else { return nil }
    let hasWoken = silence.map { $0.hasResumed && $0.isDead != true }
    return hasWoken ?? tracks.hasLostLockInStandstill(member, in: window) ? member : nil
  }

  /// The synchronous standbys at the fault; nil without synchronous mode, or if the member was one of them or led.
  func synchronousStandbys(besides member: String) -> [String]? {
    let names: [String]? = tracks.synchronousStandbys(upTo: milestones.faultAt ?? start)
    return member == oldPrimary || names?.contains(member) == true ? nil : names
  }

  /// The last line in which the DCS refuses an agent's request.
  var storeRefusal: Occurrence? { episode(.storeRefusal)?.last }

  /// The fork between a member and the leader that it should follow.
  func fork(of member: String) -> TimelineFork {
    let loss = draft.changes.last { $0.oldPrimary == member }
    let span = Window(from: loss?.faultAt ?? start - Slack.stamp, to: window.to)
    return TimelineFork(
      of: member,
      in: span,
      replacedAt: loss?.acquiredAt,
      isLastLost: loss != nil && loss == change,
      observations.changes
    )
  }

  /// The forks beyond which lost members have WAL, the old primary's first.
  var splits: [TimelineFork] {
    // A standby that was ahead of the new primary is rewound, too.
    let rewound = draft.changes.isEmpty ? [] : changes.discardingRewinds(in: window).compactMap(\.member)
    return ([change?.oldPrimary].compactMap(\.self) + draft.lostMembers + rewound).distinct.map(fork).filter(\.isSplit)
  }

  var timelineIDs: TimelineIDs? { change.map { TimelineIDs(of: $0, in: window, observations.tracks) } }

  var promotionStall: PromotionStall? {
    guard let elected = milestones.leaderElectedAt, let writable = milestones.writableAt,
      let member = change?.newPrimary ?? newPrimary
    else { return nil }
    return PromotionStall(of: member, from: elected, to: writable, observations.tracks)
  }

  var lockRelease: LockRelease {
    guard let change, let free = milestones.lockFreeAt else { return .unknown }
    return changes.lockRelease(in: change, freeAt: free)
  }
}
