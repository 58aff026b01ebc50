import Algorithms
import Diagnosis
import Model

/// Writes the rows that tell single lines, and remembers each, so that none is told twice.
struct LineRows {
  private let report: Report
  private var told: Set<Evidence>
  /// Several members may log the same.
  private var meanings: Set<String> = []

  init(_ report: Report) {
    self.report = report
    // A reservation tells what follows from its line, and not what the line means.
    told = report.isTitledByReservation ? [] : Set(report.verdictParts.evidence)
  }

  func isTold(_ finding: Finding) -> Bool {
    finding.evidence.contains {
      told.contains($0) || !finding.code.isAnswer && report.verdictParts.evidence.contains($0)
    }
  }

  func isTold(_ line: Notable) -> Bool { told.contains(line.evidence) }

  /// Without a topic, another row has its meaning.
  mutating func rows(_ topic: Answer.Topic?, _ line: Notable) -> [Answer] {
    meanings.insert(line.meaning)
    let isNew = told.insert(line.evidence).inserted
    let meaning = topic.flatMap { isNew ? Answer($0, line.sentence) : nil }
    return [meaning, quote(line.evidence), line.detail.map { Answer(.detail, $0, style: .faint) }].compactMap(\.self)
  }

  /// The causes among the findings that were known before this log, and else the harmless messages.
  mutating func known(among findings: [Finding], most: Int, as topic: Answer.Topic = .known) -> [Answer] {
    let new = findings.filter { !isTold($0) && !meanings.contains($0.summary) }
    let chosen = (new.filter(\.code.isAnswer) + new.filter { $0.code == .harmlessMessage }).uniqued(on: \.summary)
      .prefix(most)
    told.formUnion(chosen.flatMap(\.evidence))
    return chosen.flatMap { [Answer(topic, $0.summary)] + $0.evidence.prefix(1).map(quote) }
  }

  /// The program's own words and their place.
  func quote(_ line: Evidence) -> Answer {
    let text = line.text.count > 240 ? "\(line.text.prefix(140)) … \(line.text.suffix(90))" : line.text
    var quote = Answer(.line, "\(file(of: line)):\(line.line)  \(text)", style: .faint)
    quote.line = line
    return quote
  }

  /// Evidence names its node, which may have several files; folders are left out if the name is clear without them.
  private func file(of line: Evidence) -> String {
    guard line.path == nil else { return line.log }
    let sources = report.input.sources
    let paths = sources.filter { $0.name == line.source }.map(\.path).distinct
    guard let path = paths.first, paths.count == 1, path != "-", let name = path.split(separator: "/").last else {
      return line.source
    }
    // The lines of a whole Compose project are in no file that the user could open.
    if path == "docker://\(name)" { return line.source }
    return sources.contains { $0.path != path && $0.path.split(separator: "/").last == name } ? path : String(name)
  }
}

extension Report {
  var isTitledByReservation: Bool {
    verdict.status == .degraded
      || findings.contains { FindingCode.reservations.contains($0.code) && $0.evidence == verdictParts.evidence }
  }

  /// It stands with the incident that is open, or else with the last one, unless it is of new trouble.
  func decidingLine(of incident: Incident?) -> Notable? {
    guard let line = notable.first(where: { $0.deciding == true }) else { return nil }
    let incidents = incidents.filter { $0.risk == nil }
    let current =
      line.open == true && isPastBesideTrouble ? nil : incidents.last { $0.status != .resolved } ?? incidents.last
    return incident?.id == current?.id ? line : nil
  }
}
