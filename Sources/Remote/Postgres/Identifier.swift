/// The name of a table, quoted so that it cannot be anything else.
public struct Identifier: Hashable, Sendable {
  /// The table's name, with its schema before it if there is one.
  public let parts: [String]

  /// Parses a name as SQL does: `Name` is `name`, `"Name"` is `Name`, `schema.name` has two parts.
  ///
  /// Nil for anything else, and for parts longer than 63 bytes, which PostgreSQL would cut.
  public init?(_ text: String) {
    var reader = IdentifierReader(text)
    guard let parts = reader.parts(), parts.count <= 2, parts.allSatisfy({ $0.utf8.count <= 63 }) else { return nil }
    self.parts = parts
  }

  /// Takes the name literally.
  public init(name: String) {
    parts = [name]
  }

  public var quoted: String {
    // Works on scalars, because a quotation mark and a combining accent form one `Character` but PostgreSQL reads
    // bytes.
    parts.map { part in
      let doubled = part.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined()
      return "\"" + doubled + "\""
    }.joined(separator: ".")
  }
}

/// PostgreSQL's rules for identifiers (scan.l), applied to scalars so that no combining accent hides a quotation mark.
private struct IdentifierReader {
  private var rest: Substring.UnicodeScalarView

  init(_ text: String) {
    rest = text[...].unicodeScalars
  }

  mutating func parts() -> [String]? {
    var parts: [String] = []
    repeat {
      guard let part = rest.first == "\"" ? quotedPart() : plainPart(), !part.isEmpty else { return nil }
      parts.append(part)
    } while take(".")
    return rest.isEmpty ? parts : nil
  }

  private mutating func take(_ character: Unicode.Scalar) -> Bool {
    guard rest.first == character else { return false }
    rest.removeFirst()
    return true
  }

  private mutating func quotedPart() -> String? {
    rest.removeFirst()
    var part = String.UnicodeScalarView()
    while let next = rest.popFirst() {
      if next == "\"", !take("\"") { return String(part) }
      guard next != "\0" else { return nil }
      part.append(next)
    }
    return nil
  }

  private mutating func plainPart() -> String? {
    let part = rest.prefix { Self.isLetter($0) || $0 == "$" || ("0"..."9").contains($0) }
    guard let first = part.first, Self.isLetter(first) else { return nil }
    rest = rest[part.endIndex...]
    // PostgreSQL lowers only ASCII letters in multi-byte encodings (`downcase_identifier`).
    return part.map { $0.isASCII ? $0.properties.lowercaseMapping : String($0) }.joined()
  }

  private static func isLetter(_ character: Unicode.Scalar) -> Bool {
    character == "_" || !character.isASCII || ("a"..."z").contains(character) || ("A"..."Z").contains(character)
  }
}
