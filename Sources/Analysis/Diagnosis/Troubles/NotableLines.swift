package import Model

/// Writes the chosen troubles into a report: as lines, as findings, and as incidents.
package final class NotableLines {
  package let choice: TroubleChoice
  package let words: TroubleWords

  package static let most = 7

  package init(_ log: CorrelatedLog, words: TroubleWords, isPost: Bool) {
    choice = TroubleChoice(log, isPost: isPost)
    self.words = words
  }

  /// Adds what a verdict rests on: the lines that nothing else cites, and the known problems.
  package func addLines(to report: inout Report) {
    report.notable =
      choice.listed.map(words.notable)
      + choice.noise.prefix(Self.most).map { trouble in
        var line = words.notable(trouble)
        (line.severity, line.noise) = (.info, true)
        return line
      }
    for trouble in choice.problems.reversed() { report.add(words.finding(trouble), to: choice.incident(of: trouble)) }
  }

  /// The lasting troubles, without their steps.
  package var riskIncidents: [Incident] {
    risks.map { $0.span.incident(meaning: $0.line?.meaning) }
  }

  package var risks: [(span: RiskSpan, line: Notable?)] {
    choice.log.risks.filter(\.isIncident).map { ($0, $0.trouble.map(words.notable)) }
  }

}

extension Report {
  /// `incident` is nil for a finding that belongs to none.
  package mutating func add(_ finding: Finding, to incident: Int?) {
    guard let incident else { return findings.insert(finding, at: 0) }
    let found = incidents[incident].findings
    incidents[incident].findings.insert(finding, at: found.firstIndex { $0.severity != .critical } ?? found.count)
  }

}
