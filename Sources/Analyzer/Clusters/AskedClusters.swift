import Model
import Remediation
import State

/// Several clusters that have answered one check.
struct AskedClusters {
  /// For each, the sources of its own nodes. The lines of a shared node do not say which cluster they are about.
  let groups: [Set<Int>]
  let note: String
  private let names: [String]

  init(_ answers: [InsideAnswers], sources: [Source]) {
    let nodes = answers.map(\.nodes)
    let owners = sources.map { source in nodes.indices.filter { nodes[$0].contains(source.name) }.only }
    groups = answers.indices.map { cluster in Set(owners.indices.filter { owners[$0] == cluster }) }
    names = answers.map { $0.cluster ?? "unknown" }
    let shared = zip(sources, owners).filter { $1 == nil }.map(\.0.name).distinct
    note =
      shared.isEmpty
      ? "Each of \(answers.count) clusters is judged by itself."
      : "The logs of \(listText(shared)) are left out, since they may be about any of \(answers.count) clusters."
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
    whole.verdict.parts?.title = "Cluster \(name): \(worst.verdictParts.title)"
    whole.verdict.parts?.service = ([worst.verdictParts.service].compactMap(\.self) + others).joined(separator: " ")
    whole.verdict.clusters = ranked.map { Verdict.OfCluster(name: $0, $1.verdict) }
    whole.findings = ranked.flatMap(\.1.findings).distinct
    whole.plan = ranked.flatMap(\.1.steps).distinct
  }
}
