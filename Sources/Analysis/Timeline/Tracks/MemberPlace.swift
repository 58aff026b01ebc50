public import Model

/// Where a member runs, as far as commands need to know it.
public struct MemberPlace: Sendable {
  /// The name of its container, pod or host.
  public var name: String
  /// The framing that stands for its runtime; nil if no member has a log.
  public var framing: Framing?
  public var pod: String?
  /// Whether the name is known to be that of a compose service.
  public var isService = false

  /// The service of a container that compose numbered: `pg1` for `pg1-1` and `pg1_1`.
  public static func service(_ container: String) -> String {
    guard let mark = container.lastIndex(where: { $0 == "-" || $0 == "_" }) else { return container }
    let number = container[container.index(after: mark)...]
    guard !number.isEmpty, number.utf8.allSatisfy({ $0 >= 0x30 && $0 <= 0x39 }) else { return container }
    return String(container[..<mark])
  }

  /// What the container of one member would be called for another; nil if it is not named after its member.
  static func renamed(_ container: String, from model: String?, to member: String) -> String? {
    guard let model, Unnamed.name(member) != nil else { return nil }
    // What follows the member's name may be a number, but no hash, which differs for each pod.
    let stem = container.hasSuffix(model) ? container : service(container)
    let prefix = stem.dropLast(model.count)
    guard stem.hasSuffix(model), prefix.last.map("-_.".contains) ?? true else { return nil }
    return prefix + member + container.dropFirst(stem.count)
  }
}

extension ClusterTracks {
  /// The place of a member; one without a log is assumed to run and to be named like the others.
  public func place(of member: String) -> MemberPlace {
    let own = log.directory.source(of: member).flatMap { log.sources[$0] }
    let model = log.directory.members.first { log.directory.source(of: $0) != nil }
    let other = model.flatMap(log.directory.source).flatMap { log.sources[$0] }
    let similar = own ?? log.directory.sharedSource(of: member).flatMap { log.sources[$0] } ?? other
    let framing = similar.map { $0.viewer?.framing ?? $0.framing }
    // On Kubernetes, a member must have the name of its pod.
    let isOnKubernetes = log.origin[.namespace] != nil || store.nameByAgents == "kubernetes"
    if isOnKubernetes, [nil, .plain, .dockerTimestamps].contains(framing) {
      return MemberPlace(name: member, framing: .kubectl)
    }
    // Spilo runs only in containers, and the pods of a StatefulSet end in a number.
    if framing == .plain, log.isSpilo {
      return MemberPlace(name: member, framing: MemberPlace.service(member) == member ? .dockerJSON : .kubectl)
    }
    let isService = similar?.viewer?.framing == .compose || similar?.origin?[.service] != nil
    // Lines with the runtime's times stay in the source of their file, which may hold the output of several commands.
    let nameFromCommand = similar?.viewer.flatMap { viewer in
      let names = log.directory.members.compactMap { MemberPlace.renamed(viewer.target ?? "", from: $0, to: member) }
      return viewer.namesWorkload ? nil : names.first
    }
    if let own {
      let isSourceNameUsable = own.viewer.map { own.isNamedByPrefix && !$0.namesWorkload } ?? true
      let name = isSourceNameUsable ? own.name : nameFromCommand ?? member
      return MemberPlace(name: name, framing: framing, pod: own.pod, isService: isService)
    }
    func renamed(_ name: String?) -> String? { name.flatMap { MemberPlace.renamed($0, from: model, to: member) } }
    let name = other?.isNamedByPrefix == true ? renamed(other?.name) : nameFromCommand
    return MemberPlace(name: name ?? member, framing: framing, pod: renamed(other?.pod), isService: isService)
  }
}

extension IdentifiedLog {
  /// Whether recent lines about trouble have paths of Spilo's image; /home/postgres/pgdata alone is common on hosts, too.
  fileprivate var isSpilo: Bool {
    let kinds: [EventKind] = [
      .runtimeExited, .serverStartFailed, .agentStartFailed, .agentException, .cloneDataRemoved, .rewindFailed,
      .faultDiskFull, .faultDataLost, .faultConfiguration,
    ]
    return kinds.lazy.flatMap { self.occurrences.of($0).suffix(4) }.contains { $0.shows(.spilo) }
  }

  /// The only namespace that typed commands and Patroni's requests to Kubernetes name.
  static func namespace(in occurrences: Occurrences, _ viewers: [LogViewer]) -> String? {
    let typed = occurrences.of(.operatorCommand).suffix(20).map { LogViewer(.kubectl, command: $0.text) }
    let requested = occurrences.of(.dcsUnreachable).prefix(20).compactMap { $0.value(of: .namespace) }
    return ((viewers + typed).compactMap(\.namespace) + requested).distinct.only
  }
}
