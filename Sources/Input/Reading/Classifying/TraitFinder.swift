public import Model
public import Parsers

/// Finds the traits of events.
public struct TraitFinder: ~Copyable {
  private let definitions: [TraitDefinition]
  /// The positions of the definitions, and of their patterns, for each kind of event.
  private var places = [[Int]](repeating: [], count: EventKind.count)
  private var patterns = PatternSet()

  /// Errors name their reason early, and a hostile line must not cost more than this many bytes for each trait.
  private static let reach = 1024

  public init(_ definitions: [TraitDefinition]) {
    self.definitions = definitions
    for definition in definitions {
      let place = patterns.add(definition.anchoredPattern)
      for kind in definition.events { places[kind.number].append(place) }
    }
  }

  /// Each trait with its value, which is empty for most.
  public mutating func traits(of kind: EventKind, fields: Fields, text: String) -> [Trait: String] {
    var found: [Trait: String] = [:]
    for place in places[kind.number] {
      guard let subject = definitions[place].field.map({ fields[$0] }) ?? text,
        let value = value(of: place, in: subject)
      else { continue }
      found[definitions[place].trait] = value
    }
    return found
  }

  /// Nil if the text does not have the trait.
  mutating func value(of place: Int, in text: String) -> String? {
    guard !text.isEmpty, patterns.match(place, in: text.utf8.span.extracting(first: Self.reach)) == .matched else {
      return nil
    }
    let range = patterns.captures(of: place).first.flatMap { patterns.capture($0.group) } ?? 0..<0
    return String(decoding: text.utf8.dropFirst(range.lowerBound).prefix(range.count), as: UTF8.self)
  }
}
