import Model

/// The traits of one line of a client.
///
/// Each is searched only when it is asked for, and only if the line has its literal.
struct LineTraits {
  /// Those that are still to be searched, and those that are known to be there.
  fileprivate var open: TraitSet
  fileprivate var found: TraitSet
  /// The groups of the traits' literals.
  fileprivate var groups: UInt64

  @inline(__always)
  mutating func has(_ trait: Trait, in line: LineText, _ finder: inout TraitFinder) -> Bool {
    if open.contains(trait), !found.contains(trait) { search(trait, in: line, &finder) }
    return found.contains(trait)
  }

  @inline(__always)
  func mayHave(_ trait: Trait) -> Bool { open.contains(trait) || found.contains(trait) }

  @inline(__always)
  func value(of trait: Trait, in line: LineText, _ finder: inout TraitFinder) -> String? {
    guard mayHave(trait) else { return nil }
    return finder.range(of: trait, in: line.bytes.span, among: .init(groups)).map { line.part($0).string() }
  }

  @inline(never)
  private mutating func search(_ trait: Trait, in line: LineText, _ finder: inout TraitFinder) {
    if finder.has(trait, in: line.bytes.span, among: .init(groups)) { found.insert(trait) }
    open.subtract(TraitSet(trait))
  }
}

extension LineTraits {
  init(among groups: LiteralSearch.Groups, _ finder: borrowing TraitFinder) {
    self.init(open: finder.possibleTraits(among: groups), found: [], groups: UInt64(groups & LiteralGroup.ofTraits))
  }
}

/// The traits of all lines of a shape.
struct ShapeTraits {
  private struct DigitTest {
    var position: Int16 = 0
    /// A bit for each value with which a line has the trait.
    var values: UInt16 = 0
    var trait: Trait = .saysFailure
  }

  /// Those that each line must be searched for, and those that all have.
  var open: TraitSet = []
  var certain: TraitSet = []
  var groups: UInt64 = 0
  /// A request's status says whether it failed, and whether it worked.
  private var tests: (DigitTest, DigitTest) = (DigitTest(), DigitTest())

  var hasRoom: Bool { tests.1.values == 0 }

  mutating func add(_ trait: Trait, whereDigitAt position: Int, isAmong values: UInt16) {
    tests = (DigitTest(position: Int16(position), values: values, trait: trait), tests.0)
  }

  @inline(__always)
  func traits(of line: Span<UInt8>) -> LineTraits {
    var found: TraitSet = certain
    if tests.0.values | tests.1.values != 0 {
      if tests.0.values &>> (line[Int(tests.0.position)] & 0x0F) & 1 != 0 { found.insert(tests.0.trait) }
      if tests.1.values &>> (line[Int(tests.1.position)] & 0x0F) & 1 != 0 { found.insert(tests.1.trait) }
    }
    return LineTraits(open: open, found: found, groups: groups)
  }
}
