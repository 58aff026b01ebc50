import Algorithms
import ClusterFacts
import Diagnosis
import Model
import Remediation

/// What shows whether a cluster has the same data as one of another scope, as a standby cluster and its source do.
///
/// Each scope has a lock of its own, so nothing keeps both from having a primary once the standby cluster is promoted.
struct ClusterKin {
  private var name: String?
  private var identifiers: Set<String> = []
  private var timeline: Int?
  private var primary: String?
  private var period: Window = .always
  private var isStandbyCluster: Bool
  private let wasPromoted: Bool

  /// `lines` are in time order, or at least those of each member.
  private init(_ lines: some Sequence<Event>) {
    let leads: [StatedRole] = lines.filter { $0.kind == .agentHeartbeat }.compactMap(\.statedRole).filter {
      $0 == .leader || $0 == .standbyLeader
    }
    wasPromoted = leads.contains(.standbyLeader) && leads.last == .leader
    isStandbyCluster = leads.last == .standbyLeader
  }

  init(_ answers: InsideAnswers, lines: [Event]) {
    self.init(lines)
    name = answers.cluster
    identifiers = Set(answers.members.compactMap(\.data?.systemIdentifier))
    timeline = answers.members.compactMap(\.data?.timeline).max()
    primary = answers.members.first { $0.server?.facts?.isInRecovery == false || $0.isBusyPrimary }?.name
    let hasStandbyLeader: Bool = answers.members.contains { $0.agent?.facts?.role == "standby_leader" }
    isStandbyCluster = hasStandbyLeader || isStandbyCluster && primary == nil
  }

  /// By its log alone; `end` is that of all logs.
  init(_ result: AnalysisResult, until end: Instant) {
    self.init(result.events.lazy.map(\.event))
    let report: Report = result.report
    period = Window(from: report.input.firstAt ?? .undated, to: report.input.lastAt ?? .undated)
    let isCurrent: Bool = period.widened(bySeconds: PatroniDefaults.ttl).contains(end)
    if isCurrent, !isStandbyCluster, report.verdict.status != .outage { primary = report.cluster.primaryAtEnd }
  }

  /// For each cluster, the one beside which it must not have a primary.
  static func rivals(among all: [ClusterKin]) -> [Rival?] {
    // Without either sign, comparing each log with all others would be for nothing.
    let suspects: [Int] = all.indices.filter { all[$0].wasPromoted || !all[$0].identifiers.isEmpty }
    return all.indices.map { own in
      let others: [Int] = all[own].wasPromoted || !all[own].identifiers.isEmpty ? Array(all.indices) : suspects
      return others.filter { $0 != own }.firstNonNil { all[own].rival(all[$0]) }
    }
  }

  private func rival(_ other: ClusterKin) -> Rival? {
    guard !isStandbyCluster, !other.isStandbyCluster, sharesData(with: other) else { return nil }
    let cluster: String = other.name.map { "the cluster \($0)" } ?? "another cluster"
    let data: String = identifiers.isEmpty || other.identifiers.isEmpty ? "what may be the same data" : "the same data"
    if let writer = other.primary {
      return Rival("\(writer) of \(cluster) accepts writes on a copy of \(data)", isBesidePrimary: primary != nil)
    }
    guard primary == nil, isSucceeded(by: other) else { return nil }
    return Rival("\(cluster) has a later timeline of \(data)", isBesidePrimary: false)
  }

  /// Logs and stopped containers tell no identifier, so the promotion of a standby cluster has to do.
  private func sharesData(with other: ClusterKin) -> Bool {
    guard identifiers.isEmpty || other.identifiers.isEmpty else {
      return !identifiers.isDisjoint(with: other.identifiers)
    }
    return (wasPromoted || other.wasPromoted) && period.overlaps(other.period)
  }

  private func isSucceeded(by other: ClusterKin) -> Bool {
    guard let later = other.timeline, let timeline else { return other.wasPromoted }
    return later > timeline
  }
}
