import Model
@_spi(Story) import Timeline

/// The lines that neither folding nor a limit may hide.
struct DecidingLines: ReadsObservations {
  private let landmarks: Set<Int>
  /// The positions of the last successful write before each outage.
  private let lastWrites: Set<Int>
  private let firstWrites: Set<Int>
  /// By line number, the first line of each cause.
  private let causes: [Int: [Evidence]]
  /// By line number, the lines that a finding cites for a wait.
  private let waits: [Int: [Evidence]]
  private let undated: Set<Evidence>
  let observations: Observations

  /// A wait ends when such an attempt gives up; the finding also cites what stands around it.
  private static let attempts: Set<EventKind> = [
    .replicationConnectFailed, .replicationBroken, .replicationReceiverStopped, .poolerServerClosed, .poolerLoginFailed,
  ]

  init(landmarks: [Landmark], outages: [WriteOutage], incidents: [Incident], in observations: Observations) {
    self.observations = observations
    self.landmarks = Set(landmarks.map(\.line.index))
    let owned = Set(incidents.flatMap(\.impact.writeOutages).map(\.from))
    let seen = outages.filter { owned.contains($0.at) }.compactMap(\.client)
    lastWrites = Set(seen.compactMap { $0.lastGood?.index })
    firstWrites = Set(seen.compactMap { $0.firstGood?.index })
    let reasons = incidents.flatMap { [$0.rootCause] + ($0.otherOutages ?? []).map(\.cause) }
    causes = Dictionary(grouping: reasons.compactMap(\.evidence.first), by: \.line)
    waits = Dictionary(grouping: incidents.flatMap(Self.endsOfWaits), by: \.line)
    let proven = observations.conditions.undatedLandmarks
    undated = Set(proven.losses + proven.restarts)
  }

  private static func endsOfWaits(in incident: Incident) -> [Evidence] {
    let ends = incident.downtime.filter { $0.duration ?? 0 >= Slack.step }.compactMap(\.to)
    let cited = incident.findings.filter { [.promotionStalled, .poolerStuck].contains($0.code) }.flatMap(\.evidence)
    return cited.filter { line in
      ends.contains { end in line.at.map { Window(from: end - Slack.stamp, to: end).contains($0) } ?? false }
    }
  }

  func isLandmark(_ line: Occurrence) -> Bool { landmarks.contains(line.index) }

  func isLastWrite(_ line: Occurrence) -> Bool { lastWrites.contains(line.index) }

  func isFirstWrite(_ line: Occurrence) -> Bool { firstWrites.contains(line.index) }

  /// Whether a cause or a wait rests on a line.
  func isCited(_ line: Occurrence) -> Bool {
    let cited =
      causes[line.lineNumber, default: []]
      + (Self.attempts.contains(line.kind) ? waits[line.lineNumber, default: []] : [])
    return !cited.isEmpty && cited.contains(tracks.evidence(line))
  }

  /// `line` has no time.
  func isUndatedLandmark(_ line: Occurrence) -> Bool { undated.contains(tracks.evidence(line)) }
}
