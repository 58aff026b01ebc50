import Diagnosis
import Model
import Reading

/// Reads the files of a long log side by side, so that old events can be discarded as `tail` does.
///
/// A first reading has shown the sources, and when each begins. There is no result if that could change the report: if
/// the files are of several clusters or not in time order, a part shows other clocks, or an incident fills the window.
struct SideBySide {
  private let maker: ReportMaker
  private let catalogue: ParserCatalogue
  private var material: ReportMaterial
  private var history: History
  /// Sorted by their first time.
  private var inputs: [OrderedInput]

  /// Each open file takes a few MiB.
  private static let mostOpen = 64

  /// `sample` has the clock readings of all sources, and the first events of each.
  init?(_ plan: InputPlan, sample: ReportMaterial, catalogue: ParserCatalogue, options: AnalysisOptions) {
    guard SeparateLogs(sample.classified, sources: sample.sources).groups.count == 1 else { return nil }
    self.catalogue = catalogue
    maker = ReportMaker(catalogue: catalogue, options: options)
    history = History(window: options.window, keepsSightings: options.keepsSightings)
    material = sample
    let files = OrderedInput.renumbered(sample.sources.first?.files ?? [])
    for index in material.sources.indices { material.sources[index].files = files }
    (material.classified.thinned, material.isOneCluster) = ([], true)
    let clocks = SourceTimes(sample, options: options.clocks)
    history.keep(clocks.guessedDates)
    inputs = plan.inputs.compactMap { OrderedInput($0, clocks) }.sorted { $0.front < $1.front }
  }

  mutating func result(progress: (AnalysisProgress) -> Void) -> AnalysisResult? {
    var (waiting, open) = (inputs[...], [OrderedInput]())
    var count = 0
    while let front = (open + waiting.prefix(1)).map(\.front).min() {
      if waiting.first?.front == front { open.append(waiting.removeFirst()) }
      for input in open { count += input.release(upTo: front) }
      open.removeAll { $0.isDone }
      if history.isDue(events: count) {
        guard let left = compact(at: front) else { return nil }
        count = left
        progress(AnalysisProgress(bytes: inputs.reduce(0) { $0 + $1.bytes }, lines: inputs.reduce(0) { $0 + $1.lines }))
      }
      guard open.count <= Self.mostOpen, open.first(where: { $0.front == front })?.read(catalogue) != false else {
        return nil
      }
    }
    let ranges = gather()
    let result = maker.result(of: material, after: history)
    return isAsExpected(result, ranges) ? result : nil
  }

  /// Returns the number of events that are left.
  private mutating func compact(at front: Instant) -> Int? {
    let ranges = gather()
    let result = maker.part(of: material, after: history, goesOn: true)
    guard isAsExpected(result, ranges) else { return nil }
    let cut = maker.cut(of: material, by: result, after: history, present: front)
    guard cut?.isSplit != true else { return nil }
    for (input, range) in zip(inputs, ranges) { input.discard(by: cut, range: range) }
    (material.classified.events, material.classified.readings) = ([], [])
    let count = inputs.reduce(0) { $0 + $1.events.count }
    history.add(cut, eventsLeft: count)
    return count
  }

  /// Puts the events of all inputs into `material`, and returns their positions.
  private mutating func gather() -> [Range<Int>] {
    material.classified.events = inputs.flatMap(\.events)
    material.classified.readings = inputs.flatMap(\.readings)
    var end = 0
    return inputs.map { input in
      end += input.events.count
      return end - input.events.count..<end
    }
  }

  private func isAsExpected(_ result: AnalysisResult, _ ranges: [Range<Int>]) -> Bool {
    let times = result.places(of: material.classified.events).map { $0.map { result.events[$0].at } }
    return zip(inputs, ranges).allSatisfy { $0.agrees(with: times[$1], boundary: history.boundary) }
  }
}
