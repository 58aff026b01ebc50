import Algorithms
import Configuration
import Diagnosis
import Model
import Reading
import Remediation

/// Adds to a report what is known beside the timeline: known problems, the settings behind an incident, unknown errors.
struct KnownAnswers {
  private let lines: [(source: SourceID, number: Int, text: String, at: Instant?)]
  private let material: ReportMaterial

  /// Of a long log, the last events are searched.
  private static let mostEvents = 3000
  private static let mostProblems = 4

  init(_ material: ReportMaterial, events: [TimedEvent], isWindowed: Bool) {
    self.material = material
    let last = events.suffix(Self.mostEvents).filter { $0.event.role != .client }
    let timed = Dictionary(grouping: last, by: \.event.source).mapValues { $0.sorted { $0.event.line < $1.event.line } }
    // A line without an event is dated by the one before it.
    func time(_ source: SourceID, _ number: Int) -> Instant? {
      timed[source].flatMap { all in all[..<all.partitioningIndex { $0.event.line > number }].last ?? all.first }
        .flatMap { $0.at.isDated ? $0.at : nil }
    }
    if let post = material.post, !isWindowed {
      lines = post.lines.map {
        (
          $0.source, $0.number,
          $0.part == .configuration || material.sources.count > 1 && material.sources[$0.source]?.outsider != nil
            || $0.part == .prose && !$0.text.contains(":") ? "" : $0.text,
          time($0.source, $0.number)
        )
      }
    } else {
      let unknown = material.classified.tallies.enumerated().flatMap { index, tally in
        tally.samples.suffix(isWindowed ? 0 : 20).map {
          (SourceID(index), $0.line, $0.text, time(SourceID(index), $0.line))
        }
      }
      let known = last.map { ($0.event.source, $0.event.line, $0.event.text, $0.at.isDated ? $0.at : nil) }
      lines = (known + unknown).sorted { ($0.3 ?? .undated) < ($1.3 ?? .undated) }
    }
  }

  func add(to report: inout Report, problems: [ProblemDefinition], version: String?) {
    let matches = ProblemFinder(lines.map { ($0.source, $0.text) }).matches(of: problems, version: version)
    let isUnclear = report.incidents.isEmpty && report.verdict.status == .unknown
    var answers = matches.filter { $0.problem.kind == .harmless ? isUnclear : !$0.isOver }.prefix(Self.mostProblems).map
    { answer(to: $0, version, report) }
    answers += settings(behind: report, isUnclear: isUnclear)
    for (finding, advice, incident) in answers.reversed() { report.add(finding, advice: advice, to: incident) }
    let explained = Set(matches.filter { !$0.isOver }.flatMap(\.explained))
    let places = Dictionary(lines.indices.map { (evidence(at: $0).text, $0) }) { first, _ in first }
    let cited = Set(answers.flatMap(\.finding.evidence).map(\.text))
    report.notable.removeAll { cited.contains($0.evidence.text) && $0.severity != .critical }
    report.notable = (report.notable + unknownErrors(at: places.filter { !explained.contains($1) }, in: report)).sorted
    { $0.severity.rank < $1.severity.rank }
    if isUnclear, answers.contains(where: { $0.finding.code == .knownProblem }) {
      // General advice on a symptom would lead away from the cause.
      for index in report.notable.indices where report.notable[index].severity != .critical {
        report.notable[index].advice = nil
      }
    }
    guard report.verdict.status == .unknown, let post = material.post, post.lines.count == lines.count else { return }
    for index in report.notable.indices {
      report.notable[index].detail = places[report.notable[index].evidence.text].flatMap(post.detail)
    }
  }

  private typealias Answer = (finding: Finding, advice: String, incident: Int?)

  private func evidence(at place: Int) -> Evidence {
    let line = lines[place]
    return Evidence(
      source: material.sources[line.source]?.name ?? "",
      line: line.number,
      at: line.at,
      text: String(line.text.trimmingSuffix(while: \.isWhitespace))
    )
  }

