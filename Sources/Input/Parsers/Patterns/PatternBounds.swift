/// Says whether a pattern gives the same answer for all lines of a shape.
///
/// From a pattern it derives two forms that run on the shape's marks. One matches if any line may match, and the other only
/// if all lines do. Where they agree, the answer is fixed. Most patterns name no particular digit, and need neither.
public struct PatternBounds: ~Copyable {
  private enum Forms {
    /// No hole can make a difference.
    case blind
    case bounded(may: Int, must: Int)
    /// The pattern has a part that the forms cannot express.
    case unknown
  }

  private var patterns: PatternSet
  private var atoms = AtomTests()
  private var forms: [Key: Forms] = [:]

  private struct Key: Hashable {
    let pattern: Int
    let hasIdentifiers: Bool
    /// The digit for which `AtomTests.valueMark` stands.
    var value: Int?
  }

  /// Trying each digit of a shape with a longer pattern would cost more than it saves.
  private static let longestSplitPattern: Int = 200

  public init(isAnchored: Bool) { patterns = PatternSet(isAnchored: isAnchored) }

  /// `number` stands for the pattern in later calls; `symbols` are those of a `Shape`.
  public mutating func isFixed(_ pattern: String, number: Int, on symbols: Span<UInt8>, hasIdentifiers: Bool) -> Bool {
    let known: Forms = forms(of: pattern, Key(pattern: number, hasIdentifiers: hasIdentifiers))
    if case .blind = known { return true }
    return answer(of: known, on: symbols) != nil
  }

  /// One digit that decides a pattern in all lines of a shape, as the first of an HTTP status does, with a bit for each
  /// value at which it matches.
  public mutating func decidingDigit(of pattern: String, number: Int, in shape: Shape) -> (
    position: Int, values: UInt16
  )? {
    guard pattern.utf8.count <= Self.longestSplitPattern else { return nil }
    var key = Key(pattern: number, hasIdentifiers: !shape.identifiers.isEmpty)
    positions: for position in shape.symbols.indices where shape.symbols[position] == Shape.digitMark {
      var (symbols, values): ([UInt8], UInt16) = (shape.symbols, 0)
      symbols[position] = AtomTests.valueMark
      for value in 0...9 {
        key.value = value
        guard let matches = answer(of: forms(of: pattern, key), on: symbols.span) else { continue positions }
        if matches { values |= 1 << value }
      }
      return (position, values)
    }
    return nil
  }

  /// Nil unless the forms agree.
  private mutating func answer(of forms: Forms, on symbols: Span<UInt8>) -> Bool? {
    guard case .bounded(let may, let must) = forms else { return nil }
    if patterns.match(may, in: symbols) == .unmatched { return false }
    return patterns.match(must, in: symbols) == .matched ? true : nil
  }

  private mutating func forms(of pattern: String, _ key: Key) -> Forms {
    let known: Forms = forms[key] ?? derive(from: pattern, key)
    forms[key] = known
    return known
  }

  private mutating func derive(from pattern: String, _ key: Key) -> Forms {
    guard let parts = PatternPart.parts(of: pattern) else { return .unknown }
    // In a negative assertion, the forms change places.
    var (may, must, isNegated): ([UInt8], [UInt8], [Bool]) = ([], [], [false])
    var isLastExact: Bool = false
    for part in parts {
      var (wide, narrow) = (part.text, part.text)
      switch part.kind {
      case .atom: (wide, narrow) = atoms.forms(of: part.text, hasIdentifiers: key.hasIdentifiers, value: key.value)
      case .opening(let negates): isNegated.append(negates != isNegated[isNegated.count - 1])
      case .closing: if isNegated.count > 1 { isNegated.removeLast() }
      // A wider atom may take what the rest needs, unless it can give that back.
      case .possessive: guard isLastExact else { return .unknown }
      case .other: break
      }
      isLastExact = part.kind == .atom && wide == narrow
      may += isNegated[isNegated.count - 1] ? narrow : wide
      must += isNegated[isNegated.count - 1] ? wide : narrow
    }
    guard may != must else { return .blind }
    let (wide, narrow) = (
      patterns.add(String(decoding: may, as: UTF8.self)), patterns.add(String(decoding: must, as: UTF8.self))
    )
    // A form that does not compile would match nothing, which is an answer.
    guard (try? patterns.code(wide)) != nil, (try? patterns.code(narrow)) != nil else { return .unknown }
    return .bounded(may: wide, must: narrow)
  }
}

/// Finds out from PCRE2 which bytes of a hole an atom accepts.
private struct AtomTests: ~Copyable {
  /// A bit for each of `hexDigits`: those that it accepts in any case or in none, and those that it always accepts.
  private typealias Accepted = (ever: UInt16, always: UInt16)

  private var patterns = PatternSet(isNative: false)
  private var known: [[UInt8]: Accepted] = [:]

  /// It stands for one digit whose value is known.
  static let valueMark = UInt8(ascii: "3")
  private static let hexDigits: [UInt8] = Array("0123456789abcdef".utf8)
  private static let digits: UInt16 = 0x3FF

  /// The first form accepts the mark of a hole if the atom accepts any of its bytes, and the second if it accepts all.
  mutating func forms(of atom: [UInt8], hasIdentifiers: Bool, value: Int?) -> (wide: [UInt8], narrow: [UInt8]) {
    guard atom.count > 1 || (atom[0] | 0x20).isHexDigit else { return (atom, atom) }
    let accepted: Accepted = known[atom] ?? test(atom)
    known[atom] = accepted
    var holes: [(mark: UInt8, bytes: UInt16)] = [(Shape.digitMark, Self.digits)]
    if hasIdentifiers { holes.append((Shape.identifierMark, .max)) }
    if let value { holes.append((Self.valueMark, 1 << value)) }
    let some: [UInt8] = holes.filter { accepted.ever & $0.bytes != 0 }.map(\.mark)
    let all: [UInt8] = holes.filter { accepted.always & $0.bytes == $0.bytes }.map(\.mark)
    guard some != all else { return (atom, atom) }
    func form(accepting marks: [UInt8]) -> [UInt8] {
      Array(#"(?:(?!\d)"#.utf8) + atom + marks.flatMap { [UInt8(ascii: "|"), $0] } + [UInt8(ascii: ")")]
    }
    return (form(accepting: some), form(accepting: all))
  }

  private mutating func test(_ atom: [UInt8]) -> Accepted {
    var accepted: Accepted = (0, .max)
    for option in ["(?i)", ""] {
      let pattern: Int = patterns.add(option + String(decoding: atom, as: UTF8.self))
      var bits: UInt16 = 0
      for index in Self.hexDigits.indices where patterns.match(pattern, in: [Self.hexDigits[index]].span) == .matched {
        bits |= 1 << index
      }
      accepted = (accepted.ever | bits, accepted.always & bits)
    }
    return accepted
  }
}
