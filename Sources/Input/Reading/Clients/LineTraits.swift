import Model

/// The traits of one line of a client.
///
/// Each is searched only when it is asked for, and only if the line has its literal.
struct LineTraits {
  private let line: LineText
  private let groups: LiteralSearch.Groups
  private var searched: TraitSet = []
  private var found: TraitSet = []

  /// `groups` are those of the literals in the line.
  init(of line: LineText, groups: LiteralSearch.Groups) { (self.line, self.groups) = (line, groups) }

  @inline(__always)
  mutating func has(_ trait: Trait, _ finder: inout TraitFinder) -> Bool {
    finder.mayFind(trait, among: groups) && search(trait, &finder)
  }

  func value(of trait: Trait, _ finder: inout TraitFinder) -> String? {
    guard finder.mayFind(trait, among: groups) else { return nil }
    return finder.range(of: trait, in: line.bytes.span, among: groups).map { line.part($0).string() }
  }

  private mutating func search(_ trait: Trait, _ finder: inout TraitFinder) -> Bool {
    if !searched.contains(trait), finder.range(of: trait, in: line.bytes.span, among: groups) != nil {
      found.insert(trait)
    }
    searched.insert(trait)
    return found.contains(trait)
  }
}
