package import Model

extension Verdict {
  package static let writesDoubt = "whether writes work"

  package init(_ status: VerdictStatus, _ sentence: String) { self.init(status, Wording(sentence)) }

  init(_ status: VerdictStatus, _ words: Wording) {
    self.init(status: status, headline: words.headline, state: words.state)
    (parts, presumption) = (words.parts, words.presumption)
  }
}

/// What lines tell that do not show the state of a cluster.
package enum Bearing: String {
  case problem, harmless
}

extension Report {
  /// A report that was stored without them has only its sentence.
  package var verdictParts: Verdict.Parts {
    if let parts = verdict.parts { return parts }
    var parts = Verdict.Parts(title: incidents.count == 1 ? verdict.state ?? verdict.headline : verdict.headline)
    parts.explained = incidents.count == 1
    parts.service = parts.explained ? parts.title : nil
    return parts
  }

  /// Nil if the state is known, or if the lines tell nothing.
  package var bearing: Bearing? {
    guard verdict.status == .unknown, !verdictParts.explained else { return nil }
    // Trouble that is over, and passing trouble that the title does not tell, is no problem of the cluster.
    let titled = verdictParts.evidence
    let hasTrouble =
      notable.contains {
        $0.open != false
          && ($0.deciding == true || $0.severity != .info && ($0.open == true || titled.contains($0.evidence)))
      }
      || findings.contains { $0.severity != .info && $0.over != true && !$0.concernsWholeLog }
    if hasTrouble { return .problem }
    guard incidents.isEmpty else { return nil }
    let codes = findings.map(\.code)
    return codes.contains(.harmlessMessage) && !codes.contains(.openQuestion) ? .harmless : nil
  }
}

extension Finding {
  /// Whether it is about the log itself, not about something that happened at a time.
  package var concernsWholeLog: Bool { [.clockSkew, .missingSource, .truncatedLog].contains(code) }
}

extension Incident {
  /// Whether two members may both commit at the end of the log.
  package var hasSecondPrimary: Bool {
    status != .resolved && phases.contains { $0.name == .dualPrimary && $0.to == nil }
  }

  package var isShortageOfStandby: Bool { kind == .saturation && ![nil, oldPrimary].contains(rootCause.member) }

  /// Whether the log shows writes failing at its end; a mere lack of successful writes does not count.
  package func isFailing(in report: Report) -> Bool { status == .ongoing && report.verdict.status == .outage }
}
