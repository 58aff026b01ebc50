import BundledParsers
import CFuzzer
import Model
import Platform
import Reading
import SystemPackage

/// Takes libFuzzer's inputs through the scanner alone, and as a file through unwrapping, framing, records and parsers.
enum Fuzzer {
  static let catalogue = ParserCatalogue(
    definitions: BundledParsers.definitions,
    tables: BundledParsers.tables
  )
  static let path = "\(System.temporaryFolder)/input-\(UInt64.random(in: 0 ... .max)).log"

  /// libFuzzer's buffer has the exact size, so that one byte too many is noticed.
  static func scan(_ bytes: UnsafeBufferPointer<UInt8>) {
    var (scan, lines) = (LineScan(), [LineRange]())
    scan.findLines(in: bytes.span, upTo: bytes.count, appendingTo: &lines)
    precondition(lines.count == bytes.count { $0 == 0x0A })
  }

  static func read(_ bytes: UnsafeBufferPointer<UInt8>) {
    let written = try? System.withFile(path, .writeOnly, options: [.create, .truncate]) { try $0.writeAll(bytes) }
    precondition(written == bytes.count)
    let folding: RoutineFolding = bytes.count.isMultiple(of: 2) ? .none : .inOrder
    let plain: [Event] = events(folding, shapes: .off)
    // Proving every line takes ten times as long as reading it.
    if bytes.count % 16 < 2 { precondition(events(folding, shapes: .eager) == plain) }
  }

  private static func events(_ folding: RoutineFolding, shapes: ShapeTable.Limits) -> [Event] {
    var reader = LineReader(plan: InputPlan(paths: [path]))
    var classifier = Classifier(catalogue: catalogue, folding: folding, shapes: shapes)
    var classified = Classified()
    while let batch = reader.next() { classifier.consume(batch, into: &classified) }
    classifier.finish(into: &classified)
    return classified.events
  }
}

var (count, arguments) = (CommandLine.argc, Optional(CommandLine.unsafeArgv))
let status = LLVMFuzzerRunDriver(&count, &arguments) { start, size in
  Fuzzer.scan(UnsafeBufferPointer(start: start, count: size))
  Fuzzer.read(UnsafeBufferPointer(start: start, count: size))
  return 0
}
System.exit(status)
