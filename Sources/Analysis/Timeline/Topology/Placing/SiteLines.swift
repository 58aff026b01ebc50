import Algorithms
import Model

/// All lines of a site before any is left out, as the placing of its parts reads them.
struct SiteLines {
  let sources: [Source]
  let known: KnownParts
  /// In time order.
  private var byRole: [ComponentRole: [TimedEvent]] = [:]
  private let sourcesByName: [String: [SourceID]]
  private let sourcesByService: [String: [SourceID]]

  init(_ events: [TimedEvent], sources: [Source], known: KnownParts) {
    (self.sources, self.known) = (sources, known)
    // Most lines are a client's successes, which place nothing.
    for index in events.indices where events[index].event.kind.routine != .rhythmic {
      byRole[events[index].event.role, default: []].append(events[index])
    }
    let all: [SourceID] = sources.indices.map(SourceID.init)
    sourcesByName = Dictionary(grouping: all) { sources[$0.index].name }
    sourcesByService = Dictionary(grouping: all) { String(sources[$0.index].name.withoutReplicaNumber) }
  }

  func of(_ role: ComponentRole) -> [TimedEvent] { byRole[role] ?? [] }

  func bySource(_ role: ComponentRole) -> [SourceID: [TimedEvent]] {
    Dictionary(grouping: of(role), by: \.event.source)
  }

  func name(of source: SourceID) -> String { sources[source]?.name ?? "" }

  /// The sources of the service, container or host that has this name.
  func sources(named name: String) -> [SourceID] {
    let host = String(name.prefix { $0 != "." })
    if let exact = sourcesByName[name] ?? sourcesByService[name] ?? sourcesByName[host] { return exact }
    // Compose leaves the project out of its prefixes, but not out of its other lines.
    let endings: [String] = name.indices.filter { name[$0] == "-" || name[$0] == "_" }.map {
      String(name[name.index(after: $0)...])
    }
    return endings.firstNonNil { $0.contains(where: \.isNumber) ? sourcesByName[$0] : nil } ?? []
  }

  /// Whether a driver began to fail between the checks before an instant and those after it.
  func clientBeginsToFail(near instant: Instant, naming isMeant: (String?) -> Bool) -> Event? {
    let near = Window(from: instant - ProxyTime.checks, to: instant + ProxyTime.checks)
    let before = Window(from: near.from - ProxyTime.checks, to: near.from)
    let failing = Set(of(.client).within(before).map(\.event.source))
    return of(.client).within(near).map(\.event).first { line in
      line.kind.isClientFailure && line.kind != .clientFailed && !failing.contains(line.source)
        && isMeant(line.traits[.namesHost])
    }
  }
}

extension TimedEvent: Timed {}

extension Source {
  package var isOfCompose: Bool { [.compose, .composeTimestamps].contains(framing) }
}
