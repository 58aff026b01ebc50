package import Model

extension Verdict {
  private static let splitBrain = "Two members may both accept writes, and those of one will be discarded"

  /// Whether the status is `outage` because of a second primary.
  package var isSplitBrain: Bool { state?.hasPrefix(Self.splitBrain) == true }

  /// The one place that makes a verdict: from the end state and what the report has found, never from its advice.
  package init(on report: Report, _ grounds: Grounds) {
    let decision = Decision(on: report, grounds)
    let present = grounds.end?.present
    var words = Self.words(for: decision, on: report, grounds)
    let hasSecondPrimary = present?.members.count(where: \.isPrimary) ?? 0 > 1
    if report.incidents.count > 1, !hasSecondPrimary { words.parts.title += report.harm }
    self.init(decision.status, words)
    guard let present else { return }
    let untold = present.unasked.filter { !headline.contains($0) }
    asked = present.at
    parts?.service = present.standing + (untold.isEmpty ? "" : " But \(untold.joined(separator: "; ")).")
    parts?.explained = false
  }

  private static func words(for decision: Decision, on report: Report, _ grounds: Grounds) -> Wording {
    if let other = grounds.primaryOfOtherScope {
      return Wording("\(splitBrain): \(other).").titled("Two primaries: \(other).")
    }
    let showsOnlyLines = decision.status == .unknown && report.incidents.isEmpty && grounds.end?.present == nil
    if showsOnlyLines, let known = report.findings.first(where: \.code.isAnswer) {
      let place = known.member.map { known.summary.contains($0) ? "" : "\($0): " } ?? ""
      return Wording(place + known.summary).titled(by: known.evidence)
    }
    guard let end = grounds.end else {
      guard case .risk(let risk) = decision.headline else {
        return report.withoutState("The log does not show the state of a cluster.")
      }
      return Wording(risk.summary.capitalised).titled(by: risk.evidence)
    }
    if let incident = decision.split {
      return Wording(splitBrain, because: incident).explained()
    }
    let words = VerdictWords(report: report, grounds: grounds, end: end)
    return decision.headline.map(words.words) ?? words.allClear
  }
}
