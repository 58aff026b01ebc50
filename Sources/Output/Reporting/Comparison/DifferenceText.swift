import Model

package struct DifferenceText {
  let store: StoreName

  package init(store: StoreName) { self.store = store }

  package func text(of difference: ReportDifference) -> String {
    var lines: [String] = []
    if difference.verdict.isChange { lines.append("state at the end: \(text(difference.verdict))") }
    lines += difference.new.map { "only in the later report: \($0)" }
    lines += difference.gone.map { "only in the earlier report: \($0)" }
    for incident in difference.incidents { lines += self.lines(of: incident) }
    return visibleLines(lines.isEmpty ? ["Neither report has an incident."] : lines)
  }

  private func lines(of incident: IncidentDifference) -> [String] {
    var lines = incident.before == incident.after ? [incident.after] : [incident.before, "→ \(incident.after)"]
    lines += [
      ("root cause", incident.rootCause), ("status", incident.status), ("lost writes", incident.lostWrites),
    ].filter { $0.1.isChange }.map { "  \($0.0): \(text($0.1))" }
    let phases = incident.phases.filter { abs($0.duration.delta ?? 1) >= 0.05 }
    let rows = [outageRow(incident)] + phases.map { row(store.words(of: $0.name), $0.duration) }
    lines += columns(rows).split(separator: "\n").map { "  \($0)" }
    lines += list("new findings", incident.newFindings) + list("former findings", incident.goneFindings)
    return lines + list("new remedies", incident.newRemedies) + list("former remedies", incident.goneRemedies)
  }

  private func outageRow(_ incident: IncidentDifference) -> [String] {
    let (ended, open) = (incident.writeOutage, incident.openWriteOutage)
    guard open.before != nil || open.after != nil else { return row("write outage", ended) }
    let (before, after) = (text(ended.before, atLeast: open.before), text(ended.after, atLeast: open.after))
    return ["write outage", before, "→", after, incident.isOutageLonger ? "LONGER" : ""]
  }

  private func row(_ name: String, _ change: Change<Double>) -> [String] {
    let delta = change.delta.map { delta in
      abs(delta) < 0.05
        ? "the same" : (delta > 0 ? "+" : "−") + durationText(abs(delta)) + (delta > 0 ? " SLOWER" : " faster")
    }
    return [name, text(change.before), "→", text(change.after), delta ?? ""]
  }

  private func text(_ seconds: Double?, atLeast minimum: Double? = nil) -> String {
    seconds.map { durationText($0) } ?? minimum.map { "> \(durationText($0)), not ended" } ?? "unknown"
  }

  private func text(_ change: Change<String>) -> String {
    "\(store.words(of: change.before ?? "unknown")) → \(store.words(of: change.after ?? "unknown"))"
  }

  private func list(_ name: String, _ codes: [String]) -> [String] {
    codes.isEmpty ? [] : ["  \(name): \(codes.map(store.words).joined(separator: ", "))"]
  }
}
