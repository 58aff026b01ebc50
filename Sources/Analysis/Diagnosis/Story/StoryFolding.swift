import Model
@_spi(Story) import Timeline

/// An event of the timeline with its repetitions.
struct StoryFold {
  var first: Occurrence
  var last: Occurrence
  var count: Int
  var rank: StoryRank
}

/// Folds repetitions of the same event from one source; occurrences have to come in time order.
struct StoryFolding {
  private(set) var folds: [StoryFold] = []
  private var latest: [Key: Int] = [:]
  /// The number of folds that take no more repetitions.
  private var closed = 0

  /// A repetition after a longer pause, in seconds, gets an entry of its own.
  private static let reach = 30.0

  /// Repetitions of these have entries of their own.
  private static let neverFolded: Set<EventKind> = [
    .leaderAcquired, .serverReady, .timelineSelected, .runtimeExited, .operatorCommand, .proxyServerUp,
    .proxyServerDown, .agentHeartbeat, .serverParameterChanged,
  ]

  /// The sentences of these do not name their reason.
  private static let withoutReason: Set<EventKind> = [.poolerLoginFailed, .agentServerUnresponsive]

  /// What two events have in common if one repeats the other.
  private struct Key: Hashable {
    var kind: EventKind
    var source: SourceID
    var member: String?
    var backend: String?
    var server: String?
    var reason: Reason?
    var timeline: String?
  }

  /// Later repetitions get rows of their own.
  mutating func divide() { closed = folds.count }

  mutating func add(_ occurrence: Occurrence, rank: StoryRank, isLandmark: Bool) {
    let key = Key(
      kind: occurrence.kind,
      source: occurrence.source,
      member: occurrence.member,
      backend: occurrence[.backend],
      server: occurrence[.server],
      reason: occurrence.role == .proxy || Self.withoutReason.contains(occurrence.kind) ? nil : occurrence.reason,
      timeline: occurrence[.timeline]
    )
    // Without times, only a neighbour is known to be a repetition.
    if let index = latest[key], occurrence.at.isDated || occurrence.role != .proxy || index == folds.count - 1 {
      let distance = occurrence.at.seconds(since: folds[index].last.at)
      if occurrence.role == .proxy, key.backend != nil, distance <= Slack.step { return }
      if index >= closed, distance <= Self.reach, !Self.neverFolded.contains(occurrence.kind) {
        folds[index].count += 1
        folds[index].last = occurrence
        return
      }
    }
    // A standby repeats the line of its split at each attempt, and those lines are one landmark.
    if isLandmark { divide() }
    latest[key] = folds.count
    folds.append(StoryFold(first: occurrence, last: occurrence, count: 1, rank: rank))
  }
}
