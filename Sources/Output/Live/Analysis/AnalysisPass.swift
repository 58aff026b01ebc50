import Analyzer
import Diagnosis
import Model
import Reading
import Reporting

/// One analysis of all buffered events.
///
/// It works on a snapshot, so that it can run while new lines are read.
public struct AnalysisPass: Sendable {
  let maker: ReportMaker
  let redactor: Redactor
  let history: History
  /// The time of the latest line.
  let present: Instant?
  let merged: MergedInputs
  let generations: [Int]

  public struct Outcome: Sendable {
    let result: AnalysisResult
    /// With secrets hidden.
    let outlook: Outlook?
    /// In seconds.
    let duration: Double
    /// The events to evict; nil if there are not too many.
    let cut: EventCut?
    fileprivate let generations: [Int]
    fileprivate let ranges: [Range<Int>]
    fileprivate let places: [Int?]

    var eventCount: Int { places.count }

    /// The positions of an input's events among all events; nil if its indices have changed since the pass began.
    func range(ofInput input: Int, generation: Int) -> Range<Int>? {
      generations.indices.contains(input) && generations[input] == generation ? ranges[input] : nil
    }

    /// The event at a position with its corrected time; nil if the analysis left it out.
    func event(at position: Int) -> TimedEvent? { places[position].map { result.events[$0] } }
  }

  public func run() -> Outcome {
    let start = ContinuousClock.now
    let (material, events) = (merged.material, merged.material.classified.events)
    var result = maker.result(of: material, after: history)
    let isFull = history.isDue(events: events.count)
    let cut = isFull ? maker.cut(of: material, beside: result, after: history, present: present ?? .undated) : nil
    result.report = redactor.redacted(result.report)
    return Outcome(
      result: result,
      outlook: result.outlook.map(redacted),
      duration: (ContinuousClock.now - start) / .seconds(1),
      cut: cut,
      generations: generations,
      ranges: merged.ranges,
      places: result.places(of: events)
    )
  }

  private func redacted(_ outlook: Outlook) -> Outlook {
    var hidden = outlook
    for parts in [\Chain.way, \.members, \.store] {
      for (index, part) in outlook.chain[keyPath: parts].enumerated() {
        hidden.chain[keyPath: parts][index].name = redactor.redacted(part.name)
      }
    }
    hidden.lockWait?.phase.member = outlook.lockWait?.phase.member.map { redactor.redacted($0) }
    if let openTrouble = outlook.openTrouble {
      hidden.openTrouble?.summary = redactor.redacted(openTrouble.summary)
      hidden.openTrouble?.member = openTrouble.member.map { redactor.redacted($0) }
    }
    for (id, phase) in outlook.pendingPhases {
      hidden.pendingPhases[id]?.member = phase.member.map { redactor.redacted($0) }
    }
    return hidden
  }
}
