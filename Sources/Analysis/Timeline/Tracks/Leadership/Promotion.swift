import Algorithms
import Model

/// A promotion that PostgreSQL's timeline IDs prove, whether or not the promoted server's log is there.
public struct Promotion: Hashable, Sendable {
  /// The first line that names the new timeline; the promotion was no later.
  package let line: Occurrence
  package let timeline: Int
  /// The same member's last line on an older timeline, if it has one; the promotion was no earlier.
  let since: Occurrence?
  /// The hosts that a standby streamed from on the old and on the new timeline, as far as its lines name them.
  package fileprivate(set) var oldUpstream: String?
  package fileprivate(set) var newUpstream: String?
  /// Whether the member that follows the new timeline was the primary of the old one.
  fileprivate(set) var hasMemberLed = false

  /// Whether the member's server turns to the new timeline in the same moment, without a repair.
  fileprivate(set) var isFollowed = false

  /// Whether the line is a follower's, and not that of the promoted server.
  var isReportedByFollower: Bool { line.kind != .timelineSelected }

  /// Whether another server than before was promoted.
  ///
  /// A leader that is promoted again begins a timeline, too.
  package var provesNewLeader: Bool {
    guard let oldUpstream, let newUpstream else { return hasMemberLed }
    return hasMemberLed || oldUpstream != newUpstream
  }
}

extension Promotion {
  private static let kinds: [EventKind] = [
    .timelineSelected, .timelineOfLeader, .timelineFetching, .timelineEnded, .timelineLocal, .timelineDiverged,
    .replicationStreaming, .rewindDiverged, .clusterMemberListed,
  ]

  /// One for each timeline that the log shows to be new, in time order.
  static func all(in occurrences: Occurrences, directory: MemberDirectory) -> [Promotion] {
    let selected = Set(occurrences.of(.timelineSelected).compactMap { $0.integer(.timeline) })
    var promotions: [Promotion] = []
    var newest = 0
    var lastLines: [String?: (timeline: Int, line: Occurrence)] = [:]
    for line in occurrences.of(kinds) where !line.isSaidByUpstream {
      guard let timeline = line.integer(.timeline) else { continue }
      let last = lastLines[line.member]
      // A new standby fetches the history of the present timeline before it streams, whichever its own data is on.
      guard line.kind != .timelineFetching || last != nil else { continue }
      let isStep = line.announcesNewTarget || last.map { $0.timeline < timeline } == true
      let isFirstReport = isStep && timeline > newest && !selected.contains(timeline)
      let isNew = line.kind == .timelineSelected || isFirstReport
      if isNew { promotions.append(Promotion(line: line, timeline: timeline, since: last?.line)) }
      if timeline >= last?.timeline ?? 0 { lastLines[line.member] = (timeline, line) }
      newest = max(newest, timeline)
    }
    return promotions.map { $0.isReportedByFollower ? $0.withUpstreams(in: occurrences, directory) : $0 }
  }

  /// A server repeats its attempts every few seconds, so a name is among the nearest lines or nowhere.
  private static let reach = 200

  private func withUpstreams(in occurrences: Occurrences, _ directory: MemberDirectory) -> Promotion {
    guard let member = line.member, line.role == .server else { return self }
    func name(_ line: Occurrence?) -> String? { line?[.host].map { directory.canonical($0) ?? $0 } }
    let own = occurrences.list(ofMember: member)
    let earlier = own.before(index: line.index).suffix(Self.reach).reversed()
    let later = own.after(index: line.index).prefix(Self.reach)
    // Patroni may give a server another upstream while it is stopped, which leaves no line.
    let run = earlier.prefix { $0.kind != .serverStarting }
    let setting = run.first(where: \.namesUpstream)
    let next = later.prefix { ![.serverStarting, .timelineSelected].contains($0.kind) }.first(where: \.namesUpstream)
    var promotion = self
    let sameMoment = [line] + later.prefix { $0.at <= line.at + Slack.step }
    promotion.isFollowed = sameMoment.contains(where: \.announcesNewTarget)
    promotion.newUpstream = name(setting ?? (next?.kind == .replicationConnectFailed ? next : nil))
    // What the member knew before it was given its present upstream, or before its last start.
    let turn = setting?.kind == .serverParameterChanged ? setting?.index : run.last?.index
    let before = earlier.drop { $0.index >= turn ?? line.index }
    let past = before.first { $0.namesUpstream || $0.showsPrimary }
    let hasStreamedSince = before.prefix { $0 != past }.contains(where: \.isStreaming)
    let isNamedInRun = setting?.kind == .replicationConnectFailed
    let hasJustLed =
      run.contains(where: \.showsPrimary) && !run.contains { $0.isStreaming && $0.at < line.at - Slack.report }
    let hasLedEarlier = past?.showsPrimary == true && !hasStreamedSince && !isNamedInRun
    promotion.hasMemberLed = hasJustLed || hasLedEarlier
    promotion.oldUpstream = isNamedInRun ? name(setting) : name(past.flatMap { $0.namesUpstream ? $0 : nil })
    return promotion
  }
}

extension Occurrence {
  /// PostgreSQL logs `new target timeline is 2` only when a standby leaves an older timeline.
  fileprivate var announcesNewTarget: Bool { kind == .timelineOfLeader && role == .server }

  var namesUpstream: Bool {
    [.replicationConnectFailed, .serverParameterChanged].contains(kind) && self[.host] != nil
  }

  /// Whether the server ran as a primary; a standby would log `database system was shut down in recovery`.
  ///
  /// A crash proves nothing, as a new copy looks the same.
  fileprivate var showsPrimary: Bool { kind == .serverReady || (kind == .serverWasShutDown && statedRole == nil) }
}
