import Model

extension ClusterTracks {
  /// How far the clocks of two lines may still differ after their times were corrected, in seconds.
  ///
  /// Lines of one input are in order of arrival, so their clocks agree. A clock of another file is bounded only by
  /// lines that depend on each other; without such bounds it is assumed to be right within a few seconds.
  func clockDoubt(between one: Occurrence, _ other: Occurrence) -> Double {
    if one.source == other.source || log.sources[one.source]?.input == log.sources[other.source]?.input { return 0 }
    return max(clockDoubt(of: one.source), clockDoubt(of: other.source))
  }

  private func clockDoubt(of source: SourceID) -> Double {
    guard let clock = log.clocks[source] else { return 0 }
    guard let offset = clock.offset, let lower = clock.lower, let upper = clock.upper else { return Self.usualDoubt }
    return min(Self.maximumDoubt, max(offset - lower, upper - offset))
  }

  /// The assumed error of a clock without bounds, in seconds.
  static let usualDoubt = 2.0
  /// The maximum assumed error of a clock that no line shows to be wrong, in seconds.
  private static let maximumDoubt = 10.0
}
