import Model

/// A sentence with gaps for the fields of an event: `the container {name|who} ends[ with exit code {code}]`.
///
/// A gap lists fields in order of preference. If the event has none of them, the part in brackets around the gap is
/// left out; outside of brackets the gap becomes `a member` if it ends with `who`, else `?`. Brackets are not nested.
struct SentenceTemplate {
  let text: String

  private static let programs = ["haproxy": "HAProxy", "pgbouncer": "PgBouncer"]

  /// The fields of its gaps outside of brackets, and those within.
  var fields: (required: [Field], optional: [Field]) {
    var found: (required: [Field], optional: [Field]) = ([], [])
    var isOptional = false
    for piece in text.split(separator: "}") {
      if let bracket = piece.last(where: { $0 == "[" || $0 == "]" }) { isOptional = bracket == "[" }
      let names = piece.drop { $0 != "{" }.dropFirst().split(separator: "|").compactMap { Field(rawValue: String($0)) }
      if isOptional { found.optional += names } else { found.required += names }
    }
    return found
  }

  /// The sentence for one occurrence, as if it lacked the `hidden` fields.
  func filled(from occurrence: Occurrence, without hidden: Set<Field>) -> String {
    var (rest, sentence) = (Array(text.utf8)[...], [UInt8]())
    var bracket: (start: Int, isFilled: Bool)?
    sentence.reserveCapacity(rest.count * 2)
    while let mark = rest.firstIndex(where: Self.isMark) {
      let (words, end) = (rest[..<mark], Unicode.Scalar(rest[mark]))
      rest = rest[(mark + 1)...]
      if end == "}" {
        let names = words.split(separator: UInt8(ascii: "|")).map { String(decoding: $0, as: UTF8.self) }
        let value = Self.value(names.filter { Field(rawValue: $0).map(hidden.contains) != true }, from: occurrence)
        if value == nil { bracket?.isFilled = false }
        sentence += (value ?? (names.last == "who" ? "a member" : "?")).utf8
      } else {
        sentence += words
      }
      if end == "[" { bracket = (sentence.count, true) }
      if end == "]", let closed = bracket.take(), !closed.isFilled { sentence.removeSubrange(closed.start...) }
    }
    sentence += rest
    return String(decoding: sentence, as: UTF8.self)
  }

  private static func isMark(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "{") || byte == UInt8(ascii: "}") || byte == UInt8(ascii: "[") || byte == UInt8(ascii: "]")
  }

  private static func value(_ names: [String], from occurrence: Occurrence) -> String? {
    for name in names {
      let found =
        switch name {
        case "who": occurrence.member ?? programs[occurrence.component.name]
        case "upstream": "its upstream"
        case "command": TypedLine(occurrence)?.command
        case "because": occurrence[.reason].map(ReasonWords.words)
        case "agent": ClusterManager.agents[occurrence.component.name] ?? "Patroni"
        case "program": programs[occurrence.component.name] ?? occurrence.component.name
        case "lead": ClusterManager.lead(of: occurrence.component)
        default: Field(rawValue: name).flatMap { occurrence[$0] }
        }
      if let found, !found.isEmpty { return found }
    }
    return nil
  }
}
