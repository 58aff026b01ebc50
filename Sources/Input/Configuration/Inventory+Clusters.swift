import Algorithms
import Model

/// Tells the clusters apart, and gives each document to those that it lies nearest to.
extension Inventory {
  var clusters: [ClusterConfiguration] {
    let partial = stacks.filter { !$0.isWholeCluster }
    let shared = (loose + partial.flatMap(\.documents)).uniqued(on: \.id).filter { $0.problem == nil }
    let backends = Backend.all(in: shared.of(.haproxy))
    let lists =
      backends.map { $0.servers.map(\.address) }
      + shared.compactMap { ($0.settings["initial-cluster"] ?? $0.settings["etcd.initial-cluster"])?.addresses }
    let groups = Self.groups(of: MemberSource.all(in: self), listedTogether: lists)
    let members = groups.enumerated().flatMap { index, group in group.map { (group: index, source: $0) } }
    func owners(of location: String, preferring fits: (Settings) -> Bool = { _ in false }) -> [Int] {
      let near = members.preferring { fits($0.source.settings) }.nearest(to: location, by: \.source.location)
      return members.isEmpty ? [0] : near.map(\.group)
    }
    let ownersOfFiles = shared.map { file in
      owners(of: file.location) { $0["postgresql.data_dir"]?.value.map { file.location.contains($0 + "/") } ?? false }
    }
    let ownersOfBackends = backends.map { backend in
      owners(of: backend.location) { own in backend.servers.contains { own.isOfMember(at: $0.address) } }
    }
    return (groups.isEmpty ? [[]] : groups).enumerated().map { index, group in
      let own = group.first?.stack.map { stacks[$0] }
      let mounted = own?.documents.uniqued(on: \.id).filter { $0.problem == nil } ?? []
      // The settings in a DCS are those of one cluster only.
      let near = zip(shared, ownersOfFiles).filter { $1.contains(index) && ($0.kind != .cluster || Set($1).count == 1) }
      let beside = partial.filter {
        owners(of: $0.files[0].location).contains(index) && (own == nil || !$0.isAlternative)
      }
      return ClusterConfiguration(
        sources: group,
        documents: mounted + near.map(\.0),
        services: (own?.services ?? []) + beside.flatMap(\.services),
        backends: Backend.all(in: mounted.of(.haproxy))
          + zip(backends, ownersOfBackends).filter { $1.contains(index) }.map(\.0),
        neighbours: members.filter { $0.group != index }.map(\.source),
        isAlternative: own?.isAlternative == true && stacks.contains { $0.isWholeCluster && !$0.isAlternative }
      )
    }
  }

  /// Members are of one cluster unless their stacks, their scopes or their DCS differ.
  private static func groups(of members: [MemberSource], listedTogether lists: [[Address]]) -> [[MemberSource]] {
    let stores = members.map { member -> Set<String> in
      let all = member.settings.storeAddresses
      // A member that names only its own host says nothing about the rest of the DCS.
      let isTelling = all.allSatisfy { $0.host != nil && !$0.isLocal } && !all.allSatisfy(member.settings.isOfMember)
      return isTelling ? Set(all.compactMap(\.host)) : []
    }
    let mentions = zip(members, stores).map { member, hosts in
      Set(
        lists.indices.filter {
          lists[$0].contains { member.settings.isOfMember(at: $0) || hosts.contains($0.host ?? "") }
        }
      )
    }
    let onlyScope = Set(members.compactMap { $0.settings["scope"]?.value }).only
    let scopes = members.map { $0.settings["scope"]?.value ?? onlyScope }
    func areTogether(_ one: Int, _ other: Int) -> Bool {
      guard members[one].stack == members[other].stack, scopes[one] == scopes[other] else { return false }
      return members[one].stack != nil || stores[one].isEmpty || stores[other].isEmpty
        || !stores[one].isDisjoint(with: stores[other]) || !mentions[one].isDisjoint(with: mentions[other])
    }
    let groups = members.indices.reduce([[Int]]()) { groups, member in
      let (apart, joined) = groups.partitioned { $0.contains { areTogether($0, member) } }
      return apart + [joined.joined().sorted() + [member]]
    }
    return groups.map { $0.map { members[$0] } }
  }
}
