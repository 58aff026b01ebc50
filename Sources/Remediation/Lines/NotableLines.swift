public import Model
public import Diagnosis

/// Finds lines that report trouble but are not the evidence of any incident or finding.
public struct NotableLines {
  private let observations: Observations
  private let meaning: (String) -> String

  /// The maximum number of reported lines.
  public static let most = 7

  /// `meaning` returns the description of a parser's message by its id.
  public init(observations: Observations, meaning: @escaping (String) -> String) {
    self.observations = observations
    self.meaning = meaning
  }

  /// The lines that the report does not cite yet, the most serious first.
  public func notable(besides incidents: [Incident], _ findings: [Finding]) -> [Notable] {
    let windows = incidents.filter(\.startedAt.isDated).map { Window(from: $0.startedAt, to: $0.endedAt) }
    let isPaste = observations.isExcerpt
    let remarks = observations.remarks(besides: Self.evidence(of: incidents, findings), incidents: windows)
    let left = remarks.compactMap { remark -> (remark: Remark, advice: LineAdvice)? in
      guard let advice = LineAdvice(for: remark.message, isLasting: remark.isLasting) else { return nil }
      // Lesser trouble during an incident is explained by the incident.
      return isPaste || remark.isOpenAside || remark.isOpen && advice.severity == .critical ? (remark, advice) : nil
    }.sorted { $0.advice.severity.rank < $1.advice.severity.rank }
    // If there is real trouble, harmless lines are left out.
    let serious = left.filter { $0.advice.severity != .info }
    if serious.isEmpty { return incidents.isEmpty && isPaste ? left.prefix(3).map(notable) : [] }
    let isCritical = serious.first?.advice.severity == .critical
    return serious.prefix(isCritical || !incidents.isEmpty ? Self.most : 3).map(notable)
  }

  private func notable(_ remark: Remark, _ advice: LineAdvice) -> Notable {
    // A headline shows the meaning without its line.
    let backend = remark.emptiedBackend.map { " The backend is \($0.prefix(100))." } ?? ""
    let span = remark.refilledAt.map { " It had no server from \(remark.first.at.timeOfDay) to \($0.timeOfDay)." } ?? ""
    return Notable(
      evidence: observations.evidence(remark.first),
      count: remark.count,
      severity: advice.severity,
      member: Unnamed.name(remark.first.member),
      meaning: meaning(remark.message.message) + backend + span,
      advice: observations.proxies.seemsForeign(remark.first)
        ? "By its name, this backend does not lead to PostgreSQL: check the program behind it."
        : advice.text(for: remark.message, in: observations.manager)
    )
  }

  private static func evidence(of incidents: [Incident], _ findings: [Finding]) -> [Evidence] {
    // Neither a missing log nor a reservation explains the line that it cites.
    var cited = (findings + incidents.flatMap(\.findings)).filter {
      $0.code != .missingSource && !FindingCode.reservations.contains($0.code)
    }.flatMap(\.evidence)
    for incident in incidents {
      cited += incident.rootCause.evidence + incident.impact.lostWrites.evidence
      cited += incident.phases.flatMap(\.evidence) + incident.timeline.map(\.evidence)
    }
    return cited
  }
}
