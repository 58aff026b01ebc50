import Analyzer
import BundledParsers
import Reading
import Testing

struct BundledTableTests {
  @Test func aCopyOfTheBundledFilesAddsNoHeads() {
    var both = ParserCatalogue.bundled
    #expect(both.load(ParserFile.unpacked(BundledParsers.sources), findsLiterals: false).isEmpty)
    #expect(both.components.map(\.heads.count) == ParserCatalogue.bundled.components.map(\.heads.count))
  }

  @Test func theEmbeddedTablesAreThoseOfTheDefinitions() {
    let isSame = BundledParsers.tables == ParserCatalogue.bundled.compactForm.tables
    #expect(isSame)
  }
}
