public import Model

/// Statistics over the incidents of many reports.
public struct ReportStatistics: Codable, Hashable, Sendable {
  public var reports: Int
  /// How many different incidents they have.
  public var incidents: Int
  public var kinds: [Count]
  public var rootCauses: [Count]
  /// The members in which root causes were found.
  public var members: [Count]
  public var findings: [Count]
  public var lostWrites: [Count]
  /// The outages that have ended.
  public var writeOutage: Distribution?
  /// How long the outages without an end have lasted at least.
  public var openWriteOutage: Distribution?
  public var phases: [PhaseDistribution]

  public var clusters: [Availability]
  public var months: [Availability]
  /// In the order of time.
  public var list: [ListedIncident]

  /// An incident that is in several reports counts once.
  public init(of reports: [Report]) {
    self.init(of: reports.flatMap { ClusterRecord.all(in: $0) }, reports: reports.count)
  }

  public init(of records: [ClusterRecord], reports: Int) {
    let records = ClusterRecord.merged(records).sorted { $0.name < $1.name }
    let all = records.flatMap(\.incidents)
    self.reports = reports
    clusters = records.map { Availability(of: $0) }
    months = records.flatMap(Availability.byMonth)
    list = records.flatMap { record in record.incidents.map { ListedIncident($0, in: record) } }.sorted {
      $0.startedAt ?? .undated < $1.startedAt ?? .undated
    }
    incidents = all.count
    kinds = Count.of(all.map(\.kind.rawValue))
    rootCauses = Count.of(all.map(\.rootCause.code.rawValue))
    members = Count.of(all.compactMap(\.rootCause.member))
    findings = Count.of(all.flatMap { Set($0.findings.map(\.code.rawValue)) })
    lostWrites = Count.of(all.map(\.impact.lostWrites.verdict.rawValue))
    writeOutage = Distribution(
      of: all.compactMap { $0.impact.writeOutage?.to == nil ? nil : $0.impact.secondsWithoutWrites }
    )
    openWriteOutage = Distribution(of: all.compactMap { $0.impact.writeOutage?.openMinimum })
    phases = PhaseName.allCases.compactMap { name in
      Distribution(of: all.flatMap(\.phases).filter { $0.name == name }.compactMap(\.duration))
        .map { PhaseDistribution(name: name.rawValue, duration: $0) }
    }
  }
}

public struct Count: Codable, Hashable, Sendable {
  public var name: String
  public var count: Int

  /// Most frequent first.
  static func of(_ names: [String]) -> [Count] {
    Dictionary(grouping: names) { $0 }.map { Count(name: $0.key, count: $0.value.count) }
      .sorted { ($1.count, $0.name) < ($0.count, $1.name) }
  }
}

public struct PhaseDistribution: Codable, Hashable, Sendable {
  public var name: String
  public var duration: Distribution
}

/// Percentiles in seconds, by nearest rank, so that each is a duration that was measured.
public struct Distribution: Codable, Hashable, Sendable {
  public var count: Int
  public var minimum: Double
  public var median: Double
  public var p90: Double
  public var p99: Double
  public var maximum: Double

  /// Nil without any values.
  init?(of values: [Double]) {
    let sorted = values.sorted()
    guard let first = sorted.first, let last = sorted.last else { return nil }
    count = sorted.count
    minimum = first
    median = Self.percentile(50, of: sorted)
    p90 = Self.percentile(90, of: sorted)
    p99 = Self.percentile(99, of: sorted)
    maximum = last
  }

  private static func percentile(_ percent: Int, of sorted: [Double]) -> Double {
    sorted[max(0, (sorted.count * percent + 99) / 100 - 1)]
  }

  private enum CodingKeys: String, CodingKey {
    case count
    case minimum = "min_s"
    case median = "p50_s"
    case p90 = "p90_s"
    case p99 = "p99_s"
    case maximum = "max_s"
  }
}
