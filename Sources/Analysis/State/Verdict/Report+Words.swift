package import Model

extension Finding {
  /// By then Patroni has turned to another member of the DCS, in seconds.
  private static let aftermath = 30.0

  /// The loss of one member of the DCS does not explain trouble that begins much later.
  fileprivate func isSuperseded(by lines: [Notable]) -> Bool {
    guard code == .dcsMemberLost, let loss = evidence.last?.at else { return false }
    return lines.contains { $0.member != nil && $0.evidence.at ?? loss > loss + Self.aftermath }
  }
}

extension Report {
  func words(forGrave line: Notable, adding more: String = "") -> Wording {
    Wording("The log reports a problem\(line.member.map { " on \($0)" } ?? ""): \(line.meaning)\(more)")
      .titled(
        (line.open == false && incidents.isEmpty ? "Logged earlier: " : "") + line.placedMeaning + more,
        by: [line.evidence]
      )
  }

  /// What the lines do show, where they do not show whether writes work.
  func withoutState(_ otherwise: String) -> Wording {
    guard incidents.isEmpty else { return Wording(otherwise) }
    if let graveLine { return words(forGrave: graveLine) }
    let lines = notable.filter { $0.severity != .info && $0.open != false }
    let trouble = findings.first { finding in
      finding.severity != .info && finding.over != true && ![.missingSource, .clockSkew].contains(finding.code)
        && !finding.isSuperseded(by: lines)
    }
    let line = (lines.first { $0.cause == true } ?? lines.first).map { ($0.placedMeaning, [$0.evidence]) }
    let harmless = findings.first { $0.code == .harmlessMessage }
    guard
      let (sentence, evidence) = trouble.map({ ($0.summary, $0.evidence) }) ?? line
        ?? harmless.map({ ($0.summary, $0.evidence) })
    else { return Wording(otherwise).titled(standing + otherwise) }
    return Wording("\(sentence) The log does not show \(Verdict.writesDoubt).")
      .titled(sentence, by: evidence, doubts: [Verdict.writesDoubt])
  }

  /// Who streams, as a sentence with a blank after it; empty if no line shows that.
  private var standing: String {
    let streaming = cluster.members.filter { $0.stateAtEnd == .streaming }.map(\.name)
    return clause(streaming, "streams", "stream").map { $0.hasPrefix("the ") ? $0.capitalised + ". " : $0 + ". " } ?? ""
  }

  /// The state at the end of the log, without what the incidents did to the data.
  package var stateAlone: String? {
    guard let title = verdict.parts?.title else { return verdict.state }
    return title.hasSuffix(harm) ? String(title.dropLast(harm.count)) : title
  }

  /// What the newest incident and the open ones did to the data, as a further sentence; the table tells the others.
  var harm: String {
    let incidents = self.incidents.filter { $0.status != .resolved || $0.id == self.incidents.last?.id }
    let losses = incidents.map(\.impact.lostWrites).filter { $0.verdict == .confirmed }
    let count = losses.reduce(0) { $0 + min(max(1, $1.lower ?? 1), .max - $0) }
    guard count > 0 else {
      return incidents.contains { $0.impact.dualPrimary == .proven && $0.status == .resolved }
        ? " For a time there were two primaries."
        : incidents.last(where: \.impact.isLossSuspected).map {
          let verb = $0.impact.lostWrites.lower == nil ? "may have been" : "were probably"
          return " Writes \(verb) lost\($0.startedAt.isDated ? " at \($0.startedAt.timeOfDay.prefix(8))" : "")."
        } ?? ""
    }
    // A log counts only the writes of its own clients.
    let least = losses.allSatisfy { $0.wal?.hasCommits == true && $0.lower == $0.upper } ? "" : "At least "
    return " \(least)\(count) confirmed \(count == 1 ? "write was" : "writes were") lost."
  }
}
