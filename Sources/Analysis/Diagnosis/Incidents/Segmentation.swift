import Algorithms
import Model

/// Groups problems into incidents.
///
/// An independent cause after clients work again starts a new incident; a mere symptom within the quiet period still
/// belongs to the old one.
struct Segmentation: ReadsObservations {
  let observations: Observations
  let writes: WritesTrack
  /// Seconds without symptoms before a recurring problem counts as a new incident.
  let quietPeriod: Double
  /// A member that appears later may be any other one and not the unnamed former primary, in seconds.
  private static let absence = 900.0

  func drafts(from disturbances: [Disturbance]) -> [IncidentDraft] {
    var drafts: [IncidentDraft] = grouped(triggers: disturbances.filter(\.isTrigger))
    // Symptoms come in time order, so an incident that is too old for one is too old for all later ones.
    var recent = Array(drafts.indices)
    for symptom in disturbances where !symptom.isTrigger {
      recent.removeAll { drafts[$0].serviceEnd.map { $0 + max(Slack.stamp, quietPeriod) < symptom.start } ?? false }
      let index = home(of: symptom, among: recent, in: drafts)
      if index == nil { recent.append(drafts.count) }
      add(symptom, to: index, in: &drafts)
    }
    let outages = Set(disturbances.filter { $0.kind == .client }.map(\.window))
    for index in drafts.indices { drafts[index].assignedOutages = outages }
    return withOutages(drafts.filter(isIncident).sorted { $0.start < $1.start })
  }

  /// A lost member's trouble may continue an incident of any age; any other cause only a recent one.
  private func grouped(triggers: [Disturbance]) -> [IncidentDraft] {
    let reach: Double = max(Horizon.recurrence, quietPeriod)
    var drafts: [IncidentDraft] = []
    var recent: [Int] = []
    for trigger in triggers {
      recent.removeAll { drafts[$0].serviceEnd.map { $0 + reach < trigger.start } ?? false }
      var overcome: Instant?
      let index: Int? =
        trigger.affectsOnlyReplica || trigger.kind == .diskFull
        ? drafts.lastIndex { joins(trigger, $0, &overcome) } : recent.last { joins(trigger, drafts[$0], &overcome) }
      add(trigger, to: index, in: &drafts)
      let changed: Int = index ?? drafts.count - 1
      if !recent.contains(changed) { recent.insert(changed, at: recent.partitioningIndex { $0 > changed }) }
    }
    return drafts
  }

  /// Gives each outage to one incident: that of its lost primary, its client's failures, another link, or its time.
  ///
  /// An outage that is left over opens an incident.
  private func withOutages(_ drafts: [IncidentDraft]) -> [IncidentDraft] {
    var byNumber: [Int?: Int] = [:]
    var byClient: [Occurrence?: Int] = [:]
    for (index, draft) in drafts.enumerated() {
      for disturbance in draft.disturbances {
        byNumber[disturbance.number] = index
        if disturbance.kind == .client { byClient[disturbance.evidence.first] = index }
      }
    }
    var drafts = drafts
    for outage in writes.outages {
      let broken = outage.breaks.filter { $0.link == .server } + outage.breaks
      let client = outage.client.flatMap { byClient[$0.lastGood ?? $0.failures.first] }
      let owners = broken.compactMap { byNumber[$0.disturbance] }
      let owner =
        (broken.first?.link == .server ? owners.first : client) ?? owners.first
        ?? drafts.lastIndex {
          $0.trouble.overlaps(outage.window) && (!$0.isReplicaOnly || outage.client == nil && outage.landmark == nil)
        }
      if let owner {
        drafts[owner].outages.append(outage)
        if outage.window.to == nil, outage.landmark != nil { drafts[owner].serviceEnd = nil }
      } else if let landmark = outage.landmark {
        drafts.append(IncidentDraft(landmark, serviceEnd: outage.window.to))
        drafts[drafts.count - 1].outages = [outage]
      }
    }
    return drafts.sorted { $0.start < $1.start }
  }

