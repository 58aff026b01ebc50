/// The parsers that come with the program, inside its binary.
///
/// The build compiles `parsers/*.yaml` into an extension. `ParserCatalogue` reads `definitions` and `tables`.
/// `sources` are the files as they were written, for documentation and examples. `events` and `fields` explain the words
/// that parser files may use, with the comments of `Vocabulary`.
public enum BundledParsers {}
