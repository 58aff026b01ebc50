import Model
@_spi(Story) import Timeline

/// An act of the timeline with its repetitions.
struct StoryFold {
  var first: Occurrence
  var last: Occurrence
  var count = 1
  var rank: StoryRank
  /// The fields in which its lines differ, so that the sentence cannot quote them.
  var varying: Set<Field> = []
  /// Replaces the sentence of its kind.
  var sentence: String?

  init(_ line: Occurrence, rank: StoryRank, sentence: String? = nil) {
    (first, last, self.rank, self.sentence) = (line, line, rank, sentence)
  }
}

/// Makes one row of the lines that tell one act, and of its repetitions; occurrences have to come in time order.
struct StoryFolding {
  private(set) var folds: [StoryFold] = []
  private var latest: [Key: (index: Int, messages: [Message: Int])] = [:]
  /// The number of folds that take no more repetitions.
  private var closed = 0

  /// A repetition after a longer pause, in seconds, gets an entry of its own.
  private static let reach = 30.0
  /// Repetitions of these have entries of their own.
  private static let neverFolded: Set<EventKind> = [
    .leaderAcquired, .serverReady, .timelineSelected, .runtimeExited, .operatorCommand, .proxyServerUp,
    .proxyServerDown, .proxyNoServer, .agentHeartbeat, .serverParameterChanged, .clientWriteSucceeded,
    .clusterMemberListed, .serverBackendCrashed,
  ]
  /// A program logs these once for each of its listeners or parts.
  private static let loggedByParts: Set<EventKind> = [.proxyStopping, .proxyStarting, .poolerStopping, .dcsStopping]
  /// The sentences of these do not name their reason.
  private static let withoutReason: Set<EventKind> = [.poolerLoginFailed, .agentServerUnresponsive]

  /// What two events have in common if one repeats the other.
  private struct Key: Hashable {
    var kind: EventKind
    /// Nil where several logs tell of one subject: a member, or the DCS as a whole.
    var source: SourceID?
    var member: String?
    var reason: Reason?
    var timeline: String?
    /// The values without which there is no sentence.
    var subjects: [String?]

    init(_ line: Occurrence) {
      (kind, member, timeline) = (line.kind, line.member, line[.timeline])
      source = line.member != nil || line.kind == .dcsLeaderElected ? nil : line.source
      reason = line.role == .proxy || withoutReason.contains(line.kind) ? nil : line.reason
      subjects = StoryWords.fields(of: line.kind).required.map { line[$0] } + [line[.term]]
    }
  }

  /// A program logs each message once for an act, so a new message is the same act, and a known one the next.
  private struct Message: Hashable {
    let source: SourceID
    let name: String
  }

  /// Later repetitions get rows of their own.
  mutating func divide() { closed = folds.count }

  /// A line that `standsAlone` is no repetition in another row; no row before a landmark takes later repetitions.
  mutating func add(_ new: StoryFold, standsAlone: Bool, isLandmark: Bool) {
    let (line, key) = (new.first, Key(new.first))
    let message = Message(source: line.source, name: line.message)
    // Without times, only a neighbour is known to be a repetition.
    if let index = latest[key]?.index, line.at.isDated || line.role != .proxy || index == folds.count - 1 {
      let distance = line.at.seconds(since: folds[index].last.at)
      let differing = StoryWords.fields(of: line.kind).optional.filter { line[$0] != folds[index].first[$0] }
      let isNewMessage = latest[key]?.messages[message] ?? 0 < folds[index].count
      let agrees = differing.allSatisfy { line[$0] == nil || folds[index].first[$0] == nil }
      // HAProxy prints a change to its console and to syslog.
      let isRepeated = line.role == .proxy && line[.backend] != nil || Self.loggedByParts.contains(line.kind)
      let isCopy = isRepeated && distance <= Slack.step
      if isCopy || isNewMessage && agrees && distance <= Slack.report && new.sentence == folds[index].sentence {
        latest[key]?.messages[message, default: 0] += 1
        folds[index].rank = max(folds[index].rank, new.rank)
        return
      }
      // Lines that were only counted fill the time before this one.
      let pause: Double = distance - Double(line.folded?.milliseconds ?? 0) / 1000
      if index >= closed, pause <= Self.reach, !standsAlone, !Self.neverFolded.contains(line.kind) {
        let lines: Int = 1 + (line.folded?.count ?? 0)
        latest[key]?.messages[message, default: 0] += lines
        (folds[index].last, folds[index].rank) = (line, max(folds[index].rank, new.rank))
        folds[index].count += lines
        folds[index].varying.formUnion(differing)
        return
      }
    }
    // A standby repeats the line of its split at each attempt, and those lines are one landmark.
    if isLandmark { divide() }
    latest[key] = (folds.count, [message: 1])
    folds.append(new)
  }
}
