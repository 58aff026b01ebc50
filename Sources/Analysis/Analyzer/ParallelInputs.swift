import Dispatch
import Model
import Parsers
import Reading
import Synchronization

/// Reads each input on its own and joins them in the plan's order, so that the number of threads changes nothing.
final class ParallelInputs: Sendable {
  private struct State {
    var waiting: [InputPlan.Input]
    var read: [Int: (material: ReportMaterial, lines: Int)] = [:]
    var bytes = 0, stored = 0, lines = 0, events = 0
  }

  private let plan: InputPlan
  private let catalogue: ParserCatalogue
  private let options: AnalysisOptions
  private let folding: RoutineFolding
  /// Beyond so many windows of events only a sample is kept, and the files are read again side by side.
  static let windowsHeld = 5
  private let window: Int?
  private let state: Mutex<State>

  /// Nil if it is not worth it; each input needs tables of its own.
  init?(
    _ plan: InputPlan,
    _ catalogue: ParserCatalogue,
    _ options: AnalysisOptions,
    folding: RoutineFolding,
    window: Int?
  ) {
    guard (2...64).contains(plan.inputs.count), plan.size ?? 0 >= InputPlan.largeSize else { return nil }
    (self.plan, self.catalogue, self.options, self.window) = (plan, catalogue, options, window)
    self.folding = folding.shared(by: plan.inputs.count)
    state = Mutex(State(waiting: plan.inputs.sorted { $0.size < $1.size }))
  }

  func read(progress: (AnalysisProgress) -> Void) -> (material: ReportMaterial, isSample: Bool) {
    let done = DispatchGroup()
    for _ in 0..<min(max(1, options.threads), plan.inputs.count) {
      DispatchQueue(label: "input").async(group: done) { [self] in
        while let input = state.withLock({ $0.waiting.popLast() }) { read(input) }
      }
    }
    while done.wait(timeout: .now() + .milliseconds(100)) == .timedOut {
      progress(state.withLock { AnalysisProgress(bytes: $0.bytes, lines: $0.lines, done: $0.stored, of: plan.size) })
    }
    var (whole, lines) = (
      ReportMaterial(classified: Classified(), sources: [], bytes: 0, complaints: plan.diagnostics.map(\.line)), 0
    )
    whole.unread = plan.diagnostics.count(where: \.isLoss)
    let sample = sampleSize(state.withLock { $0.events })
    for input in plan.inputs {
      guard var part = state.withLock({ $0.read.removeValue(forKey: input.identity.index) }) else { continue }
      if let sample { part.material.classified.keepSample(of: sample) }
      whole.append(part.material, after: lines) {
        ($0.name, $0.pod) == ($1.name, $1.pod) && plan.sharesNames($0.input, $1.input)
      }
      lines += part.lines
    }
    return (whole, sample != nil)
  }

  private func sampleSize(_ events: Int) -> Int? {
    window.flatMap { events > $0 * Self.windowsHeld ? $0 / 4 / plan.inputs.count : nil }
  }

  private func read(_ input: InputPlan.Input) {
    var reader = LineReader(plan: plan.only(input), readsAhead: options.threads > 1 && input.size * 2 > plan.size ?? 0)
    var analysis = Analysis(
      catalogue: catalogue,
      options: options,
      folding: folding,
      filter: EventFilter(options, fewest: 20_000 / plan.inputs.count)
    )
    var last = (bytes: 0, stored: 0)
    while let batch = reader.next() {
      let held = analysis.heldEvents
      analysis.consume(batch, sources: reader.sources)
      let (now, new) = ((bytes: reader.bytesRead, stored: reader.storedBytesRead), analysis.heldEvents - held)
      let events = state.withLock { state in
        state.bytes += now.bytes - last.bytes
        state.stored += now.stored - last.stored
        state.lines += batch.lines.count
        state.events += new
        return state.events
      }
      last = now
      if let sample = sampleSize(events) { analysis.keepSample(of: sample) }
    }
    analysis.finish()
    let part = (analysis.material(of: reader), reader.linesRead)
    state.withLock { $0.read[input.identity.index] = part }
  }
}
