import CZstd
import Parsers

/// The Swift file that carries the bundled parsers into the binary.
func generatedSource(
  _ catalogue: ParserCatalogue,
  _ files: [ParserFile],
  events: String,
  fields: String,
  traits: String
) -> String {
  let (definitions, tables) = catalogue.compactForm
  let known: [UInt64] = KnownWords().adding(wordsOf: catalogue).hashes
  // What Swift prints for debugging is a literal, with an escape for all that a source file must not contain.
  return """
    // Generated from the parser files. Do not edit.

    extension BundledParsers {
      /// The compact form that `ParserCatalogue(definitions:tables:words:)` reads.
      public static let definitions = \(definitions.debugDescription)
      public static let tables: [UInt64] = words(\(tables.count), in: \(literal(of: tables).debugDescription))
      public static let knownWords: [UInt64] = words(\(known.count), in: \(literal(of: known).debugDescription))

      /// What the kinds of events mean, and which fields they have.
      public static let events = \(events.debugDescription)

      /// What the fields mean.
      public static let fields = \(fields.debugDescription)

      /// What the traits mean.
      public static let traits = \(traits.debugDescription)

      /// The parser files as they were written, for documentation and examples. `ParserFile.unpacked` reads them.
      public static let sources = \(packed(files).debugDescription)
    }

    """
}

/// The text that `BundledParsers.words` reads, because an array literal of this size takes over a minute to compile.
private func literal(of words: [UInt64]) -> String {
  let highBits: UInt64 = 0x8080_8080_8080_8080
  let groups = stride(from: 0, to: words.count, by: 7).flatMap { first -> [UInt64] in
    let group = (first..<first + 7).map { $0 < words.count ? words[$0] : 0 }
    let carried = group.enumerated().reduce(0) { $0 | ($1.element & highBits) >> UInt64(7 - $1.offset) }
    return [carried] + group.map { $0 & ~highBits }
  }
  return groups.withUnsafeBytes { String(decoding: $0, as: UTF8.self) }
}

/// The files' names and texts, compressed and in hexadecimal digits.
private func packed(_ files: [ParserFile]) -> String {
  let text = Array(files.map { "parsers/\($0.name.split(separator: "/").last ?? "")\0\($0.text)\0" }.joined().utf8)
  var bytes = [UInt8](repeating: 0, count: ZSTD_compressBound(text.count))
  let count = ZSTD_compress(&bytes, bytes.count, text, text.count, 19)
  guard ZSTD_isError(count) == 0 else { exit(saying: ["error: the parser files cannot be compressed"]) }
  return bytes[..<count].map { String($0 / 16, radix: 16) + String($0 % 16, radix: 16) }.joined()
}