  private func answer(to match: ProblemFinder.Match, _ version: String?, _ report: Report) -> Answer {
    let (problem, cited) = (
      match.problem, [match.places[0], match.places[match.places.count - 1]].distinct.map(evidence)
    )
    let member = Unnamed.name(report.input.sources.first { $0.name == cited[0].source && $0.member != nil }?.member)
    func filled(_ text: String) -> String {
      text.replacing("{member}", with: member ?? "this member").replacing("{count}", with: "\(match.places.count)")
    }
    let fix =
      problem.fixedIn.isEmpty
      ? ""
      : " It is fixed in \(listText(problem.fixedIn)); \(version.map { "this is \($0)" } ?? "compare `patroni --version`")."
    let incident = report.incidents.lastIndex { incident in
      cited.contains {
        $0.at.map { $0 >= incident.startedAt - 60 && (incident.status != .resolved || $0 <= incident.endedAt ?? $0) }
          ?? (incident.status != .resolved)
      }
    }
    let isHarmless = problem.kind == .harmless
    let finding = Finding(
      code: isHarmless ? .harmlessMessage : .knownProblem,
      severity: isHarmless ? .info : .warning,
      member: member,
      summary: filled(problem.says) + fix,
      confidence: problem.isWeak ? 0.6 : 0.9,
      evidence: cited
    )
    // What a bug has made worse is repaired first, as without it.
    return (finding, problem.kind == .bug && incident != nil ? "" : filled(problem.advice), incident)
  }

  /// The audit's findings whose consequence an incident shows, or its mistakes if the log explains nothing.
  private func settings(behind report: Report, isUnclear: Bool) -> [Answer] {
    guard !material.documents.isEmpty else { return [] }
    let answers = Audit(material.documents).findings.filter { $0.kind != .unclear }.compactMap { found -> Answer? in
      let incident = report.incidents.lastIndex { $0.findings.contains { found.rule.consequences.contains($0.code) } }
      guard incident != nil || isUnclear && found.rule.breaksCluster, let place = found.places.first else { return nil }
      let finding = Finding(
        code: .misconfiguration,
        severity: .warning,
        summary: "\(found.problem) \(found.rule.consequence)",
        confidence: 0.8,
        evidence: [place.evidence]
      )
      let correction = "\(place.path):\(place.line) with: \(found.instead.replacing("\n", with: "; "))"
      let advice = (found.question.map { "\($0) If so, correct " } ?? "Correct ") + correction
      return (finding, found.rule.breaksCluster ? advice : "", incident)
    }
    return Array(answers.prefix(2))
  }

  /// Errors that no parser knows, grouped by their words; beside an incident, the first new one before it.
  private func unknownErrors(at places: [String: Int], in report: Report) -> [Notable] {
    func template(_ place: Int) -> String {
      let unquoted =
        lines[place].text.first == "{"
        ? lines[place].text : lines[place].text.split(separator: "\"").striding(by: 2).joined()
      return unquoted.split { !$0.isLetter && !$0.isNumber }.filter { $0.allSatisfy(\.isLetter) }.joined(separator: " ")
    }
    let errors = material.classified.tallies.flatMap(\.samples).compactMap { places[$0.text] }.sorted()
    var groups = Dictionary(grouping: errors, by: template).values.sorted { $0[0] < $1[0] }[...]
    if let start = report.incidents.last?.startedAt {
      groups = groups.filter { lines[$0[0]].at.map((start - 300...start + 5).contains) ?? false }.prefix(1)
    }
    return groups.prefix(3).map {
      Notable(evidence: evidence(at: $0[0]), count: $0.count, severity: .warning, meaning: Notable.unknownError)
    }
  }
}

extension Report {
  /// Its step comes before the others, which would not remove the cause, but after those that protect data.
  fileprivate mutating func add(_ finding: Finding, advice: String, to incident: Int?) {
    let isOpen = incident.map { incidents[$0].status != .resolved } ?? ![.healthy, .recovered].contains(verdict.status)
    let step = Remedy(
      code: .fixKnownProblem,
      urgency: isOpen && finding.severity != .info ? .now : .soon,
      member: finding.member,
      summary: advice,
      answers: [finding.code]
    )
    let steps = advice.isEmpty ? [] : [step]
    if step.urgency == .now || incidents.isEmpty {
      plan = (steps + self.steps).inOrderOfPlan(leader: cluster.primaryAtEnd)
    }
    guard let incident else {
      return (findings, remediation) = (
        [finding] + findings, (steps + remediation).sorted { $0.urgency == .now && $1.urgency != .now }
      )
    }
    let (others, found) = (incidents[incident].remediation, incidents[incident].findings)
    let place = others.firstIndex {
      $0.urgency != .now || isOpen && ![.fenceOldPrimary, .salvageDivergedWrites].contains($0.code)
    }
    incidents[incident].remediation.insert(contentsOf: steps, at: place ?? others.count)
    incidents[incident].findings.insert(finding, at: found.firstIndex { $0.severity != .critical } ?? found.count)
  }
}
