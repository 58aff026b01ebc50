public import Model

/// Options for correlation.
public struct CorrelationOptions: Hashable, Sendable {
  /// Seconds without symptoms before a recurring problem counts as a new incident.
  public var quietPeriod: Double

  /// Settings for which every write outage is recalculated; of repeated settings only the last one counts.
  public var hypotheses: [HypotheticalSetting]

  /// Where the logs were read from, for lines that do not say so.
  public var origin = Origin()

  /// What files beside the logs, or pasted with them, say about the clusters.
  public var configured: [ConfiguredCluster] = []
  /// What earlier lines have shown that are no longer held; nil if there were none.
  public var earlier: CorrelationContext?

  /// Whether more lines follow, so that the end of these is not the end of the log.
  public var goesOn = false
  /// By which the rules for its bugs are chosen.
  package var patroniVersion: String?
  /// The troubles that earlier lines left open.
  package var openTroubles: [RuleEpisode] = []
  /// The lasting troubles of earlier lines.
  package var earlierRisks: [Incident] = []
  /// The last other incidents of earlier lines, in time order.
  package var precedents: [Precedent] = []
  /// What the cluster answered after the last line.
  package var present: Present?
  /// What earlier runs of `check` have counted in this cluster.
  package var countedLosses: [CountedLoss] = []

  public init(quietPeriod: Double = 30, hypotheses: [HypotheticalSetting] = []) {
    self.quietPeriod = quietPeriod
    self.hypotheses = hypotheses.enumerated().filter { index, setting in
      !hypotheses.dropFirst(index + 1).contains { $0.name == setting.name }
    }.map(\.element)
  }
}

/// What an earlier part of a log has shown about the cluster.
public struct CorrelationContext: Hashable, Sendable {
  public var clusterName: String?
  public var settings: [ObservedSetting]
  /// The members whose own logs have appeared.
  public var heardMembers: Set<String>
  /// When the members were lost that incidents have taken out of service and that had not come back.
  public var losses: [String: Instant]
  /// The last states of lost members whose heartbeats prove no return, because they may be unable to replicate.
  public var doubted: [String: MemberState]
  /// Whether a long silence lies between, in which anything may have begun.
  package var isBeforeSilence = false

  public init(
    clusterName: String?,
    settings: [ObservedSetting],
    heardMembers: Set<String>,
    losses: [String: Instant] = [:],
    doubted: [String: MemberState] = [:]
  ) {
    self.clusterName = clusterName
    self.settings = settings
    self.heardMembers = heardMembers
    self.losses = losses
    self.doubted = doubted
  }
}
