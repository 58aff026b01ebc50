import Model

/// A sentence with gaps for the fields of an event: `the container {name|who} ends[ with exit code {code}]`.
///
/// A gap lists fields in order of preference. If the event has none of them, the part in brackets around the gap is
/// left out; outside of brackets the gap becomes `a member` if it ends with `who`, else `?`. Brackets are not nested.
struct SentenceTemplate: Sendable {
  private enum Part: Sendable {
    case words(String)
    case gap([String])
  }

  /// The text before, in, between and after brackets.
  private let clauses: [(parts: [Part], isOptional: Bool)]

  init(_ text: String) {
    clauses = Self.pieces(of: text[...], between: "[", and: "]").map { clause, isOptional in
      let parts: [Part] = Self.pieces(of: clause, between: "{", and: "}").map { piece, isGap in
        isGap ? .gap(piece.split(separator: "|").map(String.init)) : .words(String(piece))
      }
      return (parts, isOptional)
    }
  }

  private static func pieces(of text: Substring, between open: Unicode.Scalar, and close: Unicode.Scalar)
    -> [(text: Substring, isInside: Bool)]
  {
    let pieces = text.unicodeScalars.split(omittingEmptySubsequences: false) { $0 == open || $0 == close }
    return pieces.enumerated().map { place, piece in (Substring(piece), !place.isMultiple(of: 2)) }
  }

  /// The sentence for one occurrence.
  func filled(from occurrence: Occurrence) -> String {
    clauses.map { clause in
      var text = ""
      for part in clause.parts {
        switch part {
        case .words(let words): text += words
        case .gap(let names):
          let value = Self.value(names, from: occurrence)
          if value == nil, clause.isOptional { return "" }
          text += value ?? (names.last == "who" ? "a member" : "?")
        }
      }
      return text
    }.joined()
  }

  private static func value(_ names: [String], from occurrence: Occurrence) -> String? {
    for name in names {
      let found =
        switch name {
        case "who": occurrence.member
        case "because": occurrence.reason.map(ReasonWords.words)
        case "agent": ClusterManager.agents[occurrence.component.name] ?? "Patroni"
        case "lead": ClusterManager.lead(of: occurrence.component)
        default: Field(rawValue: name).flatMap { occurrence[$0] }
        }
      if let found, !found.isEmpty { return found }
    }
    return nil
  }
}
