public import Model

/// A promotion that the WAL receiver delayed.
public struct PromotionStall {
  /// Whether the receiver waited for a host name to resolve, which no timeout of PostgreSQL limits.
  public let isNameLookup: Bool
  public let seconds: Double
  public let evidence: [Occurrence?]

  public init?(of member: String, from elected: Instant, to writable: Instant, _ tracks: ClusterTracks) {
    let normal = ServerTime.promotion
    guard writable.seconds(since: elected) > normal else { return nil }
    let span = Window(from: elected, to: writable)
    let occurrences = tracks.log.occurrences
    let failures: [EventKind] = [.replicationConnectFailed, .replicationBroken, .faultNameUnresolved]
    // Recovery had waited for the receiver if redo ends right after its last failure.
    guard let failure = occurrences.last(failures, member: member, in: span),
      let redo = occurrences.first(.recoveryRedoDone, member: member, in: span),
      abs(redo.at.seconds(since: failure.at)) < Slack.stamp, redo.at.seconds(since: elected) > normal
    else { return nil }
    let requested = occurrences.first(.promotionRequested, member: member, in: span.widened(bySeconds: Slack.step))
    isNameLookup = failure.kind == .faultNameUnresolved || failure.reason == .dns
    seconds = writable.seconds(since: elected)
    evidence = [requested, failure, redo]
  }
}
