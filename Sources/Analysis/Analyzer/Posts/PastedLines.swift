import CByteScan
import Diagnosis
import Model
import Reading

/// Explains the lines of a very short input: whoever pastes them asks what they mean, even if they show no incident.
struct PastedLines {
  /// Empty once there are too many lines.
  private var batches: [LineBatch] = []
  private var count = 0

  private static let most = 20
  /// Of a longer paste, only warnings and errors are explained.
  private static let shown = 3
  private static let longestText = 8192

  mutating func consume(_ batch: LineBatch) {
    guard count <= Self.most, case let more = batch.lines.count(where: { $0.length > 0 }), more > 0 else { return }
    count += more
    batches = count <= Self.most ? batches + [batch] : []
  }

  /// Adds the meanings to a report that would otherwise say nothing about the lines.
  func explain(in result: inout AnalysisResult, _ catalogue: ParserCatalogue, _ options: AnalysisOptions) {
    let report = result.report
    guard !batches.isEmpty, options.since == nil, options.until == nil, report.verdict.status == .unknown,
      report.incidents.isEmpty, report.notable.isEmpty,
      report.findings.allSatisfy({ $0.code == .missingSource })
    else { return }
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
