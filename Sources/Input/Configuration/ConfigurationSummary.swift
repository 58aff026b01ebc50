public import Model

/// All that an analysis takes from configurations, which a bundle keeps in place of them.
public struct ConfigurationSummary: Codable, Hashable, Sendable {
  /// A finding of the audit that may explain an incident.
  public struct Fault: Codable, Hashable, Sendable {
    let code: String
    public let problem: String
    public let question: String?
    public let instead: String
    public let evidence: Evidence

    /// The line to add if the setting is missing, so that the evidence only names the file.
    public var addition: String? {
      let parts = instead.split(separator: "  # at the end of the file", omittingEmptySubsequences: false)
      return parts.count == 2 && !instead.contains("\n") ? "`\(parts[0])`\(parts[1])" : nil
    }

    /// Nil for a rule of a later version.
    public var rule: AuditRule? { AuditRule(rawValue: code) }
  }

  private struct Cluster: Codable, Hashable {
    let scope: String?
    let hosts: [String: [String]]
    let backends: [String: Bool]
    let placeholders: [String: String]
    let settings: [ObservedSetting]
    let containers: [ContainerFacts]
  }

  private let clusters: [Cluster]
  public let faults: [Fault]
  /// Why files could not be read.
  public let problems: [String]

  public init(_ documents: [Document]) {
    clusters = ConfiguredCluster.all(in: documents).map {
      Cluster(
        scope: $0.scope,
        hosts: $0.hosts,
        backends: $0.backends,
        placeholders: $0.placeholders,
        settings: $0.settings,
        containers: $0.containers
      )
    }
    problems = documents.compactMap(\.problem)
    faults = (documents.isEmpty ? [] : Audit(documents).findings).compactMap { found in
      guard found.kind != .unclear, found.rule.breaksCluster || !found.rule.consequences.isEmpty,
        let place = found.places.first
      else { return nil }
      return Fault(
        code: found.rule.rawValue,
        problem: found.problem,
        question: found.question,
        instead: found.instead,
        evidence: place.citable.evidence
      )
    }
  }

  public var isEmpty: Bool { clusters.isEmpty && problems.isEmpty }

  public var configured: [ConfiguredCluster] {
    clusters.map {
      var cluster = ConfiguredCluster()
      (cluster.scope, cluster.hosts, cluster.backends) = ($0.scope, $0.hosts, $0.backends)
      (cluster.placeholders, cluster.settings, cluster.containers) = ($0.placeholders, $0.settings, $0.containers)
      return cluster
    }
  }
}
