public import Model

/// The results of Timeline's stages for one log, in the order of the stages.
public final class Observations: Sendable {
  public let log: IdentifiedLog
  public let tracks: ClusterTracks
  public let silences: Silences
  public let changes: Changes
  public let conditions: Conditions

  public convenience init(
    chronology: Chronology,
    sources: [Source],
    origin: Origin = Origin(),
    configured: [ConfiguredCluster] = [],
    known: KnownParts = KnownParts()
  ) {
    self.init(OwnLines(of: chronology, sources: sources, configured: configured, known: known), origin: origin)
  }

  private init(_ own: OwnLines, origin: Origin) {
    log = IdentifiedLog(own, origin: origin) { Observations($0, origin: Origin()) }
    tracks = ClusterTracks(log)
    silences = Silences(tracks: tracks)
    changes = Changes(silences: silences)
    conditions = Conditions(changes: changes)
  }

  package var openOutages: OpenOutages { OpenOutages(conditions: conditions) }
  package var landmarkFinder: LandmarkFinder { LandmarkFinder(conditions: conditions) }
  package var context: TroubleContext { TroubleContext(conditions: conditions) }
}

/// A rule that may read every stage.
public protocol ReadsObservations {
  var observations: Observations { get }
}

extension ReadsObservations {
  public var log: IdentifiedLog { observations.log }
  public var tracks: ClusterTracks { observations.tracks }
  public var silences: Silences { observations.silences }
  public var changes: Changes { observations.changes }
  public var conditions: Conditions { observations.conditions }
}
