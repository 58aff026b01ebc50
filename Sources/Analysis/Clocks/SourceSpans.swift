/// The period of each source, and that of all others in logarithmic time (a segment tree).
struct SourceSpans {
  /// The second half are the sources; node `n` of the first half covers the nodes `2n` and `2n + 1`.
  private var nodes: [TimeBracket?]

  init(_ spans: [TimeBracket?]) {
    nodes = spans + spans
    for node in spans.indices.dropFirst().reversed() { nodes[node] = Self.union(nodes[2 * node], nodes[2 * node + 1]) }
  }

  subscript(source: Int) -> TimeBracket? {
    get { nodes[nodes.count / 2 + source] }
    set {
      var node = nodes.count / 2 + source
      nodes[node] = newValue
      while node > 1 {
        nodes[node / 2] = Self.union(nodes[node], nodes[node ^ 1])
        node /= 2
      }
    }
  }

  func all(besides source: Int) -> TimeBracket? {
    var (node, others): (Int, TimeBracket?) = (nodes.count / 2 + source, nil)
    while node > 1 {
      others = Self.union(others, nodes[node ^ 1])
      node /= 2
    }
    return others
  }

  private static func union(_ one: TimeBracket?, _ other: TimeBracket?) -> TimeBracket? {
    guard let one, let other else { return one ?? other }
    return TimeBracket(min(one.lower, other.lower), max(one.upper, other.upper))
  }
}
