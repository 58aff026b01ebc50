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
  private let groups: [Groups]
  /// By the number of a group, the traits of a client's whole line that have it.
  private var traitsOfGroups = [TraitSet](repeating: [], count: LiteralGroup.ofTraits.nonzeroBitCount)
  /// Made on first use, as most logs have no client.
  private var search: LiteralSearch?
  /// Most patterns match where their literal stands, so they are tried there first.
  private var latestHits = LiteralSearch.Hits()
  private let makeSearch: () -> LiteralSearch
  private var bounds = PatternBounds(isAnchored: false)

  typealias Groups = LiteralSearch.Groups

  /// Errors name their reason early, and a hostile line must not cost more than this many bytes for each trait.
  private static let reach = 1024
  /// They are only asked for their values in the few lines with an error, so a proof would be wasted.
  private static let traitsOfErrors = TraitSet([.namesHost, .namesPort])

  /// Its search also finds the short literals of the catalogue's messages and rules.
  public init(_ catalogue: ParserCatalogue) {
    let tables: ParserTables = catalogue.tables
    self.init(catalogue.traits) { LiteralSearch(KeyTable(tables.lists.shortLiterals, in: tables)) }
  }

  public init(_ definitions: [TraitDefinition]) { self.init(definitions) { LiteralSearch(definitions.literals) } }

  private init(_ definitions: [TraitDefinition], search: @escaping () -> LiteralSearch) {
    (self.definitions, groups, makeSearch) = (definitions, definitions.groups, search)
    hasValue = Array(repeating: nil, count: definitions.count)
    for definition in definitions {
      let place = patterns.add(definition.pattern)
      for kind in definition.events { places[kind.number].append(place) }
      guard definition.field == nil, definition.events.contains(.clientFailed) else { continue }
      placesOfTraits[definition.trait.number].append(place)
      traitsOfGroups[groups[place].trailingZeroBitCount].insert(definition.trait)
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
      if groups[place] != LiteralGroup.unconditional, inLine == nil { inLine = hits(in: line).groups }
      guard groups[place] & (inLine ?? LiteralGroup.unconditional) != 0, let range = range(of: place, in: line) else {
        continue
      }
      found[definitions[place].trait] = line.text(range)
    }
    return found
  }

  /// Nil if the text does not have the trait.
  mutating func value(of place: Int, in text: String) -> String? {
    let bytes = text.utf8.span
    guard groups[place] == LiteralGroup.unconditional || groups[place] & hits(in: bytes).groups != 0,
      let range = range(of: place, in: bytes)
    else { return nil }
    return bytes.text(range)
  }

  /// The groups of the definitions that may fit a text, and where their literals stand.
  mutating func hits(in text: Span<UInt8>) -> LiteralSearch.Hits {
    if search == nil { search = makeSearch() }
    var hits: LiteralSearch.Hits = search?.hits(in: text) ?? LiteralSearch.Hits()
    hits.groups |= LiteralGroup.unconditional
    latestHits = hits
    return hits
  }

  /// Those that a client's line with these groups may have.
  func possibleTraits(among found: Groups) -> TraitSet {
    var (traits, rest): (TraitSet, UInt64) = ([], UInt64(found & LiteralGroup.ofTraits))
    while rest != 0 {
      traits.formUnion(traitsOfGroups[rest.trailingZeroBitCount])
      rest &= rest - 1
    }
    return traits
  }

  /// The traits of all lines of a client's shape, whose literals may be of these groups.
  mutating func traits(of shape: Shape, among found: Groups) -> ShapeTraits {
    var (known, possible): (ShapeTraits, Groups) = (ShapeTraits(), 0)
    for place in placesOfTraits.joined() where groups[place] & found != 0 {
      let (pattern, trait) = (definitions[place].pattern, definitions[place].trait)
      if Self.traitsOfErrors.contains(trait) {
        known.open.insert(trait)
      } else if bounds.isFixed(
        pattern,
        number: place,
        on: shape.symbols.span,
        hasIdentifiers: !shape.identifiers.isEmpty
      ) {
        guard range(of: place, in: shape.line.span) != nil else { continue }
        known.certain.insert(trait)
      } else if known.hasRoom, let (position, values) = bounds.decidingDigit(of: pattern, number: place, in: shape) {
        known.add(trait, whereDigitAt: position, isAmong: values)
      } else {
        known.open.insert(trait)
      }
      possible |= groups[place]
    }
    known.groups = UInt64(possible)
    return known
  }

  /// Whether a client's line with these groups has a trait.
  mutating func has(_ trait: Trait, in line: Span<UInt8>, among found: Groups) -> Bool {
    let searched: Span<UInt8> = trait.mayStandAnywhere ? line : line.extracting(first: Self.reach)
    for place in placesOfTraits[trait.number] where groups[place] & found != 0 {
      if patterns.occurs(place, in: searched, guess: latestHits.start(of: groups[place])) { return true }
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