  /// Adds a problem to the incident at an index, or begins a new one with it.
  private func add(_ disturbance: Disturbance, to index: Int?, in drafts: inout [IncidentDraft]) {
    guard let index else {
      return drafts.append(IncidentDraft(disturbance, serviceEnd: writes.recovery(from: disturbance)))
    }
    drafts[index].add(disturbance)
    guard !disturbance.affectsOnlyReplica || drafts[index].isReplicaOnly, let end = drafts[index].serviceEnd else {
      return
    }
    drafts[index].serviceEnd = writes.recovery(from: disturbance).map { max(end, $0) }
  }

  /// The incident that a symptom belongs to: one at the same time, else one that ended within the quiet period.
  private func home(of symptom: Disturbance, among recent: [Int], in drafts: [IncidentDraft]) -> Int? {
    func isDuring(_ draft: IncidentDraft) -> Bool {
      let span = Window(from: draft.start - Slack.client, to: draft.serviceEnd?.advanced(bySeconds: Slack.stamp))
      return span.overlaps(symptom.window) && mayHold(draft, symptom)
    }
    // Of two incidents, the earlier one has the symptoms that began before the later one.
    return recent.last { drafts[$0].start - Slack.client <= symptom.start && isDuring(drafts[$0]) }
      ?? recent.last { isDuring(drafts[$0]) }
      ?? recent.last { index in
        guard let end = drafts[index].serviceEnd else { return false }
        let hasNewLeader = !tracks.leadership.terms.after(end + Slack.report).upTo(symptom.start).isEmpty
        if hasNewLeader { return false }
        // Once clients are served again, a fault that is over explains their single errors, but no further outage.
        let hasCause = drafts[index].disturbances.contains { $0.isTrigger && !$0.affectsOnlyReplica }
        let isOutage = symptom.window.seconds ?? .infinity >= Horizon.delay
        if hasCause, isOutage, symptom.start > end + Horizon.calm { return false }
        // Trouble that lasts longer than both the quiet period and the incident is no after-effect.
        let isEcho =
          symptom.window.seconds.map { $0 <= max(quietPeriod, end.seconds(since: drafts[index].start)) }
          ?? (symptom.kind != .client && symptom.start <= end + Horizon.calm
            || !drafts[index].disturbances.contains(where: \.isTrigger))
        return isEcho && symptom.start >= end && symptom.start <= end + quietPeriod && mayHold(drafts[index], symptom)
      }
  }

  /// A replica explains only the readers that it turned away, and commits that wait for it.
  private func mayHold(_ draft: IncidentDraft, _ symptom: Disturbance) -> Bool {
    guard draft.isReplicaOnly else { return true }
    let isOfReads = symptom.kind == .client && writes.outages(overlapping: symptom.window).isEmpty
    if isOfReads, draft.disturbances.contains(where: \.isShortage) { return true }
    let span = Window(from: draft.start - Slack.report, to: symptom.window.to)
    let isReplaced = tracks.synchrony.values.contains {
      !$0.changes.within(symptom.window.widened(bySeconds: Slack.stamp)).isEmpty
    }
    return symptom.kind == .client
      && (isReplaced || tracks.has(.noSynchronousStandby, in: span)
        || tracks.has(.abandonedCommit, in: span))
  }

  /// Whether a cause belongs to an existing incident; `overcome` is for `replicaJoins`.
  private func joins(_ disturbance: Disturbance, _ draft: IncidentDraft, _ overcome: inout Instant?) -> Bool {
    let isOfLostMember =
      disturbance.kind == .diskFull && draft.isReplicaOnly && draft.lostMembers == [disturbance.member]
    if disturbance.affectsOnlyReplica || isOfLostMember { return replicaJoins(disturbance, draft, &overcome) }
    if draft.isReplicaOnly {
      // An agent finds its server stopped and the lock free in the same round.
      let isLeaderless = tracks.shows(.lockRead, disturbance.evidence.first) && disturbance.member == nil
      return isLeaderless && disturbance.start < draft.start + Slack.step
    }
    guard let end = draft.serviceEnd else { return true }
    if disturbance.start <= end + Slack.stamp { return true }
    // Writes have worked in between, and a stop of everything is no round of a trouble that returns.
    let between = Window(from: draft.start - Slack.report, to: disturbance.start + RuntimeTime.stopGrace)
    guard tracks.stackStops.within(between).isEmpty else { return false }
    if disturbance.isCrash, disturbance.start <= end + Horizon.recurrence,
      let last = draft.disturbances.last(where: \.stopsWrites), last.isCrash, last.member == disturbance.member
    {
      return true
    }
    return disturbance.start <= end + quietPeriod && isRepetition(disturbance, of: draft)
  }

