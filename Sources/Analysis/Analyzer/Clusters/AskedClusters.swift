import Model
import Reading
import Remediation
import State

/// Several clusters that have answered one check.
struct AskedClusters {
  /// For each, the sources of its own nodes; the lines of a shared node do not say which cluster they are about.
  let groups: [Set<Int>]
  let note: String
  /// Clauses that rule out an all-clear for each of them.
  let doubts: [String]
  let rivals: [Rival?]
  private let names: [String]

  private static let attempts: [EventKind] = [.clientWriteSucceeded, .clientWriteFailed, .clientConnectFailed]

  init(_ answers: [InsideAnswers], material: ReportMaterial) {
    let nodes = answers.map(\.nodes)
    let owners = material.sources.map { source in nodes.indices.filter { nodes[$0].contains(source.name) }.only }
    groups = answers.indices.map { cluster in Set(owners.indices.filter { owners[$0] == cluster }) }
    let beats: [Event] = material.classified.events.filter { $0.kind == .agentHeartbeat }
    rivals = ClusterKin.rivals(
      among: zip(answers, groups).map { answers, sources in
        ClusterKin(answers, lines: beats.filter { sources.contains($0.source.index) })
      }
    )
    names = answers.map { $0.cluster ?? "unknown" }
    note =
      owners.contains(nil)
      ? "There are \(answers.count) clusters. The logs of clients, and of hosts or containers that they share, are left out."
      : "Each of \(answers.count) clusters is judged by itself."
    var lastAttempts: [SourceID: EventKind] = [:]
    for event in material.classified.events
    where owners[event.source.index] == nil && Self.attempts.contains(event.kind) {
      lastAttempts[event.source] = event.kind
    }
    let isClientFailing = lastAttempts.values.contains { $0 != .clientWriteSucceeded }
    doubts = isClientFailing ? ["a client's log ends in a failure, and does not say which cluster it uses"] : []
  }

  /// The worst cluster gives status and title, and its steps come first.
  func setVerdict(of whole: inout Report, from reports: [Report]) {
    let ranked = zip(names, reports).sorted { $0.1.verdict.status.gravity > $1.1.verdict.status.gravity }
    guard let (name, worst) = ranked.first else { return }
    let others = ranked.dropFirst().map { name, report in
      let status = report.verdict.status
      let isWell = status == .healthy || status == .recovered
      return "Cluster \(name): \(status.rawValue.uppercased())." + (isWell ? "" : " \(report.verdictParts.title)")
    }
    (whole.verdict, whole.cluster) = (worst.verdict, worst.cluster)
    whole.verdict.headline = "Cluster \(name): \(worst.verdict.headline)"
    whole.verdict.parts?.title =
      worst.verdict.status == .healthy
      ? "The clusters \(listText(names)) are healthy." : "Cluster \(name): \(worst.verdictParts.title)"
    whole.verdict.parts?.service = ([worst.verdictParts.service].compactMap(\.self) + others).joined(separator: " ")
    whole.verdict.clusters = ranked.map { Verdict.OfCluster(name: $0, $1.verdict) }
    whole.findings = ranked.flatMap(\.1.findings).distinct
    whole.plan = ranked.flatMap(\.1.steps).distinct
  }
}
