import BundledParsers
public import Reading

extension ParserCatalogue {
  public static var bundled: ParserCatalogue {
    ParserCatalogue(
      definitions: BundledParsers.definitions,
      tables: BundledParsers.tables,
      words: KnownWords(hashes: BundledParsers.knownWords)
    )
  }
}
