import Algorithms
import Model

/// Decides which members of a DCS are those that Patroni uses.
struct StorePlacer {
  /// By the name of a source, or of a container without a log.
  private(set) var placings: [String: Placing] = [:]

  /// A member of some DCS.
  private struct Store {
    let name: String
    var lines: [TimedEvent] = []
    /// Its own ID and those of its peers.
    var ids: Set<String> = []
    var isOfContainer: Bool = true
  }

  private let site: SiteLines

  /// Comparing each with all would let a forged log take time with the square of its names.
  private static let most: Int = 64

  /// `members` are the names of the members' sources.
  init(_ site: SiteLines, members: [String]) {
    self.site = site
    let stores: [Store] = Self.stores(in: site)
    guard stores.count <= Self.most else { return }
    let mentions: [String: Event] = mentions
    for store in stores {
      let isOnMember: Placing? = members.contains(store.name) ? .own(.name) : nil
      placings[store.name] =
        site.known.fixed(store.name, .dcs) ?? mentions[store.name].map { .own(.mention, by: $0) } ?? isOnMember
    }
    addPeers(among: stores)
    let isTied: Bool = placings.values.contains { $0.isOwn && !$0.tie.isGuess }
    let words = Set(members.flatMap { ServiceName($0).ownerWords })
    func isPlain(_ store: Store) -> Bool { ServiceName(store.name).ownerWords.isSubset(of: words) }
    // A file was given on purpose, and its name may say no more than `etcd`.
    for store in stores where placings[store.name] == nil && (!store.isOfContainer || !isTied && isPlain(store)) {
      placings[store.name] = .own(.name)
    }
    addPeers(among: stores)
    let hasOwn: Bool = placings.values.contains(where: \.isOwn)
    for store in stores where placings[store.name] == nil {
      let isExitOnly: Bool = store.lines.isEmpty && site.sources(named: store.name).isEmpty
      placings[store.name] =
        site.known.recalled(store.name, .dcs)
        ?? (isExitOnly && isPlain(store) ? .own(.name) : placing(ofUntied: store, hasOwn: hasOwn, members: members))
    }
  }

  /// The sources with lines of a DCS, and the services and ended containers that are named after one.
  private static func stores(in site: SiteLines) -> [Store] {
    var found: [String: Store] = [:]
    for (source, lines) in site.bySource(.dcs) {
      let name: String = site.name(of: source)
      found[name, default: Store(name: name)].lines += lines
      found[name]?.isOfContainer = site.sources[source]?.isOfCompose == true
      let ids: [String?] = lines.flatMap {
        [$0.event[.id], $0.event[.leader], $0.event[.peer], $0.event.traits[.dcsOwnID]]
      }
      found[name]?.ids.formUnion(ids.compacted())
    }
    let ended: [String] = site.of(.runtime).compactMap {
      $0.event.kind == .runtimeExited && $0.event.unit == nil ? $0.event[.name] : nil
    }
    let silent: [String] =
      site.sources.filter(\.isOfCompose).map(\.name) + ended.distinct.filter { site.sources(named: $0).isEmpty }
    for name in silent where found[name] == nil && ServiceName(name).isStore { found[name] = Store(name: name) }
    return found.values.sorted { $0.name < $1.name }
  }

  /// For each source, a line in which Patroni names it as its DCS.
  private var mentions: [String: Event] {
    var hosts: [String: Event] = [:]
    for line in site.of(.agent) where line.event.kind == .dcsReconnected || line.event.kind == .dcsUnreachable {
      guard let host = line.event[.host] ?? line.event[.address]?.hostOfURL, hosts[host] == nil else { continue }
      hosts[host] = line.event
    }
    let named: [(String, Event)] = hosts.flatMap { host, line in
      site.sources(named: host).map { (site.name(of: $0), line) }
    }
    return Dictionary(named) { $0.arrival < $1.arrival ? $0 : $1 }
  }

  /// All single members that were started with the defaults have one ID, so that alone makes no peers.
  private mutating func addPeers(among stores: [Store]) {
    let own: [Store] = stores.filter { placings[$0.name]?.isOwn == true }
    for store in stores where placings[store.name] == nil {
      if store.ids.count > 1, own.contains(where: { !$0.ids.isDisjoint(with: store.ids) }) {
        placings[store.name] = .own(.twin, by: store.lines.first?.event)
      } else if own.contains(where: { Self.areSiblings(store, $0) }) {
        placings[store.name] = .own(.name)
      }
    }
  }

  private static func areSiblings(_ store: Store, _ own: Store) -> Bool {
    // Compose puts the project's name before a service only where it reports an exit.
    let withoutProject = String(store.name.drop(while: \.isLetter).dropFirst())
    let names: [String] =
      store.lines.isEmpty && own.name.contains(where: \.isNumber) ? [store.name, withoutProject] : [store.name]
    return names.contains { ServiceName($0).isSibling(of: ServiceName(own.name)) }
  }

  private func placing(ofUntied store: Store, hasOwn: Bool, members: [String]) -> Placing {
    if hasOwn { return .foreign(.target, by: store.lines.first?.event) }
    let isNamedAfterOther: Bool = ServiceName(store.name).isStore && store.ids.count <= 1
    let isNoticed: Bool = site.of(.agent).contains { $0.event.kind == .dcsUnreachable }
    return members.isEmpty || !isNamedAfterOther || isNoticed ? .own(.alone) : .unplaced
  }
}

extension String {
  /// `etcd1` in `http://etcd1:2379`.
  var hostOfURL: String? { split(separator: "/").dropFirst().first?.split(separator: ":").first.map(String.init) }
}
