import Algorithms
import Model

/// Finds the rules that take several lines.
struct RuleSequences {
  /// By the arrival of the line to show.
  private(set) var rules: [Int: TroubleRule] = [:]
  /// The arrivals of their other lines.
  private(set) var explained: Set<Int> = []

  /// The most lines between two parts of a sequence; a traceback has up to a hundred.
  private static let distance = 200

  init(_ lines: [Event], version: String?) {
    var found: [Int: (rule: TroubleRule, lines: [RuleMatch.Part: [Event]])] = [:]
    let candidates = lines.filter { $0.matches.contains(where: \.rule.isSequence) }
    for line in candidates.sorted(by: { $0.arrival < $1.arrival }) {
      for match in line.matches where match.rule.isSequence {
        found[match.number, default: (match.rule, [:])].lines[match.part, default: []].append(line)
      }
    }
    for (rule, lines) in found.sorted(by: { $0.key < $1.key }).map(\.value) where rule.affects(version) {
      let parts = (rule.needsOnlySigns ? [] : [.message]) + rule.signs.indices.map(RuleMatch.Part.sign)
      let lists = parts.map { lines[$0] ?? [] }
      let chains = lists[0].compactMap {
        Self.chain(from: $0, through: lists.dropFirst(), inOneSource: !rule.programs.isEmpty)
      }
      let shown = chains.map { $0[rule.quoted] }.uniqued(on: \.arrival)
      for own in Dictionary(grouping: shown, by: \.source).values
      where own.reduce(0, { $0 + 1 + ($1.folded?.count ?? 0) }) >= rule.times {
        for line in own where rules[line.arrival] == nil { rules[line.arrival] = rule }
        explained.formUnion(chains.filter { $0[rule.quoted].source == own[0].source }.joined().map(\.arrival))
      }
    }
  }

  private static func chain(from first: Event, through lists: ArraySlice<[Event]>, inOneSource: Bool) -> [Event]? {
    var chain = [first]
    for list in lists {
      let last = chain[chain.count - 1].arrival
      let near = list[list.partitioningIndex { $0.arrival >= last }...].lazy.prefix { $0.arrival <= last + distance }
      guard let next = near.first(where: { !inOneSource || $0.source == first.source }) else { return nil }
      chain.append(next)
    }
    return chain
  }
}
