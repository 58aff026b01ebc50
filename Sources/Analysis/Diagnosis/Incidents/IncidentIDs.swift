import Model

/// Names each incident after a line from before it, since later lines change its kind and move its start.
///
/// That line is the leader's last heartbeat. A start is moved only within the silence that follows a heartbeat, or by
/// less than a second.
struct IncidentIDs {
  private let tracks: ClusterTracks
  private let heartbeats: [Occurrence]

  init(_ tracks: ClusterTracks) { (self.tracks, heartbeats) = (tracks, tracks.heartbeatsOfLeaders) }

  /// `all` are in time order; a second incident after one heartbeat is named after its own first line.
  func ids(of all: [IncidentFacts], besides taken: Set<String>) -> [String] {
    var taken: Set<String> = taken
    return all.enumerated().map { number, facts in
      let lines: [Occurrence?] = [
        heartbeat(before: facts.start), facts.draft.disturbances.flatMap(\.evidence).min { $0.index < $1.index },
      ]
      let id: String =
        lines.lazy.compactMap { $0.map(tracks.incidentID) }.first { !taken.contains($0) }
        ?? Incident.identifier(after: facts.start.milliseconds, in: "\(number)")
      taken.insert(id)
      return id
    }
  }

  private func heartbeat(before start: Instant) -> Occurrence? {
    heartbeats.last(upTo: start + Slack.burst).flatMap { start < $0.at + Horizon.recent ? $0 : nil }
  }
}
