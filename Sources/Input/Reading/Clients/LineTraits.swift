import Model

/// The traits of one line of a client.
///
/// Each is searched only when it is asked for, and only if the line has its literal.
struct LineTraits {
  private let line: LineText
  private let hits: LiteralSearch.Hits
  private var searched: TraitSet = []
  private var found: TraitSet = []

  init(of line: LineText, hits: LiteralSearch.Hits) { (self.line, self.hits) = (line, hits) }

  @inline(__always)
  mutating func has(_ trait: Trait, _ finder: inout TraitFinder) -> Bool {
    finder.mayFind(trait, among: hits.groups) && search(trait, &finder)
  }

  func value(of trait: Trait, _ finder: inout TraitFinder) -> String? {
    guard finder.mayFind(trait, among: hits.groups) else { return nil }
    return finder.range(of: trait, in: line.bytes.span, among: hits.groups).map { line.part($0).string() }
  }

  private mutating func search(_ trait: Trait, _ finder: inout TraitFinder) -> Bool {
    if !searched.contains(trait), finder.has(trait, in: line.bytes.span, hits: hits) { found.insert(trait) }
    searched.insert(trait)
    return found.contains(trait)
  }
}
