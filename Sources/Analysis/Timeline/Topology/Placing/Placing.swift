import Algorithms
public import Model

/// Whether a part belongs to the cluster, and why.
struct Placing: Sendable {
  let placement: PartPlacement
  let tie: Tie
  /// The line that shows the tie.
  let line: Event?

  static func own(_ tie: Tie, by line: Event? = nil) -> Placing { Placing(placement: .own, tie: tie, line: line) }

  static func foreign(_ tie: Tie, by line: Event? = nil) -> Placing {
    Placing(placement: .foreign, tie: tie, line: line)
  }

  static let unplaced = Placing(placement: .unplaced, tie: .none, line: nil)

  var isOwn: Bool { placement == .own }
}

/// What is known of a site's parts apart from the lines at hand.
public struct KnownParts: Hashable, Sendable {
  /// What the user says, by the names of services and backends.
  public var given: [String: GivenPlace] = [:]
  /// The containers or hosts on which `check` has found the cluster's programs.
  package var asked: [SitePart.Kind: Set<String>] = [:]
  /// The parts in earlier lines, which are no longer held.
  package var earlier: [SitePart] = []

  public init() {}

  func place(givenTo name: String) -> GivenPlace? { given.place(of: name) }

  /// The placing that no line at hand can change.
  func fixed(_ name: String, _ kind: SitePart.Kind) -> Placing? {
    if let place = place(givenTo: name) { return place == .foreign ? .foreign(.option) : .own(.option) }
    if asked[kind]?.contains(name) == true { return .own(.check) }
    return recalled(name, kind).flatMap { $0.isOwn ? $0 : nil }
  }

  /// What earlier lines have proven.
  func recalled(_ name: String, _ kind: SitePart.Kind) -> Placing? {
    let part: SitePart? = earlier.first { $0.name == name && $0.kind == kind && !$0.tie.isGuess }
    return part.map { Placing(placement: $0.placement, tie: $0.tie, line: nil) }
  }
}

extension SitePart {
  init(_ name: String, _ kind: Kind, _ placing: Placing, in sources: [Source]) {
    self.init(name, kind, placing.placement, by: placing.tie)
    source = placing.line.flatMap { sources[$0.source]?.name }
    line = placing.line?.line
  }
}
