import Configuration
import Model
import Reading

/// Turns batches of lines into a report, which does not depend on where the batches were cut.
struct Analysis: ~Copyable {
  private let maker: ReportMaker
  private var classifier: Classifier
  private var classified = Classified()
  private var filter: EventFilter
  private var history: History
  private let compactsInBackground: Bool
  /// The running compaction, and the number of events at its start.
  ///
  /// Its result is applied after a quarter more events, so that the report does not depend on how long it took.
  private var compaction: (count: Int, cut: BackgroundValue<EventCut?>)?
  /// Lines that arrived before this one were discarded.
  private var firstArrival = 0

  /// Compaction starts at `window` events, or never if that is nil; the latest `wholeIncidents` keep all evidence.
  init(
    catalogue: ParserCatalogue,
    options: AnalysisOptions,
    folding: RoutineFolding = .none,
    filter: EventFilter? = nil,
    window: Int? = nil,
    wholeIncidents: Int = 50,
    compactsInBackground: Bool = false
  ) {
    maker = ReportMaker(catalogue: catalogue, options: options)
    classifier = Classifier(catalogue: catalogue, folding: folding)
    self.filter = filter ?? EventFilter(options)
    history = History(window: window, wholeIncidents: wholeIncidents, keepsSightings: options.keepsSightings)
    self.compactsInBackground = compactsInBackground
  }

  var post: Post?
  var documents: [Document] = []

  var heldEvents: Int { classified.events.count }

  mutating func consume(_ batch: borrowing LineBatch, sources: [Source] = []) {
    let first = classified.events.count
    classifier.consume(batch, into: &classified)
    filter.apply(to: &classified.events, from: first, sources: sources)
    let count = classified.events.count
    if let compaction {
      if count >= compaction.count + compaction.count / 4 { discard(by: compaction) }
    } else if history.isDue(events: count) {
      beginCompaction(sources)
    }
  }

  mutating func finish() {
    classifier.finish(into: &classified)
    if let compaction { discard(by: compaction) }
  }

  /// `unread` is the number of inputs that could not be read completely.
  borrowing func result(sources: [Source], bytes: Int, complaints: [String], unread: Int = 0) -> AnalysisResult {
    maker.result(of: material(sources: sources, bytes: bytes, complaints: complaints, unread: unread), after: history)
  }

  borrowing func material(sources: [Source], bytes: Int, complaints: [String], unread: Int) -> ReportMaterial {
    var material = ReportMaterial(classified: left, sources: sources, bytes: bytes, complaints: complaints)
    (material.unread, material.post, material.documents) = (unread, post, documents)
    if filter.isFull {
      material.unread += 1
      material.complaints.append("there are too many events, and later ones are left out; choose a shorter time")
    }
    return material
  }

  mutating func keepSample(of count: Int) { classified.keepSample(of: count) }

  borrowing func material(of reader: borrowing LineReader) -> ReportMaterial {
    material(
      sources: reader.sources,
      bytes: reader.bytesRead,
      complaints: reader.diagnostics.map(\.line),
      unread: reader.diagnostics.count(where: \.isLoss)
    )
  }

  // MARK: - Compaction

  /// The events in memory, without buffered routine lines from before the last compaction.
  private var left: Classified {
    var left = classified
    // `removeAll` would copy the shared array even if it removed nothing.
    if left.events.contains(where: { $0.arrival < firstArrival }) {
      left.events.removeAll { $0.arrival < firstArrival }
    }
    left.dropReadings(before: firstArrival)
    return left
  }

  private mutating func beginCompaction(_ sources: [Source]) {
    classified = left
    let material = ReportMaterial(classified: classified, sources: sources, bytes: 0)
    let cut = BackgroundValue(inBackground: compactsInBackground) { [maker, history] in
      maker.cut(of: material, after: history)
    }
    compaction = (classified.events.count, cut)
  }

  private mutating func discard(by compaction: (count: Int, cut: BackgroundValue<EventCut?>)) {
    self.compaction = nil
    let cut = compaction.cut.value
    let since = classified.events.count - compaction.count
    if let cut {
      firstArrival = max(firstArrival, cut.shorten(&classified, range: 0..<compaction.count))
      classifier.restart()
    }
    history.add(cut, eventsLeft: classified.events.count - since)
  }
}

extension Classified {
  /// Keeps only the first events of each source, at most `count` in all.
  mutating func keepSample(of count: Int) {
    var room = [Int](repeating: count / max(1, tallies.count), count: tallies.count)
    events.removeAll { event in
      room[event.source.index] -= 1
      return room[event.source.index] < 0
    }
  }
}

extension InputDiagnostic {
  var line: String { "\(path): \(reason)\(help.isEmpty ? "" : "; \(help)")" }
}
