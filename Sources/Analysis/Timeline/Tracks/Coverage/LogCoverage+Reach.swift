import Algorithms
import Model

extension LogCoverage {
  /// How far the lines about one subject are complete, which decides what a gap in its track means.
  struct Reach: Sendable {
    let logEnd: Instant
    /// The seconds for which a line speaks for its writer where the next ones may have been left out.
    fileprivate let grace: Double
    /// Whether lines may be missing after any line.
    fileprivate var isSelection: Bool
    fileprivate var cuts: [Period]
    /// The first line of a log that begins in the middle.
    fileprivate var beginning: Instant?
    /// Where a person has ended the block of lines.
    fileprivate var authorsEnd: Instant?

    /// Up to when the input has all of the subject's lines that follow an instant.
    func completeUntil(after instant: Instant) -> Instant {
      if let beginning, instant + grace < beginning { return instant }
      let nextCut: Period? = cuts[cuts.partitioningIndex { $0.upperBound > instant }...].first
      let limits: [Instant?] = [
        logEnd, nextCut?.lowerBound, isSelection ? instant + grace : nil, authorsEnd.map { $0 + grace },
      ]
      return max(instant, limits.compacted().min() ?? logEnd)
    }
  }

  /// The reach of what all sources show together.
  var reach: Reach {
    Reach(logEnd: whole.upperBound, grace: timing.ttl, isSelection: routine.isSearchResult, cuts: cuts)
  }

  /// The reach of the source of a subject's lines; `isRegular` says that the subject logs in every round.
  func reach(of source: SourceID?, isRegular: Bool = false) -> Reach {
    guard let source else { return reach }
    let authorsEnd: Instant? = isBlock(source) ? times(of: source).last : nil
    return Reach(
      logEnd: whole.upperBound,
      grace: routine.isSearchResult ? timing.ttl : timing.slowRound,
      isSelection: routine.isSearchResult || sources[source]?.isInPieces == true,
      cuts: cuts,
      beginning: isRegular ? times(of: source).first : nil,
      authorsEnd: authorsEnd
    )
  }

  /// Whether no search and no cut can have removed lines between an instant and the end of the log.
  func isComplete(since instant: Instant) -> Bool { reach.completeUntil(after: instant) >= whole.upperBound }

  /// Whether the input has all lines that a source wrote after one of them, up to the end of the log.
  package func isComplete(after line: Occurrence) -> Bool {
    reach(of: line.source).completeUntil(after: line.at) >= whole.upperBound
  }

  /// Whether the lines in which a member's agent gives its orders may be in a file, or have been left out by a search.
  package func mayLackOrders(ofAgentOf member: String) -> Bool {
    routine.isSearchResult || inFiles.agents.contains(member)
  }

  /// Whether a person has chosen where the lines of a source end, so that their end shows nothing about their writer.
  func isBlock(_ source: SourceID) -> Bool { sources[source]?.isBlock == true }
}
