import Diagnosis
import Model

/// Tells which of several clusters a name belongs to: it is a member's, or has a word that only their names have.
struct ClusterNames {
  private var clustersOfWord: [Substring: Set<Int>] = [:]

  init(_ clusters: [Set<String>]) {
    for (place, names) in clusters.enumerated() {
      for word in names.flatMap({ [$0[...]] + Self.words(of: $0) }) { clustersOfWord[word, default: []].insert(place) }
    }
  }

  func cluster(of name: String) -> Int? {
    clustersOfWord[name[...]]?.only ?? Set(Self.words(of: name).compactMap { clustersOfWord[$0]?.only }).only
  }

  private static func words(of name: String) -> [Substring] {
    name.split { !$0.isLetter && !$0.isNumber }.filter { $0.count(where: \.isLetter) > 1 }
  }
}

/// One stream with the lines of several clusters, and of programs that do not say which one they serve.
struct SharedStream {
  private let numbers: [Int]
  private let sources: [Source]
  private let events: [Event]

  init(_ numbers: [Int], of sources: [Source], _ events: [Event]) {
    (self.numbers, self.sources, self.events) = (numbers, sources, events)
  }

  /// Adds the other sources: by the members that their lines name, by their own names, or as parts of the only cluster
  /// that has a proxy.
  ///
  /// Failing that, they join the cluster in which most happens; but not a client, whose writes would prove too much.
  func divided(among found: [Capture]) -> [Capture] {
    guard found.count > 1 else { return found }
    var clusters = found
    let names = ClusterNames(found.map { $0.members.union($0.sources.map { sources[$0].name }) })
    let lines = Dictionary(grouping: events, by: \.source.index)
    func named(by number: Int, as role: ComponentRole, in field: Field) -> Set<Int> {
      Set(Set(lines[number, default: []].compactMap { $0.role == role ? $0[field] : nil }).compactMap(names.cluster))
    }
    let proxied = Set(numbers.flatMap { named(by: $0, as: .proxy, in: .server) }).only
    let activity = found.map {
      $0.sources.reduce(0) { $0 + lines[$1, default: []].count { $0.kind.routine == .never } }
    }
    let busiest = activity.indices.max { activity[$0] < activity[$1] }
    for number in Set(numbers).subtracting(found.flatMap(\.sources)) {
      let isClient = lines[number, default: []].contains { $0.role == .client }
      let own = named(by: number, as: .proxy, in: .server).only ?? named(by: number, as: .runtime, in: .name).only
      guard let place = own ?? names.cluster(of: sources[number].name) ?? proxied ?? (isClient ? nil : busiest) else {
        continue
      }
      clusters[place].sources.insert(number)
    }
    return clusters
  }
}
