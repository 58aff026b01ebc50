import BundledParsers
public import Reading

extension ParserCatalogue {
  private static let bundledTables: [UInt64] = PackedLiteral(BundledParsers.tables).words

  public static var bundled: ParserCatalogue {
    ParserCatalogue(
      definitions: BundledParsers.definitions,
      tables: bundledTables,
      functions: BundledParsers.heads
    )
  }
}
