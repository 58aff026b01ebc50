import Algorithms

/// What is wrong or risky in the configuration of a cluster.
///
/// A value that is not known gives no finding.
public struct Audit: Sendable {
  public struct Finding: Hashable, Sendable {
    public enum Kind: CaseIterable, Sendable {
      case mistake
      /// It is a mistake if the answer to its question is yes.
      case unclear
      /// It is risky, and may be intended.
      case choice
    }

    public let rule: AuditRule
    public let kind: Kind
    /// The lines that are wrong, or beside which one is missing.
    public fileprivate(set) var places: [Setting]
    public let problem: String
    /// What the files do not show; the correction is only for the answer yes.
    public let question: String?
    /// The lines to write, or to run, instead.
    public let instead: String

    init?(
      _ rule: AuditRule,
      at place: Setting?,
      _ problem: String,
      kind: Kind? = nil,
      question: String? = nil,
      instead: String
    ) {
      guard let place else { return nil }
      (self.rule, places, self.problem, self.instead) = (rule, [place], problem, instead)
      (self.kind, self.question) = (kind ?? (rule.isChoice ? .choice : .mistake), question)
    }
  }

  /// The time without writes after a primary's host is lost, without the promotion itself, in seconds.
  public struct FailoverTime: Hashable, Sendable {
    /// The lock was last renewed up to one round before the loss.
    public let lock: ClosedRange<Double>
    /// The longest wait for the proxy's checks; nil if they are not known.
    public let proxy: Double?
    /// The longest wait for PgBouncer's next login; nil without one in front.
    public let pooler: Double?

    public var total: ClosedRange<Double> { lock.lowerBound...lock.upperBound + (proxy ?? 0) + (pooler ?? 0) }
  }

  /// Those in force.
  public let documents: [Document]
  public let omissions: [Omission]
  /// In the order of their kinds.
  public let findings: [Finding]
  /// Nil unless there is one cluster, and its timing is known.
  public let failover: FailoverTime?

  /// No cluster has more, and some rules compare each with each.
  public static let mostDocuments = 200

  /// `omissions` are those of the search for the documents.
  public init(_ given: [Document], omissions: [Omission] = []) {
    let inventory = Inventory(Array(given.prefix(Self.mostDocuments)))
    let clusters = inventory.clusters
    let cut = Omission(
      .unread,
      "only the first \(Self.mostDocuments) configurations are read; give those of one cluster"
    )
    documents = inventory.documents
    let all = [
      omissions, given.count < Self.mostDocuments ? [] : [cut], inventory.omissions,
      clusters.omissions(among: documents),
    ]
    self.omissions = Array(all.joined().uniqued())
    findings = Self.merged(clusters.flatMap(\.findings))
    failover = clusters.count == 1 ? clusters[0].failoverTime : nil
  }

  public var isComplete: Bool { omissions.allSatisfy { $0.reason == .unused } }

  /// The same problem in several files is one finding.
  static func merged(_ all: [Finding]) -> [Finding] {
    func words(_ finding: Finding) -> [String?] { [finding.problem, finding.question, finding.instead] }
    let places = Dictionary(grouping: all, by: words)
    let merged = all.uniqued(on: words).map { finding in
      var whole = finding
      whole.places = places[words(finding), default: []].flatMap(\.places).uniqued { "\($0.path):\($0.line)" }
      return whole
    }
    return Finding.Kind.allCases.flatMap { kind in merged.filter { $0.kind == kind } }
  }
}

extension ClusterConfiguration {
  var findings: [Audit.Finding] {
    [
      members.flatMap(\.findings), memberFindings, accessFindings, storeFindings,
      backends.filter { $0.purpose != .reads }.flatMap(findings),
      poolers.flatMap(poolFindings),
    ].joined().compactMap(\.self)
  }

  fileprivate var failoverTime: Audit.FailoverTime? {
    guard let timing = members.first?.timingInForce else { return nil }
    let proxy = writeBackends.flatMap(\.servers).compactMap(\.riseTime).max()
    return Audit.FailoverTime(
      lock: Double(min(timing.ttl, max(0, timing.ttl - timing.loopWait)))...Double(timing.ttl),
      proxy: proxy,
      pooler: poolerPause
    )
  }
}
