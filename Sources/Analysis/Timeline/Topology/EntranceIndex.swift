import Algorithms
package import Model

/// One proxy or one pooler.
package struct Entrance: Sendable {
  package struct ID: Hashable, Sendable {
    package let role: ComponentRole
    /// That of its container, host or file.
    package let name: String
  }

  package let id: ID
  /// Empty if it has no lines of its own.
  var sources: [SourceID] = []
  /// The member in whose log it writes.
  var member: String?
  var placing: Placing = .unplaced
  var use: RouteUse?
  /// The parts to which a pooler connects.
  var leadsTo: [String] = []

  var kind: SitePart.Kind { id.role == .proxy ? .proxy : .pooler }
}

/// The proxies and poolers that lines show, and the one that each line is about.
struct EntranceIndex: Sendable {
  var all: [Entrance] = []
  private var places: [Entrance.ID: Int] = [:]
  private var ofSource: [ComponentRole: [SourceID: Entrance.ID]] = [:]
  private var ofSubject: [Subject: Entrance.ID] = [:]

  /// A container, or a unit on one host.
  private struct Subject: Hashable {
    let name: String
    let host: SourceID?

    init?(of line: Event) {
      guard line.role == .runtime, let name = line[.name] else { return nil }
      (self.name, host) = (name, line.unit != nil || line.shows(.supervised) ? line.source : nil)
    }
  }

  init(_ site: SiteLines, directory: MemberDirectory) {
    for role in [ComponentRole.proxy, .pooler] {
      let sources: [SourceID] = Set(site.of(role).lazy.map(\.event.source)).sorted()
      let (unnamed, named) = sources.partitioned { site.namesNode($0) }
      // `haproxy.log` beside the journal of one host has further lines of the same proxy.
      let onlyHost: String? = Set(named.map(site.name)).only.flatMap {
        site.sources[named[0]]?.framing.isOfHost == true ? $0 : nil
      }
      for source in sources {
        let name: String = unnamed.contains(source) ? onlyHost ?? site.name(of: unnamed[0]) : site.name(of: source)
        let place: Int = add(Entrance.ID(role: role, name: name))
        all[place].sources.append(source)
        all[place].member = all[place].member ?? directory.member(ofSource: source)
        ofSource[role, default: [:]][source] = all[place].id
      }
    }
    let lines: [Event] = site.of(.runtime).map(\.event)
    // Only its exit shows a program without a log; the other lines about it follow that.
    for line in lines.filter({ $0.kind == .runtimeExited }) + lines {
      guard let subject = Subject(of: line), ofSubject[subject] == nil, let id = identify(subject, in: site) else {
        continue
      }
      guard line.kind == .runtimeExited || places[id] != nil else { continue }
      ofSubject[subject] = id
      add(id)
    }
  }

  subscript(id: Entrance.ID) -> Entrance? { places[id].map { all[$0] } }

  /// The proxy or pooler that wrote a line, or whose container or unit the line is about.
  func id(of line: Event) -> Entrance.ID? {
    line.role == .runtime ? Subject(of: line).flatMap { ofSubject[$0] } : ofSource[line.role]?[line.source]
  }

  func id(of source: SourceID, as role: ComponentRole) -> Entrance.ID? { ofSource[role]?[source] }

  @discardableResult mutating func add(_ id: Entrance.ID) -> Int {
    if let place = places[id] { return place }
    places[id] = all.count
    all.append(Entrance(id: id))
    return all.count - 1
  }

  private func identify(_ subject: Subject, in site: SiteLines) -> Entrance.ID? {
    let role: ComponentRole? = ServiceName(subject.name).entrance
    let sources: [SourceID] = subject.host.map { [$0] } ?? site.sources(named: subject.name)
    let roles: [ComponentRole] = role.map { [$0] } ?? (subject.host == nil ? [.proxy, .pooler] : [])
    for (role, source) in product(roles, sources) {
      // The end of a member's container is the member's, whatever else runs in it.
      guard let id = ofSource[role]?[source], subject.host != nil || self[id]?.member == nil else { continue }
      return id
    }
    guard let role else { return nil }
    let logged: [Entrance] = all.filter { $0.id.role == role && !$0.sources.isEmpty }
    if let only = logged.only, !only.sources.contains(where: site.namesNode) { return only.id }
    if subject.host == nil, let container = logged.first(where: { subject.name.isContainer(ofSource: $0.id.name) }) {
      return container.id
    }
    let isHostNamed: Bool = subject.host.map(site.namesNode) == true
    return Entrance.ID(
      role: role,
      name: (isHostNamed || subject.host == nil ? sources.first : nil).map(site.name) ?? subject.name
    )
  }
}

extension SiteLines {
  /// Whether the name of a source is that of a container or a host, and does not only describe its lines.
  fileprivate func namesNode(_ id: SourceID) -> Bool {
    guard let source = sources[id] else { return false }
    return source.isNamedByPrefix
      || source.nodeName(isAlone: false) != nil && !ServiceName(source.name).namesOnlyContent
      || source.name.contains(where: \.isNumber)
  }
}
