import Algorithms
import Model

/// Joins the incidents of a trouble that keeps returning by the rule of `TroubleRounds`, and keeps the result open between them.
struct Recurrence: ReadsObservations {
  let observations: Observations
  /// The last incidents of lines that were discarded, in time order.
  let precedents: [Precedent]

  /// Incidents in a row that have the same fault.
  private struct Series {
    var outline: Outline
    var precedents: [Precedent] = []
    var drafts: [IncidentDraft] = []
  }

  /// `drafts` and the result are in time order.
  func joined(_ drafts: [IncidentDraft]) -> [IncidentDraft] {
    let (fresh, told) = drafts.map(withoutToldRounds).partitioned(by: \.isTold)
    let singles =
      precedents.map { Series(outline: $0.outline, precedents: [$0]) }
      + fresh.map { Series(outline: outline(of: $0), drafts: [$0]) }
    var series: [Series] = []
    var running: [Outline.RecurringFault: Int] = [:]
    for next in singles {
      let fault = next.outline.fault
      running = running.filter { !next.outline.interrupts(series[$0.value].outline) }
      if let index = fault.flatMap({ running[$0] }),
        TroubleRounds.isReturn(at: next.outline.start, after: series[index].outline.end)
      {
        series[index].outline.append(next.outline)
        series[index].precedents += next.precedents
        series[index].drafts += next.drafts
        continue
      }
      if let fault { running[fault] = series.count }
      series.append(next)
    }
    let joined = series.enumerated().flatMap { incidents(of: $1, mayReturn: running.values.contains($0)) }
    return (told + joined).sorted { $0.start < $1.start }
  }

  private func outline(of draft: IncidentDraft) -> Outline {
    let onset = Window(from: draft.start, to: draft.start).widened(bySeconds: Slack.report)
    let order = observations.tracks.restartOrder(for: draft.disturbances.first?.member, in: onset)
    return Outline(of: draft, isRequested: order != nil)
  }

  /// The events that stay after a cut may show the last rounds of a finished incident once more.
  private func withoutToldRounds(_ draft: IncidentDraft) -> IncidentDraft {
    guard !precedents.isEmpty, let fault = outline(of: draft).fault,
      let end = precedents.last(where: { $0.outline.fault == fault && $0.incident.status == .resolved })?.outline.end,
      draft.start <= end
    else { return draft }
    if var rest = draft.keeping({ $0.start > end }), !fault.rounds(in: rest).isEmpty {
      rest.outages.removeAll { $0.at <= end }
      return rest
    }
    var told = draft
    told.isTold = draft.serviceEnd != nil
    return told
  }

  private func incidents(of series: Series, mayReturn: Bool) -> [IncidentDraft] {
    guard var whole = series.drafts.first else { return [] }
    let (fault, rounds) = (series.outline.fault, series.outline.rounds)
    let isStillFull =
      fault?.kind == .diskFull && rounds.last.to.map { conditions.hasWritten(fault?.member, after: $0) } != true
    let isCutInTwo = series.precedents.last?.goesOn(in: whole) == true
    guard series.outline.isRecurring || isStillFull || isCutInTwo else {
      return series.drafts.map { draft in
        var single = draft
        single.outline = outline(of: draft)
        return single
      }
    }
    for next in series.drafts.dropFirst() { whole.append(round: next) }
    (whole.outline, whole.precedents) = (series.outline, series.precedents)
    if series.outline.isRecurring { whole.spells = whole.disturbedTimes }
    guard series.outline.isRecurring || isStillFull, mayReturn, rounds.isExpected(at: log.lastAt) else {
      return [whole]
    }
    whole.probation = Probation(rounds: rounds)
    // Otherwise its status would change with every round, and each change sends an alert.
    if fault?.isShortage == true { whole.serviceEnd = nil }
    return [whole]
  }
}

/// A trouble that has not yet stayed away for long enough to be over.
struct Probation: Hashable, Sendable {
  let rounds: TroubleRounds

  /// Can follow "but".
  var clause: String {
    guard rounds.count > 1 else { return "no line shows a write since the disk was full" }
    return "the problem keeps returning: \(rounds.count) times, last at \(rounds.last.from.timeOfDay.prefix(8))"
  }
}
