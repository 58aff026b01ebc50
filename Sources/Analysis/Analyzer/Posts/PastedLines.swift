import Diagnosis
import Model
import Reading

/// Explains the lines of a very short input: whoever pastes them asks what they mean, even if they show no incident.
struct PastedLines {
  /// Empty once there are too many lines.
  private var batches: [LineBatch] = []
  private var count = 0

  private static let most = 20
  /// Up to so many are searched for a message that repeats.
  private static let mostSearched = 500
  /// Of a longer paste, only warnings and errors are explained.
  private static let shown = 3
  private static let longestText = 8192

  mutating func consume(_ batch: LineBatch) {
    guard count <= Self.mostSearched, case let more = batch.lines.count(where: { $0.length > 0 }), more > 0 else {
      return
    }
    count += more
    batches = count <= Self.mostSearched ? batches + [batch] : []
  }

  /// Adds the meanings to a report that would otherwise say nothing about the lines.
  func explain(in result: inout AnalysisResult, _ catalogue: ParserCatalogue, _ options: AnalysisOptions) {
    let report = result.report
    guard !batches.isEmpty, options.since == nil, options.until == nil, report.verdict.status == .unknown,
      report.incidents.isEmpty, report.notable.isEmpty,
      report.findings.allSatisfy({ [.missingSource, .partialView].contains($0.code) })
    else { return }
    if let unknown = commonestUnknown(catalogue, sources: result.sources) {
      result.report.notable = [unknown]
      return
    }
    guard count <= Self.most, !report.findings.contains(where: { $0.code == .partialView }) else { return }
    let lines = chronology(of: events(catalogue), readings: [], sources: result.sources, options: options.clocks).events
    let asked = lines.filter { count <= Self.shown || $0.event.level ?? .info >= .warning }
    result.report.notable = asked.map(\.event.message).distinct.prefix(Self.shown).compactMap { message in
      let same = asked.filter { $0.event.message == message }
      return same.first.map { first in
        let (event, at) = (first.event, first.at.isDated ? first.at : nil)
        return Notable(
          evidence: Evidence(
            source: result.sources[event.source.index].name,
            line: event.line,
            at: at,
            text: event.text
          ),
          count: same.count,
          severity: event.level ?? .info >= .error ? .warning : .info,
          meaning: catalogue.meaning(ofMessage: message)
        )
      }
    }
  }

  /// The message that no parser knows, if a third of the lines or more have it.
  private func commonestUnknown(_ catalogue: ParserCatalogue, sources: [Source]) -> Notable? {
    var explainer = LineExplainer(catalogue: catalogue)
    var unknown: [UInt64: (first: Evidence, count: Int)] = [:]
    for batch in batches {
      for record in batch.lines where record.source >= 0 && record.length > 0 {
        let text = String(decoding: batch.bytes[record.range].prefix(Self.longestText), as: UTF8.self)
        guard explainer.explain(text).first?.message == nil, let source = sources[SourceID(Int(record.source))],
          source.outsider == nil
        else { continue }
        let line = Evidence(source: source.name, line: Int(record.number), at: nil, text: text)
        unknown[text.wording, default: (line, 0)].count += 1
      }
    }
    guard let most = unknown.values.max(by: { ($0.count, $1.first.line) < ($1.count, $0.first.line) }),
      most.count >= max(3, count / 3)
    else { return nil }
    return Notable(
      evidence: most.first,
      count: most.count,
      severity: .warning,
      meaning: "A message that no parser knows keeps repeating."
    )
  }

  /// Also for messages that give no event otherwise, so that their times can be resolved.
  private func events(_ catalogue: ParserCatalogue) -> [Event] {
    var explainer = LineExplainer(catalogue: catalogue)
    var events: [Event] = []
    for batch in batches {
      for (index, record) in batch.lines.enumerated() where record.source >= 0 {
        let text = String(decoding: batch.bytes[record.range].prefix(Self.longestText), as: UTF8.self)
        guard let found = explainer.explain(text).first, let message = found.message,
          let component = found.component.flatMap(catalogue.component(named:))?.component
        else { continue }
        let event = Event(
          kind: found.event ?? .faultOther,
          source: SourceID(Int(record.source)),
          line: Int(record.number),
          arrival: batch.firstArrival + index,
          stamp: found.stamp,
          outer: Stamp(record.outer),
          component: component,
          message: message,
          level: found.level,
          text: text
        )
        events.append(event)
      }
    }
    return events
  }
}
