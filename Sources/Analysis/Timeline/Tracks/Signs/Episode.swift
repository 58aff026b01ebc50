import Algorithms
public import Model

/// One trouble with all its repetitions.
public struct Episode: Sendable {
  /// The kinds of lines that show its end.
  fileprivate let ends: [EventKind]
  /// In time order, and never empty.
  let lines: [Occurrence]

  fileprivate init?(_ lines: [Occurrence], until ends: [EventKind]) {
    guard !lines.isEmpty else { return nil }
    (self.lines, self.ends) = (lines, ends)
  }

  public var first: Occurrence { lines[0] }
  public var last: Occurrence { lines[lines.count - 1] }
  /// The first and the last line, or the only one.
  public var evidence: [Occurrence] { lines.ends }
  /// With the lines that were only counted.
  public var count: Int { lines.lineCount }
  public var seconds: Double { last.at.seconds(since: first.at) }
  /// The member on whose node the episode began.
  public var member: String? { first.member }
  public var members: [String?] { lines.map(\.member).distinct }
  /// The number of affected connections.
  public var clients: Int { first.role == .pooler ? lines.clients : count }

  /// What the program gave as its reasons, each once.
  public var reasons: [Reason?] { lines.map(\.reason).distinct }
  /// The part in which the program says why in its own words.
  public var explained: Episode? { part { $0[.error] != nil } }
  /// The distinct values of a field, such as hosts or slots.
  public func named(_ field: Field) -> [String] { lines.compactMap { $0[field] }.distinct }

  public func because(_ reasons: Reason...) -> Episode? { part { $0.reason.map(reasons.contains) ?? false } }
  public func unless(_ reasons: Reason...) -> Episode? { part { $0.reason.map(reasons.contains) != true } }
  /// The part on the nodes of these members, where nil stands for an unknown node.
  public func on(_ members: String?...) -> Episode? { part { members.contains($0.member) } }
  /// The part in which others speak of a member.
  public func about(_ member: String) -> Episode? { part { $0[.member] == member } }
  public func of(user: String?) -> Episode? { part { $0[.user] == user } }
  public func told(by writers: ComponentRole...) -> Episode? { part { writers.contains($0.role) } }
  /// Without what servers say about their standbys.
  public var own: Episode? { part { !$0.isSaidByUpstream } }
  public func after(_ line: Occurrence?) -> Episode? { part { $0.index > line?.index ?? -1 } }
  public func within(_ window: Window) -> Episode? { Episode(Array(lines.within(window)), until: ends) }
  public func outside(_ windows: [Window]) -> Episode? { part { line in !windows.contains { $0.contains(line.at) } } }
  /// The episode if it has at least so many lines, or else nil.
  public func atLeast(_ times: Int) -> Episode? { count >= times ? self : nil }
  /// The last run of so many repetitions within some seconds.
  public func burst(of times: Int, within seconds: Double) -> Episode? {
    lines.windows(ofCount: times).reversed().lazy.compactMap { Episode(Array($0), until: ends) }.first {
      $0.seconds <= seconds
    }
  }

  private func part(_ belongs: (Occurrence) -> Bool) -> Episode? { Episode(lines.filter(belongs), until: ends) }
}

extension ClusterTracks {
  /// The lines that show a trouble in a window, on one member's node if one is named.
  public func episode(_ trouble: Sign, of member: String? = nil, in window: Window? = nil) -> Episode? {
    let sign = trouble.applied(to: self)
    let lines = log.occurrences.of(sign.kinds, member: member, in: window)
    return Episode(sign.condition.map { lines.filter($0) } ?? lines, until: sign.ends)
  }

  /// Whether the episode still lasts when the log ends.
  public func isOpen(_ episode: Episode) -> Bool {
    guard !episode.ends.isEmpty else { return goesOn(episode.lines) }
    return (log.occurrences.last(episode.ends, member: episode.last.member)?.index ?? -1) < episode.last.index
  }

  /// Whether trouble that repeats has paused at the end of the log for not much longer than it usually does.
  public func goesOn(_ lines: [Occurrence]) -> Bool {
    guard let last = lines.last else { return false }
    let times = lines.within(Window(from: last.at - Horizon.series, to: nil)).map(\.at)
    guard times.count >= 3, last.at.seconds(since: times[0]) >= Slack.report else { return false }
    // PgBouncer logs each client twice.
    let pauses = times.adjacentPairs().map { $1.seconds(since: $0) }.filter { $0 > Slack.echo }
    return log.lastAt.seconds(since: last.at) <= (pauses.median ?? 0) * 2 + Slack.report
  }
}
