public import Model
public import Parsers

/// Finds the traits of events.
public struct TraitFinder: ~Copyable {
  private let definitions: [TraitDefinition]
  /// The positions of the definitions, and of their patterns, for each kind of event.
  private var places = [[Int]](repeating: [], count: EventKind.count)
  /// The same for each trait of a client's whole line.
  private var placesOfTraits = [[Int]](repeating: [], count: Trait.allCases.count)
  private var patterns = PatternSet(isAnchored: false)
  /// Whether each pattern has a capture; known after its first match.
  private var hasValue: [Bool?]
  /// The group of each definition's literals.
  private var groups: [Groups] = []
  /// For each trait, the groups of `placesOfTraits`.
  private var groupsOfTraits = [Groups](repeating: 0, count: Trait.allCases.count)
  /// Made on first use, as most logs have no client.
  private var search: LiteralSearch?

  typealias Groups = LiteralSearch.Groups

  /// The group of the definitions without literals, which every text is taken to have.
  static let unconditional: Groups = 1
  /// No definition has this group or a higher one.
  static var firstSpareGroup: Groups { 1 << 64 }
  /// Errors name their reason early, and a hostile line must not cost more than this many bytes for each trait.
  private static let reach = 1024

  public init(_ definitions: [TraitDefinition]) {
    self.definitions = definitions
    hasValue = Array(repeating: nil, count: definitions.count)
    var next: Groups = Self.unconditional << 1
    for definition in definitions {
      let place = patterns.add(definition.pattern)
      for kind in definition.events { places[kind.number].append(place) }
      let hasGroup: Bool = !definition.contains.isEmpty && next < Self.firstSpareGroup
      groups.append(hasGroup ? next : Self.unconditional)
      if hasGroup { next <<= 1 }
      guard definition.field == nil, definition.events.contains(.clientFailed) else { continue }
      placesOfTraits[definition.trait.number].append(place)
      groupsOfTraits[definition.trait.number] |= groups[place]
    }
  }

  /// The literals of all definitions, with their groups.
  var literals: [LiteralSearch.Literal] {
    zip(definitions, groups).flatMap { definition, group in
      definition.contains.map { LiteralSearch.Literal($0.utf8, group: group, .wordsInAnyCase) }
    }
  }

  /// Each trait with its value, which is empty for most.
  public mutating func traits(of kind: EventKind, fields: Fields, text: String) -> [Trait: String] {
    traits(of: kind, fields: fields, in: text.utf8.span)
  }

  mutating func traits(of kind: EventKind, fields: Fields, in line: Span<UInt8>) -> [Trait: String] {
    var found: [Trait: String] = [:]
    var inLine: Groups?
    for place in places[kind.number] {
      if let field = definitions[place].field {
        if let text = fields[field], let value = value(of: place, in: text) { found[definitions[place].trait] = value }
        continue
      }
      if groups[place] != Self.unconditional, inLine == nil { inLine = hits(in: line).groups }
      guard groups[place] & (inLine ?? Self.unconditional) != 0, let range = range(of: place, in: line) else {
        continue
      }
      found[definitions[place].trait] = line.text(range)
    }
    return found
  }

  /// Nil if the text does not have the trait.
  mutating func value(of place: Int, in text: String) -> String? {
    let bytes = text.utf8.span
    guard groups[place] == Self.unconditional || groups[place] & hits(in: bytes).groups != 0,
      let range = range(of: place, in: bytes)
    else { return nil }
    return bytes.text(range)
  }

  /// The groups of the definitions that may fit a text, and where their literals stand.
  mutating func hits(in text: Span<UInt8>) -> LiteralSearch.Hits {
    if search == nil { search = LiteralSearch(literals) }
    var hits: LiteralSearch.Hits = search?.hits(in: text) ?? LiteralSearch.Hits()
    hits.groups |= Self.unconditional
    return hits
  }

  /// Whether a client's line with these groups may have a trait.
  @inline(__always)
  func mayFind(_ trait: Trait, among found: Groups) -> Bool { groupsOfTraits[trait.number] & found != 0 }

  /// Whether a client's line with these literals has a trait; most patterns match where their literal stands.
  mutating func has(_ trait: Trait, in line: Span<UInt8>, hits: LiteralSearch.Hits) -> Bool {
    let searched: Span<UInt8> = trait.mayStandAnywhere ? line : line.extracting(first: Self.reach)
    for place in placesOfTraits[trait.number] where groups[place] & hits.groups != 0 {
      if patterns.occurs(place, in: searched, guess: hits.start(of: groups[place])) { return true }
    }
    return false
  }

  /// Where the value of a trait stands in a client's line with these groups; nil if the line lacks the trait.
  mutating func range(of trait: Trait, in line: Span<UInt8>, among found: Groups) -> Range<Int>? {
    for place in placesOfTraits[trait.number] where groups[place] & found != 0 {
      if let range = range(of: place, in: line) { return range }
    }
    return nil
  }

  private mutating func range(of place: Int, in text: Span<UInt8>) -> Range<Int>? {
    let searched = definitions[place].trait.mayStandAnywhere ? text : text.extracting(first: Self.reach)
    guard !text.isEmpty, patterns.match(place, in: searched) == .matched else { return nil }
    if hasValue[place] == nil { hasValue[place] = !patterns.captures(of: place).isEmpty }
    return (hasValue[place] == true ? patterns.capture(1) : nil) ?? 0..<0
  }
}
