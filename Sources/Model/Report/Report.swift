/// The report on a log, which every output format renders.
///
/// Scripts depend on the JSON keys (`failscope.report/1`): adding one is a minor change, renaming or removing one needs
/// a new version.
public struct Report: Codable, Hashable, Sendable {
  /// Always `failscope.report/1`.
  public var schema: String
  public var generator: Generator
  public var input: Input
  public var cluster: Cluster
  /// In time order, after those that have no time in a log with times.
  public var incidents: [Incident]
  /// The rows of the timeline that lie in no incident; nil if there are none.
  public var timelineOutsideIncidents: [TimelineEntry]?
  /// Findings that belong to no incident.
  public var findings: [Finding]
  /// Remedies for those findings, the most urgent first.
  public var remediation: [Remedy]
  /// What to do about the cluster as the log leaves it, in order; nil in a report that was stored without it.
  public var plan: [Remedy]?
  /// Lines about problems that are not the evidence of any incident or finding, the most serious first.
  public var notable: [Notable]
  public var coverage: [Coverage]
  public var settingsObserved: [ObservedSetting]
  public var verdict: Verdict
  /// The index of the incident that reports for people describe, if the reader chose one; it is not stored.
  public var chosenIncident: Int?

  public init(
    schema: String,
    generator: Generator,
    input: Input,
    cluster: Cluster,
    incidents: [Incident] = [],
    findings: [Finding] = [],
    remediation: [Remedy] = [],
    notable: [Notable] = [],
    coverage: [Coverage] = [],
    settingsObserved: [ObservedSetting] = [],
    verdict: Verdict
  ) {
    self.schema = schema
    self.generator = generator
    self.input = input
    self.cluster = cluster
    self.incidents = incidents
    self.findings = findings
    self.remediation = remediation
    self.notable = notable
    self.coverage = coverage
    self.settingsObserved = settingsObserved
    self.verdict = verdict
  }

  /// Whether it was stored before verdicts had a `state` and remedies a `member`.
  public var isOfFirstRelease: Bool { verdict.state == nil }

  private enum CodingKeys: String, CodingKey {
    case schema, generator, input, cluster, incidents
    case undatedIncidents = "undated_incidents"
    case timelineOutsideIncidents = "timeline_outside_incidents"
    case findings, remediation, plan, notable, coverage
    case settingsObserved = "settings_observed"
    case verdict
  }

  public init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    schema = try values.decode(String.self, forKey: .schema)
    generator = try values.decode(Generator.self, forKey: .generator)
    input = try values.decode(Input.self, forKey: .input)
    cluster = try values.decode(Cluster.self, forKey: .cluster)
    let undated = try values.decodeIfPresent([Incident].self, forKey: .undatedIncidents) ?? []
    incidents = try undated + values.decode([Incident].self, forKey: .incidents)
    findings = try values.decode([Finding].self, forKey: .findings)
    // Older stored reports do not have these keys.
    remediation = try values.decodeIfPresent([Remedy].self, forKey: .remediation) ?? []
    timelineOutsideIncidents = try values.decodeIfPresent([TimelineEntry].self, forKey: .timelineOutsideIncidents)
    plan = try values.decodeIfPresent([Remedy].self, forKey: .plan)
    notable = try values.decodeIfPresent([Notable].self, forKey: .notable) ?? []
    coverage = try values.decode([Coverage].self, forKey: .coverage)
    settingsObserved = try values.decode([ObservedSetting].self, forKey: .settingsObserved)
    verdict = try values.decode(Verdict.self, forKey: .verdict)
  }

  public func encode(to encoder: any Encoder) throws {
    // Scripts rely on every incident of a log with times having a start.
    let undated = input.firstAt?.isDated == true ? incidents.prefix { !$0.startedAt.isDated } : []
    var values = encoder.container(keyedBy: CodingKeys.self)
    try values.encode(schema, forKey: .schema)
    try values.encode(generator, forKey: .generator)
    try values.encode(input, forKey: .input)
    try values.encode(cluster, forKey: .cluster)
    try values.encode(Array(incidents.dropFirst(undated.count)), forKey: .incidents)
    if !undated.isEmpty { try values.encode(Array(undated), forKey: .undatedIncidents) }
    try values.encodeIfPresent(timelineOutsideIncidents, forKey: .timelineOutsideIncidents)
    try values.encode(findings, forKey: .findings)
    try values.encode(remediation, forKey: .remediation)
    try values.encodeIfPresent(plan, forKey: .plan)
    try values.encode(notable, forKey: .notable)
    try values.encode(coverage, forKey: .coverage)
    try values.encode(settingsObserved, forKey: .settingsObserved)
    try values.encode(verdict, forKey: .verdict)
  }
}

public struct Generator: Codable, Hashable, Sendable {
  public var name: String
  public var version: String

  public init(name: String, version: String) {
    self.name = name
    self.version = version
  }
}
