import Model

/// Recalculates the waits of an outage in their order.
struct WaitReplay: Sendable {
  /// The recalculated end of each wait, in seconds since the outage began.
  private(set) var ends: [Wait.Name: Estimate] = [:]
  private(set) var outcomes: [Wait.Name: WaitOutcome] = [:]
  private let graph: WaitGraph

  init(graph: WaitGraph, values: SettingValues) {
    self.graph = graph
    let reader = WaitOutcomeReader(graph: graph, values: values)
    for wait in graph.waits {
      let recordedEnd = Estimate(wait.end?.seconds(since: graph.from) ?? 0)
      guard let recordedStart = graph.start(of: wait)?.seconds(since: graph.from) else {
        ends[wait.name] = recordedEnd
        continue
      }
      let before = wait.after.compactMap { ends[$0] }
      let start = before.dropFirst().reduce(before.first ?? Estimate(recordedStart), Estimate.later)
      let isShifted = !start.isClose(to: Estimate(recordedStart))
      let outcome = reader.outcome(of: wait, from: start, isShifted: isShifted)
      outcomes[wait.name] = outcome
      let isSame = !isShifted && outcome.length.isClose(to: Estimate(graph.seconds(of: wait)))
      ends[wait.name] = isSame ? recordedEnd : start + outcome.length
    }
  }

  /// The recalculated end of the outage, in seconds since it began.
  var end: Estimate { graph.last(by: likely).flatMap { ends[$0.name] } ?? Estimate(0) }

  /// The waits of the recalculated critical path with their parts of the outage, in seconds.
  func parts(from start: Double) -> [Wait.Name: Double] {
    graph.parts(from: start, to: end.likely, ends: likely)
  }

  private func likely(_ wait: Wait) -> Double { ends[wait.name]?.likely ?? 0 }
}
