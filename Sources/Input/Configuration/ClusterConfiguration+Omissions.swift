import Algorithms

/// What was read and still could not be judged.
extension [ClusterConfiguration] {
  func omissions(among documents: [Document]) -> [Omission] {
    let (judged, placed) = (Set(flatMap(\.backends).map(\.header)), Set(flatMap(\.documents).map(\.id)))
    let backends = flatMap(\.otherBackends).filter { !judged.contains($0.header) && $0.mayLeadToPostgreSQL }.map {
      "\($0.header.path):\($0.header.line): \($0.name) is not judged, as it leads to none of the given members"
    }
    let stored = documents.of(.cluster).filter { $0.problem == nil && !placed.contains($0.id) }.map {
      "\($0.path) is skipped: it may be of several clusters; audit each of them apart"
    }
    let isBlank =
      documents.of(.repmgr).isEmpty && allSatisfy { $0.members.isEmpty && $0.backends.isEmpty && $0.stores.isEmpty }
    let blank =
      isBlank && documents.contains { $0.problem == nil }
      ? ["no rule applies to these files alone; add those of Patroni"] : []
    let unknown = flatMap { $0.unknownSettings + $0.differingCopies + $0.missingStoreFiles }
    return [unknown, backends, stored, blank].joined().map {
      Omission(.unjudged, $0)
    }
  }
}

extension ClusterConfiguration {
  fileprivate var unknownSettings: [String] {
    let absent = members.first { $0.cluster == nil }?.anchor.map {
      "\($0.path) does not show the cluster's settings; add the output of 'patronictl show-config'"
    }
    // Only the rule for poolers needs the number of connections.
    let keys =
      "ttl loop_wait retry_timeout failsafe_mode synchronous_mode postgresql.use_pg_rewind postgresql.use_slots".words
      + (poolers.isEmpty ? [] : ["postgresql.parameters.max_connections"])
    let needed =
      members.flatMap { member in keys.map { member[$0] } }
      + writeBackends.flatMap { [$0.checkPath, $0.directives["mode"]] }
    let pause = members.first?.stored?["pause"].flatMap {
      $0.isOn == true
        ? "\($0.path):\($0.line): the cluster is paused, so no failover happens, whatever its settings are" : nil
    }
    return [absent, pause].compactMap(\.self)
      + needed.compacted().filter { $0.value == nil }.map {
        "\($0.path):\($0.line): \($0.name) is filled in later, and is not judged"
      }
  }

  fileprivate var differingCopies: [String] {
    let ofMembers = sources.compactMap { copy in
      members.first { $0.source.identity == copy.identity }.map { (copy.settings, $0.own) }
    }
    let ofCluster = documents.of(.cluster).compactMap { copy in members.first?.stored.map { (copy.settings, $0) } }
    return (ofMembers + ofCluster).compactMap { copy, taken in
      guard let changed = copy.all.first(where: { $0.text != taken[$0.key]?.text }),
        let other = taken[changed.key] ?? taken.all.first
      else { return nil }
      return "\(changed.path):\(changed.line) is skipped: it is another version of \(other.path):\(other.line)"
    }
  }

  fileprivate var missingStoreFiles: [String] {
    guard documents.of(.etcd).isEmpty else { return [] }
    return (documents.map(\.settings) + services.map(\.environment)).compactMap { $0["etcd.config-file"] }.map {
      "\($0.path):\($0.line): the file that etcd is started with is not among the files"
    }
  }
}
