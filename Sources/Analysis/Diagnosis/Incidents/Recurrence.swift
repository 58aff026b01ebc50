import Algorithms
import Model

/// Joins the incidents of a trouble that keeps returning, and keeps that incident open between its rounds.
struct Recurrence {
  let observations: Observations

  /// What the rounds of one trouble have in common.
  private struct Fault: Hashable {
    let kind: Disturbance.Kind
    let member: String?
    let isShortage: Bool

    /// Nil for a change of the leader or a stop of the whole stack, each of which has its own story.
    init?(of draft: IncidentDraft) {
      guard draft.changes.isEmpty, draft.stackStop == nil else { return nil }
      let parts = draft.disturbances
      let main =
        parts.first(where: \.stopsWrites) ?? parts.first(where: \.isTrigger) ?? parts.first { $0.kind != .client }
        ?? parts[0]
      (kind, member) = (main.kind, main.member)
      isShortage = main.isShortage || kind == .poolerFailing && main.evidence.allSatisfy { $0.reason == .tooMany }
    }

    func rounds(in draft: IncidentDraft) -> [Window] {
      draft.disturbances.filter { $0.kind == kind && $0.member == member }.map(\.window)
    }

    /// A resource that runs out again was never freed, while two other failures may be chance or a test.
    var fewestRounds: Int { isShortage ? 2 : 3 }
  }

  /// `drafts` and the result are in time order.
  func joined(_ drafts: [IncidentDraft]) -> [IncidentDraft] {
    var series: [(fault: Fault?, drafts: [IncidentDraft])] = []
    var running: [Fault: Int] = [:]
    for draft in drafts {
      let fault = isRequested(draft) ? nil : Fault(of: draft)
      // A shortage goes on beside other trouble, but not beyond a restart or a failover.
      let isRestart = draft.disturbances.contains(where: \.stopsWrites)
      running = running.filter { $0.key == fault || fault?.isShortage == true || $0.key.isShortage && !isRestart }
      if let fault, let index = running[fault], let end = series[index].drafts.last?.serviceEnd,
        draft.start <= end + Horizon.recurrence
      {
        series[index].drafts.append(draft)
        continue
      }
      if let fault { running[fault] = series.count }
      series.append((fault, [draft]))
    }
    return series.enumerated().flatMap { index, part in
      part.fault.map { incidents(of: $0, part.drafts, mayReturn: running[$0] == index) } ?? part.drafts
    }.sorted { $0.start < $1.start }
  }

  private func isRequested(_ draft: IncidentDraft) -> Bool {
    let onset = Window(from: draft.start, to: draft.start).widened(bySeconds: Slack.report)
    return observations.first(.restartOrder, in: onset) != nil
  }

  private func incidents(of fault: Fault, _ drafts: [IncidentDraft], mayReturn: Bool) -> [IncidentDraft] {
    let rounds = drafts.flatMap(fault.rounds)
    guard let first = rounds.first, let last = rounds.last else { return drafts }
    // The rounds of one incident may be only the stages of its recovery.
    let isLongLoop = rounds.count >= fault.fewestRounds && last.from >= first.from + Horizon.recent
    let isRecurring = drafts.count >= fault.fewestRounds || drafts.count == 1 && isLongLoop
    let isStillFull =
      fault.kind == .diskFull && last.to.map { observations.hasWritten(fault.member, after: $0) } != true
    guard isRecurring || isStillFull else { return drafts }
    var whole = drafts[0]
    for next in drafts.dropFirst() { whole.append(round: next) }
    let pauses = rounds.adjacentPairs().map { $1.from.seconds(since: $0.to ?? $0.from) }
    let lastSeen = last.to ?? observations.lastAt
    guard mayReturn, lastSeen.isDated, observations.lastAt < lastSeen + Horizon.probation(after: pauses) else {
      return [whole]
    }
    whole.probation = Probation(rounds: rounds.count, lastAt: last.from)
    // Otherwise its status would change with every round, and each change sends an alert.
    if fault.isShortage { whole.serviceEnd = nil }
    return [whole]
  }
}

/// A trouble that has not yet stayed away for long enough to be over.
struct Probation: Hashable, Sendable {
  let rounds: Int
  /// When its last round began.
  let lastAt: Instant

  /// Can follow "but".
  var clause: String {
    guard rounds > 1 else { return "no line shows a write since the disk was full" }
    return "the trouble keeps returning: \(rounds) times, last at \(lastAt.timeOfDay.prefix(8))"
  }
}
