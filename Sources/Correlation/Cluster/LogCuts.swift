import Model

/// Finds logs that begin or end during an incident.
struct LogCuts {
  private let observations: Observations
  private let incidents: [IncidentFacts]
  /// Those of the incidents.
  private let periods: [(start: Instant, end: Instant)]
  /// The number of sources of each input.
  private var counts: [Int: Int] = [:]

  init(observations: Observations, incidents: [IncidentFacts]) {
    (self.observations, self.incidents) = (observations, incidents)
    periods = incidents.map { ($0.start, $0.end ?? observations.lastAt) }
    for source in observations.sources { counts[source.input, default: 0] += 1 }
  }

  /// The point at which a log stops too early or begins too late.
  enum Cut {
    case beginning(Instant)
    case end(Instant)

    /// The question that the missing part would answer.
    func question(about member: String) -> String {
      switch self {
      case .beginning(let at): "what \(member) did before \(at.timeOfDay), when the incident had already begun"
      case .end(let at): "what \(member) did after \(at.timeOfDay), when the incident was not over"
      }
    }
  }

  /// A log counts as cut if the others cover this much more time, in seconds.
  private static let slack = 30.0

  /// Only a source with its own file can be cut: the sources of one file begin and end together, and a silent node is
  /// no cut.
  ///
  /// `hasBegun` says that it may have lines in an earlier part of the log.
  func cut(of source: SourceID, hasBegun: Bool = false) -> Cut? {
    let sightings = observations.sightings(of: source)
    guard let first = sightings.first, let last = sightings.last else { return nil }
    for (start, end) in periods {
      if !hasBegun, first > start, first < end, first.seconds(since: observations.firstAt) > Self.slack,
        first.seconds(since: start) > 1
      {
        return hasOwnInput(source) ? .beginning(first) : nil
      }
      if last > start, last < end, observations.lastAt.seconds(since: last) > Self.slack {
        return hasOwnInput(source) ? .end(last) : nil
      }
    }
    return nil
  }

  /// Whether an incident had already begun when the log did, as no line before it shows a working cluster.
  static func beginsUnseen(_ incident: IncidentFacts) -> Bool {
    guard incident.start.seconds(since: incident.firstAt) < 5, incident.kind != .bootstrapFailure else { return false }
    let signs: [EventKind] = [
      .agentHeartbeat, .agentLockOwner, .clientWriteSucceeded, .clusterMemberListed, .operatorRequested,
      .operatorCommand,
    ]
    return !incident.occurrences.contains(signs, member: nil, in: .upTo(incident.start - 0.001))
  }

  /// Whether an incident was not over when the log ended.
  var isEndUnseen: Bool {
    incidents.contains { incident in
      switch incident.status {
      case .ongoing: true
      case .degraded: incident.draft.lostMembers.contains(where: isUnderRepair)
      case .resolved: false
      }
    }
  }

  /// Whether the log ends while the member is being rewound, copied or started; a member that stays down is not cut
  /// off.
  private func isUnderRepair(_ member: String) -> Bool {
    let recent = Window(from: observations.lastAt - 30, to: nil)
    let beginnings: [EventKind] = [.rewindStarted, .cloneStarted, .serverStartRequested]
    let ends: [EventKind] = [
      .rewindSucceeded, .rewindFailed, .rewindImpossible, .cloneSucceeded, .cloneFailed, .serverReadyReadOnly,
      .serverStartFailed,
    ]
    let last = observations.occurrences.last(beginnings + ends, member: member, in: recent)
    return last.map { beginnings.contains($0.kind) } ?? false
  }

  private func hasOwnInput(_ source: SourceID) -> Bool {
    guard let input = observations.sources[source]?.input else { return false }
    return counts[input] == 1 && counts.count > 1
  }
}
