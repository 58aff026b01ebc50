/// The third stage: whether a missing line means that a program has stopped, or only its log.
public struct Silences: Sendable, ReadsTracks {
  let tracks: ClusterTracks
}

/// The fourth stage: how each leader was lost and replaced, and what its successor had received.
public struct Changes: Sendable, ReadsSilences {
  let silences: Silences
}

/// The fifth stage: what holds for each member, proxy, pooler and the DCS when the log ends.
public struct Conditions: Sendable, ReadsChanges {
  let changes: Changes
}

// A rule holds the last stage that it needs. These protocols give it the earlier ones, and nothing gives it a later one.

protocol ReadsTracks { var tracks: ClusterTracks { get } }
protocol ReadsSilences: ReadsTracks { var silences: Silences { get } }
protocol ReadsChanges: ReadsSilences { var changes: Changes { get } }
protocol ReadsConditions: ReadsChanges { var conditions: Conditions { get } }

extension ReadsTracks { var log: IdentifiedLog { tracks.log } }
extension ReadsSilences { var tracks: ClusterTracks { silences.tracks } }
extension ReadsChanges { var silences: Silences { changes.silences } }
extension ReadsConditions { var changes: Changes { conditions.changes } }
