import Foundation
import Model
@testable import Reading
import TestSupport
import Testing

/// The parser files of the repository.
struct BundledParserTests {
  private static let files: [ParserFile] = {
    let root = Repository.root
    return ParserFile.all(in: root.appending(path: "parsers").path).files
  }()

  /// Loaded once, which takes seconds without optimisation.
  static let catalogue: ParserCatalogue = {
    var catalogue = ParserCatalogue()
    _ = catalogue.load(files)
    return catalogue
  }()

  @Test
  func haveNoMistakes() {
    #expect(!Self.files.isEmpty)
    #expect(ParserCheck.check(Self.files).map(\.description) == [])
  }

  @Test func surviveTheCompactForm() {
    let catalogue = Self.catalogue
    let read = catalogue.throughCompactForm
    #expect(read.compactForm == catalogue.compactForm)
    #expect(read.messages.map(\.id) == catalogue.messages.map(\.id))
    #expect(read.messages.map(\.literals) == catalogue.messages.map(\.literals))
    #expect(read.messages.map(\.yieldsToEarlier) == catalogue.messages.map(\.yieldsToEarlier))
    #expect(read.messages.map(\.pattern) == catalogue.messages.map(\.pattern))
    let (readHeads, heads) = (read.components.flatMap(\.heads), catalogue.components.flatMap(\.heads))
    #expect(readHeads.map(\.layout) == heads.map(\.layout))
    #expect(readHeads.map(\.record) == heads.map(\.record))
  }

  /// Container runtimes cut long lines, and CloudNativePG's records are long.
  @Test func readARecordThatIsCutOffInsideAnObject() {
    let catalogue = Self.catalogue
    var classifier = Classifier(catalogue: catalogue)
    var output = Classified()
    let record =
      #""record":{"log_time":"2025-08-10 21:57:58.763 UTC","error_severity":"LOG","message":"selected new timeline ID: 3""#
    let line =
      #"{"level":"info","ts":"2025-08-10T21:57:58Z","logger":"postgres","msg":"record","logging_pod":"db-2","# + record
    classifier.consume(Fixture.batch([(0, line + #","backend_ty"#)]), into: &output)
    #expect(output.events.map(\.kind) == [.timelineSelected])
  }
}
