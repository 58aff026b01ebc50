import Model

/// A set of traits that is cheap enough for every line.
struct TraitSet: OptionSet, Sendable {
  let rawValue: UInt128

  init(rawValue: UInt128) { self.rawValue = rawValue }

  @inline(__always)
  init(_ trait: Trait) { rawValue = 1 &<< UInt128(truncatingIfNeeded: trait.number) }

  init(_ traits: some Sequence<Trait>) { rawValue = traits.reduce(0) { $0 | TraitSet($1).rawValue } }

  @inline(__always)
  func contains(_ trait: Trait) -> Bool { rawValue & TraitSet(trait).rawValue != 0 }

  mutating func insert(_ trait: Trait) { formUnion(TraitSet(trait)) }
}
