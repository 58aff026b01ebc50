public import Model

extension IdentifiedLog {
  /// What Docker has told about the container of a member, a source or a host.
  public func knownContainer(of name: String) -> ContainerFacts? {
    let source = directory.source(of: name).flatMap { sources[$0]?.name } ?? name
    let all = sources.lazy.compactMap { $0.origin?.containers }.first { !$0.isEmpty } ?? []
    return all.first { $0.source == source || $0.name == name }
      ?? all.filter { $0.service == name || $0.aliases.contains(name) }.only
  }

  /// What a Compose file beside the logs says about the service of a member, a source or a host.
  package func configuredService(of name: String) -> ContainerFacts? {
    let source = directory.source(of: name).flatMap { sources[$0]?.name } ?? name
    let all = configuration.containers
    return all.first { $0.source == source } ?? all.filter { $0.service == name || $0.aliases.contains(name) }.only
  }

  /// The container of a member or a source whose prefix only looks like a service and its number.
  ///
  /// Compose calls the only container of a service `-1`, so `shop-pg-1` beside `shop-pg-2` is not the service `shop-pg`.
  public func numberedContainer(of name: String) -> String? {
    guard name.replicaNumber != nil || directory.canonical(name) != nil else { return nil }
    let prefixes = sources.filter { $0.origin == nil && $0.isOfCompose }.map(\.name)
    let series = Set(prefixes.filter { ($0.replicaNumber ?? "1") != "1" }.map(MemberPlace.service))
    func prefix(of name: String) -> String? {
      let prefix = directory.source(of: name).flatMap { sources[$0]?.name } ?? name
      return prefix.replicaNumber != nil && series.contains(MemberPlace.service(prefix)) ? prefix : nil
    }
    guard !series.isEmpty else { return nil }
    // The replicas of a scaled service are named after their hosts, and Docker names those after the containers' ids.
    if let own = prefix(of: name) {
      let isContainerID = name.count == 12 && name.allSatisfy(\.isHexDigit)
      return isContainerID ? name : directory.members.contains(own) ? nil : own
    }
    guard directory.source(of: name) == nil else { return nil }
    return directory.members.lazy.compactMap { other -> String? in
      guard let model = prefix(of: other), let number = model.replicaNumber, other.hasSuffix(number),
        case let stem = other.dropLast(number.count), name.hasPrefix(stem), UInt(name.dropFirst(stem.count)) != nil
      else { return nil }
      return String(model.dropLast(number.count) + name.dropFirst(stem.count))
    }.first
  }
}

extension String {
  /// The `2` of `pg-2`.
  fileprivate var replicaNumber: Substring? {
    let number = dropFirst(MemberPlace.service(self).count + 1)
    return number.isEmpty ? nil : number
  }
}