  /// Further trouble of a lost member belongs to the incident that lost it, as does trouble while clients still wait.
  ///
  /// `overcome` saves time: the latest loss from which the member is known to have recovered.
  private func replicaJoins(_ disturbance: Disturbance, _ draft: IncidentDraft, _ overcome: inout Instant?) -> Bool {
    guard let member = disturbance.member else { return isMissingMember(draft) }
    if isFormerPrimary(member, of: draft) { return true }
    if draft.lostMembers.contains(member) {
      let loss = draft.lossOf(member)
      if let overcome, loss <= overcome { return false }
      let back = conditions.restoration(of: member, after: loss)
      let isOut = back.map { $0 + Horizon.calm > disturbance.start } ?? true
      if !isOut { overcome = loss }
      return isOut
    }
    let isFull = draft.all(.diskFull).contains { $0.member == member }
    guard !draft.isReplicaOnly || isFull else { return isFed(disturbance, by: draft) }
    return draft.serviceEnd.map { disturbance.start <= $0.advanced(bySeconds: isFull ? Horizon.series : 0) } ?? true
  }

  /// Whether a member that first appears after an unnamed primary was replaced is that primary, now a standby.
  private func isFormerPrimary(_ member: String, of draft: IncidentDraft) -> Bool {
    guard let change = draft.changes.last, Unnamed.name(change.oldPrimary) == nil, change.newPrimary != member,
      let first = log.appearance(of: member)
    else { return false }
    return first >= change.acquiredAt && first.seconds(since: change.acquiredAt) < Self.absence
  }

  /// Whether an unnamed standby is most likely the member that the incident lost.
  private func isMissingMember(_ draft: IncidentDraft) -> Bool {
    draft.lostMembers.contains { conditions.restoration(of: $0, after: draft.lossOf($0)) == nil }
  }

  /// Whether the replica streams from one that failed, or failed at the same moment.
  private func isFed(_ disturbance: Disturbance, by draft: IncidentDraft) -> Bool {
    let isAtOnce = draft.disturbances.contains { abs($0.start.seconds(since: disturbance.start)) < Slack.step }
    let first = Window(from: disturbance.start, to: disturbance.start + ServerTime.replicationTimeout)
    let upstreams =
      tracks.episode(.unreachableUpstream, of: disturbance.member, in: first)?.named(.host).compactMap(
        log.directory.canonical
      ) ?? []
    return isAtOnce || upstreams.contains { draft.lostMembers.contains($0) }
  }

  private func isRepetition(_ disturbance: Disturbance, of draft: IncidentDraft) -> Bool {
    // A demotion for want of the DCS interrupts the primary, too, but only a new loss of the DCS repeats that.
    if let demotion = draft.all(.leaderWithoutStore).last?.evidence.last, disturbance.kind == .primaryInterruption,
      disturbance.start > demotion.at + Slack.report
    {
      return false
    }
    return disturbance.change == nil
      && draft.disturbances.contains { $0.kind == disturbance.kind && $0.member == disturbance.member }
  }

  /// A few short failures of a client without any other sign are no incident.
  private func isIncident(_ draft: IncidentDraft) -> Bool {
    guard draft.isClientsOnly else { return true }
    return draft.hasFailuresOfIncident || draft.unansweredFailures.contains { $0.window.to == nil }
  }
}

extension IncidentDraft {
  /// Whether clients have failed so often or so long that no later write makes it harmless.
  var hasFailuresOfIncident: Bool {
    unansweredFailures.count >= 5
      || disturbances.contains { $0.evidence.count > 3 || $0.window.seconds ?? 0 > ClientTime.timeout }
  }

  fileprivate var unansweredFailures: [Disturbance] {
    disturbances.filter { !$0.evidence.contains(where: \.isStatementError) }
  }

  /// For a primary that was replaced several times, the last time: only a return after that restores it.
  func lossOf(_ member: String) -> Instant {
    if let change = changes.last(where: { $0.oldPrimary == member }) { return change.acquiredAt }
    let own = disturbances.lazy.filter { $0.member == member }.map(\.start)
    return own.first { $0 >= lastRoundAt ?? $0 } ?? own.first ?? start
  }
}
