public import Model

/// The timelines of all incidents as comma-separated values (RFC 4180), with a row of titles and a row for each event.
///
/// An apostrophe before a cell keeps a spreadsheet from reading it as a formula.
public func csv(_ report: Report) -> String {
  let titles = ["incident", "at", "uncertainty_s", "source", "line", "component", "member", "kind", "summary", "text"]
  let rows = report.withStoreName.incidents.flatMap { incident in
    incident.timeline.map { entry in
      [
        incident.id, entry.evidence.at == nil ? "" : entry.at.rfc3339, CSVText.number(entry.uncertainty), entry.source,
        String(entry.evidence.line),
        entry.component, entry.member ?? "", entry.kind, entry.summary, entry.evidence.text,
      ]
    }
  }
  return ([titles] + rows).map { $0.map(CSVText.cell).joined(separator: ",") + "\r\n" }.joined()
}

enum CSVText {
  /// Characters that begin a formula in at least one spreadsheet; some accept the full-width forms, too.
  private static let formulaStarts: Set<Unicode.Scalar> = [
    "=", "+", "-", "@", "\t", "\r", "|", "%", "＝", "＋", "－", "＠",
  ]

  /// The text as one cell: escaped, no formula, and quoted if necessary.
  static func cell(_ raw: String) -> String {
    let text = VisibleText(raw, limit: 30_000).text
    let first = text.unicodeScalars.first { $0 != " " }
    let isFormula = first.map(formulaStarts.contains) ?? false
    let safe = isFormula ? "'" + text : text
    guard safe.contains(where: { $0 == "," || $0 == "\"" }) || safe.hasPrefix(" ") else { return safe }
    return "\"" + safe.replacing("\"", with: "\"\"") + "\""
  }

  /// A number with at most three digits after the point.
  static func number(_ value: Double) -> String {
    guard value.isFinite, abs(value) < 1e12 else { return "" }
    let thousandths = Int((value * 1000).rounded())
    if thousandths % 1000 == 0 { return String(thousandths / 1000) }
    return "\(Double(thousandths) / 1000)"
  }
}
