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
      return others.filter { $0 != own }.firstNonNil { all[own].rival(all[$0], isOnlyOther: all.count == 2) }
    }
  }

  /// Each side numbers its own timelines, so their numbers do not tell which has taken over.
  private func rival(_ other: ClusterKin, isOnlyOther: Bool) -> Rival? {
    guard !isStandbyCluster, !other.isStandbyCluster, sharesData(with: other) else { return nil }
    let cluster: String = other.name.map { "the cluster \($0)" } ?? "another cluster"
    let isIdentified: Bool = !identifiers.isEmpty && !other.identifiers.isEmpty
    let data: String = isIdentified ? "the same data" : "what may be the same data"
    guard let writer = other.primary else {
      let standing: Rival.Standing = .stopped(hasTakenOver: wasPromoted && !other.wasPromoted)
      return primary == nil ? Rival("\(cluster) has a copy of \(data), and no primary either", standing) : nil
    }
    if let primary, wasPromoted || other.wasPromoted, isIdentified || isOnlyOther {
      let (promoted, source): (String, String) = wasPromoted ? (primary, writer) : (writer, primary)
      return Rival("\(promoted) leads a promoted standby cluster, while \(source) is still a primary", .splitBrain)
    }
    return Rival(
      "\(writer) of \(cluster) accepts writes on a copy of \(data)",
      primary == nil ? .writing : .besidePrimary
    )
  }

  /// Logs and stopped containers tell no identifier, so the promotion of a standby cluster has to do.
  private func sharesData(with other: ClusterKin) -> Bool {
    guard identifiers.isEmpty || other.identifiers.isEmpty else {
      return !identifiers.isDisjoint(with: other.identifiers)
    }
    return (wasPromoted || other.wasPromoted) && period.overlaps(other.period)
  }
}
