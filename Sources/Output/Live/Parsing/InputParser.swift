import Analyzer
import Model
import Reading

/// Turns the bytes of one input into events.
///
/// Inputs share nothing, so the result does not depend on the order in which they deliver their lines.
struct InputParser: ~Copyable {
  private(set) var table = SourceTable()
  private(set) var classified = Classified()
  private var scanner: InputScanner
  /// Nil while the input is suspended, because it takes much memory.
  private var classifier: Classifier?
  let identity: InputIdentity
  let catalogue: ParserCatalogue
  let folding: RoutineFolding

  init(identity: InputIdentity, catalogue: ParserCatalogue, folding: RoutineFolding) {
    self.folding = folding
    self.identity = identity
    self.catalogue = catalogue
    scanner = InputScanner(input: identity)
    classifier = Classifier(catalogue: catalogue, folding: folding)
  }

  /// Frees memory after the log was deleted; feeding more bytes resumes parsing.
  mutating func suspend() {
    catchUp()
    classifier = nil
    scanner = InputScanner(input: identity)
  }

  mutating func dropClockReadings() { classified.readings = [] }

  private mutating func classify(_ batch: borrowing LineBatch) {
    if classifier == nil { classifier = Classifier(catalogue: catalogue, folding: folding) }
    classifier?.consume(batch, into: &classified)
  }

  var lines: Int { table.nextArrival }

  mutating func feed(_ bytes: [UInt8]) {
    if let batch = scanner.feed(bytes, into: &table) { classify(batch) }
  }

  /// Parses the lines that the scanner buffers to detect their prefix.
  mutating func flush() {
    if let batch = scanner.flush(into: &table) { classify(batch) }
  }

  /// Gives the routine lines that were held back while a backlog was read.
  mutating func catchUp() { classifier?.flush(into: &classified) }

  /// Ends a file; line numbers begin at 1 again.
  mutating func endFile() {
    if let batch = scanner.finishFile(into: &table) { classify(batch) }
  }

  mutating func finish() {
    if let batch = scanner.finish(into: &table) { classify(batch) }
    classifier?.finish(into: &classified)
  }

  /// Evicts events; `range` is their position among the events of all inputs.
  mutating func discard(by cut: EventCut, range: Range<Int>) {
    cut.shorten(&classified, range: range)
    classifier?.restart()
  }
}
