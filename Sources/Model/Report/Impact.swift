/// What the incident did to clients.
public struct Impact: Codable, Hashable, Sendable {
  /// The longest write outage.
  public var writeOutage: ImpactWindow?
  public var otherWriteOutages: [ImpactWindow]
  public var readOutage: ImpactWindow?
  public var otherReadOutages: [ImpactWindow]
  /// From the first to the last refused write.
  public var readOnlyWindow: ImpactWindow?
  public var routingOutage: ImpactWindow?
  public var failedWrites: Int?
  public var failedReads: Int?
  public var errors: [ErrorCount]
  public var lostWrites: LostWrites
  public var dualPrimary: DualPrimaryVerdict

  public init(
    writeOutage: ImpactWindow? = nil,
    otherWriteOutages: [ImpactWindow] = [],
    readOutage: ImpactWindow? = nil,
    otherReadOutages: [ImpactWindow] = [],
    readOnlyWindow: ImpactWindow? = nil,
    routingOutage: ImpactWindow? = nil,
    failedWrites: Int? = nil,
    failedReads: Int? = nil,
    errors: [ErrorCount] = [],
    lostWrites: LostWrites,
    dualPrimary: DualPrimaryVerdict
  ) {
    self.writeOutage = writeOutage
    self.otherWriteOutages = otherWriteOutages
    self.readOutage = readOutage
    self.otherReadOutages = otherReadOutages
    self.readOnlyWindow = readOnlyWindow
    self.routingOutage = routingOutage
    self.failedWrites = failedWrites
    self.failedReads = failedReads
    self.errors = errors
    self.lostWrites = lostWrites
    self.dualPrimary = dualPrimary
  }

  /// In time order.
  public var writeOutages: [ImpactWindow] {
    ([writeOutage].compactMap(\.self) + otherWriteOutages).sorted { $0.from < $1.from }
  }

  /// The figure that titles, tables, statistics, metrics and alerts give; nil without an outage.
  public var secondsWithoutWrites: Double? {
    writeOutage.map { _ in (writeOutages.reduce(0) { $0 + $1.countedSeconds } * 1000).rounded() / 1000 }
  }

  /// The most that all outages can have lasted; nil unless each has an upper bound.
  package var mostSecondsWithoutWrites: Double? {
    let bounds = writeOutages.compactMap { $0.isLowerBound ? $0.statedMaximum : $0.duration }
    return bounds.count == writeOutages.count ? bounds.reduce(0, +) : nil
  }

  /// The time without writes in words: `36.3 s`, `1.5 to 11 s` or `at least 1.5 s`; nil if nothing is known of it.
  package var lengthWithoutWrites: String? {
    guard let least = secondsWithoutWrites else { return nil }
    if writeOutages.contains(where: \.isLowerBound) { return boundsText(least, mostSecondsWithoutWrites) }
    guard otherWriteOutages.isEmpty else { return durationText(least) }
    return least >= 0.05 ? briefDurationText(least) : nil
  }

  /// Whether the log proves lost writes or two primaries.
  public var isDataHarmed: Bool { lostWrites.verdict == .confirmed || dualPrimary == .proven }

  /// Whether a line points to lost writes; a loss that is only not ruled out has a lower bound of 0.
  package var isLossSuspected: Bool { lostWrites.verdict == .possible && lostWrites.lower != 0 }

  private enum CodingKeys: String, CodingKey {
    case writeOutage = "write_outage"
    case otherWriteOutages = "other_write_outages"
    case readOutage = "read_outage"
    case otherReadOutages = "other_read_outages"
    case readOnlyWindow = "read_only_window"
    case routingOutage = "routing_outage"
    case failedWrites = "failed_writes"
    case failedReads = "failed_reads"
    case errors
    case lostWrites = "lost_writes"
    case dualPrimary = "dual_primary"
  }
}

/// A time in which clients could not work; its true length is between `minimum` and `maximum`.
public struct ImpactWindow: Codable, Hashable, Sendable {
  public var from: Instant
  public var to: Instant?
  public var duration: Double?
  public var minimum: Double?
  public var maximum: Double?
  public var observedBy: Observer

  public init(
    from: Instant,
    to: Instant? = nil,
    duration: Double? = nil,
    minimum: Double? = nil,
    maximum: Double? = nil,
    observedBy: Observer
  ) {
    self.from = from
    self.to = to
    self.duration = duration
    self.minimum = minimum
    self.maximum = maximum
    self.observedBy = observedBy
  }

  /// Whether the outage started before the log, so that `duration` covers only the logged part.
  public var isOpenAtStart: Bool { maximum == nil && minimum == duration && duration.map { $0 > 0 } ?? false }

  /// Whether `from` is only the last sign of life, and the outage may have started seconds later.
  public var isStartVague: Bool { (maximum == nil || isInferred) && (duration ?? 0) - (minimum ?? .infinity) > 1.5 }

  /// The same for an outage that may have no end, and is then measured up to the end of the log.
  public func isStartVague(inLogUpTo end: Instant?) -> Bool {
    guard to == nil, observedBy != .client, let end, let minimum else { return isStartVague }
    return end.seconds(since: from) - minimum > 1.5
  }

  /// How an outage without an end began, to be followed by `from`: only a client shows the very moment.
  public func stopWords(inLogUpTo end: Instant?) -> String {
    if isStartVague(inLogUpTo: end) { return "stopped some time after" }
    return observedBy == .client ? "stopped at" : "had stopped by"
  }

  /// Whether a gap in all logs hides the end, so that `to` is only the last sign of the outage.
  public var isEndVague: Bool { !isInferred && hasGapAtEnd }

  /// Whether clients may have been without service for longer than `statedDuration`.
  public var isLowerBound: Bool { maximum == nil || isEndVague || isInferred }

  /// Whether its bounds are too far apart for one figure: no client shows its edges, or one that logs only seldom.
  private var isInferred: Bool {
    guard let minimum, let maximum else { return false }
    // Times in whole seconds explain a difference of 2 s.
    guard observedBy == .client else { return maximum - minimum > 2.001 }
    return !hasGapAtEnd && maximum - minimum > Self.widestExactBounds
  }

  private var hasGapAtEnd: Bool { (maximum ?? 0) - (duration ?? .infinity) >= 60 }

  /// The bounds of a client that logs every 5 s are this far apart, in seconds.
  private static let widestExactBounds: Double = 12

  /// The length that reports print: the proven minimum, unless both edges are known.
  public var statedDuration: Double? { duration.map { isLowerBound ? minimum ?? $0 : $0 } }

  /// The upper bound that reports print beside the lower one.
  package var statedMaximum: Double? { isInferred ? maximum : nil }

  /// The same, or how long it has lasted so far.
  public var countedSeconds: Double { statedDuration ?? minimum ?? 0 }

  private enum CodingKeys: String, CodingKey {
    case from, to
    case duration = "duration_s"
    case minimum = "min_s"
    case maximum = "max_s"
    case observedBy = "observed_by"
  }
}

/// An error message and how often clients got it.
public struct ErrorCount: Codable, Hashable, Sendable {
  public var text: String
  public var count: Int

  public init(text: String, count: Int = 0) {
    self.text = text
    self.count = count
  }
}
