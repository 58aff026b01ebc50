import Algorithms
import Model

/// The last rule of the grouping: a landmark that lies in no incident opens one, whose cause is unknown.
struct UnclaimedLandmarks {
  let observations: Observations
  let landmarks: [Landmark]

  /// In time order.
  ///
  /// Landmarks that follow each other closely, such as a fork and its rewind, share an incident.
  func drafts(besides incidents: [IncidentFacts]) -> [IncidentDraft] {
    let (all, ofPrimary) = (Cover(incidents), Cover(incidents.filter { !$0.draft.isReplicaOnly }))
    let unclaimed = landmarks.filter { !($0.concernsPrimary ? ofPrimary : all).contains($0.line.at) }
    return unclaimed.chunked { $1.line.at <= $0.line.at + Horizon.series }.compactMap { group in
      let parts = observations.landmarkFinder.disturbances(provenBy: Array(group), number: -1)
      guard let first = parts.first else { return nil }
      let ends = parts.map(\.window.to)
      var draft = IncidentDraft(first, serviceEnd: ends.contains(nil) ? nil : ends.compactMap(\.self).max())
      for part in parts.dropFirst() { draft.add(part) }
      return draft
    }
  }
}

/// The times of incidents.
private struct Cover {
  private let starts: [Instant]
  /// For each incident, the latest end of those up to it, since an open one reaches beyond later ones.
  private let ends: [Instant]

  init(_ incidents: [IncidentFacts]) {
    starts = incidents.map(\.start)
    ends = incidents.map { $0.window.to ?? $0.log.lastAt }.reductions(max)
  }

  func contains(_ instant: Instant) -> Bool {
    let begun = starts.partitioningIndex { $0 > instant + Slack.report }
    return begun > 0 && instant <= ends[begun - 1] + Slack.step
  }
}
