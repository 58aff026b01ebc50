public import Model

/// The position at which the upstream's timeline forked off, and how far a member had written beyond it.
public struct TimelineFork {
  /// The size of a shutdown checkpoint record with padding and page header; it leaves no room for clients' data.
  public static let shutdownCheckpointBytes = 160
  private static let segment: UInt64 = 16 << 20

  public let member: String
  /// The bytes of the member's WAL that are not part of the new timeline; nil if the log does not show them.
  public private(set) var discardedBytes: Int?
  /// The lines that show the fork and the end of the member's own WAL.
  public private(set) var evidence: [Occurrence] = []
  /// Whether the member has WAL beyond the fork, as its WAL position or an explicit message shows.
  public private(set) var isSplit = false
  private let occurrences: Occurrences
  private let window: Window

  public init(of member: String, in window: Window, replacedAt: Instant?, isLastLost: Bool, _ changes: Changes) {
    (self.member, self.window, occurrences) = (member, window, changes.log.occurrences)
    // A tool's output that was pasted after the log names no member, and must be about the lost one.
    let stated = occurrences.of(.timelineDiverged, in: window).filter {
      $0.member == member || $0.member == nil && isLastLost
    }
    let fork = fork(since: replacedAt ?? window.from)
    let own = endOfOwnWAL
    let olderLeader = leaderOnOlderTimeline
    let rewind = changes.discardingRewinds(in: window).first { $0.member == member }
    isSplit = olderLeader != nil || rewind != nil || stated.contains(where: \.statesSplit)
    evidence = Set([stated.first, own?.by, fork.by ?? rewind, olderLeader].compactMap { $0 }).sorted {
      $0.index < $1.index
    }
    guard let own, let forkedAt = fork.lsn else { return }
    let isBeyond = own.lsn > forkedAt
    if isBeyond { isSplit = true }
    // Padding fills at most one segment.
    let isFar = own.lsn.bytes / Self.segment > forkedAt.bytes / Self.segment + 2
    guard isFar || !Self.isPadded(own.lsn, by: own.by) else { return }
    discardedBytes = isBeyond ? Int(clamping: own.lsn.bytes - forkedAt.bytes) : 0
  }

  /// Whether Patroni's `Local timeline=1 lsn=0/4000028` names the first record of a WAL segment.
  ///
  /// With archiving on, a shutdown switches to a new segment, and no line shows how much of the old one was used.
  private static func isPadded(_ lsn: LSN, by line: Occurrence) -> Bool {
    line.kind == .timelineLocal && lsn.bytes % segment == 0x28
  }

  private func fork(since elected: Instant) -> (lsn: LSN?, by: Occurrence?) {
    let ended = occurrences.of(.timelineEnded, .rewindDiverged, member: member, in: window)
    if let line = ended.first(where: { $0.at >= elected && $0.lsn(.lsn) != nil }) {
      return (line.lsn(.lsn), line)
    }
    let rows = occurrences.of(.timelineHistory, member: member, in: window)
    let local = occurrences.first(.timelineLocal, member: member, in: window)?.integer(.timeline)
    // A row of a history file begins with the number of the timeline whose end it describes.
    let row =
      local.map { local in rows.first { Int(($0[.text] ?? "").prefix(while: \.isNumber)) == local } } ?? rows.first
    if let row, let lsn = Self.lastLSN(in: row[.text] ?? row.text) { return (lsn, row) }
    let refused = occurrences.of(.timelineDiverged, member: member, in: window).first { $0.lsn(.endLSN) != nil }
    return (refused?.lsn(.endLSN), refused)
  }

  /// The line that shows the leader on an older timeline than the member, so that the member's WAL has diverged.
  private var leaderOnOlderTimeline: Occurrence? {
    guard let local = occurrences.last(.timelineLocal, member: member, in: window), let own = local.integer(.timeline)
    else { return nil }
    return occurrences.of(.timelineOfLeader, member: member, in: window).first {
      $0.index > local.index && $0.integer(.timeline).map { $0 < own } ?? false
    }
  }

  /// The switch point in the last entry of a history file, such as `1 0/30210C8 no recovery target specified`.
  private static func lastLSN(in text: String) -> LSN? {
    text.split { $0 == " " || $0 == "\t" || $0 == "\n" || $0 == "=" }.last { $0.contains("/") && LSN($0) != nil }
      .flatMap { LSN($0) }
  }

  private var endOfOwnWAL: (lsn: LSN, by: Occurrence)? {
    let reported = occurrences.of(.timelineDiverged, .timelineLocal, member: member, in: window)
    return reported.lazy.compactMap { line in line.lsn(.lsn).map { ($0, line) } }.first { $0.0.bytes > 0 }
  }
}

extension Changes {
  /// The lines of pg_rewind that show a fork.
  ///
  /// pg_rewind names the fork even if the member has no WAL beyond it, but then adds `no rewind required`.
  package func discardingRewinds(in window: Window) -> [Occurrence] {
    log.occurrences.of(.rewindDiverged, .rewindSucceeded, in: window).filter { line in
      let output = Window(from: line.at, to: line.at).widened(bySeconds: Slack.step)
      return !log.occurrences.contains(.rewindNotRequired, member: line.member, in: output)
    }
  }
}
