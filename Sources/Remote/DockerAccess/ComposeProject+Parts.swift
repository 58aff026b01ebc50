package import Configuration
package import Model

extension ComposeProject {
  /// A container that may belong to the cluster.
  package struct Part {
    package let facts: ContainerFacts
    package let documents: [Document]
    /// Its names and addresses, beginning with the one that clients use.
    package let names: [String]
    /// Those that it is meant to be in.
    package let networks: Set<String>
    package let networksWithoutAliases: [ContainerFacts.Network]
    /// The same for containers that share their network interfaces.
    package let loopback: String
  }

  /// Docker never gives the same ID to another container.
  package var containerIDs: Set<String> { Set(surveys.filter(\.mayBeOfCluster).map(\.container.id)) }

  package var parts: [Part] {
    surveys.filter(\.mayBeOfCluster).map { part($0.container, documents: $0.documents) }
      + removed.map { part($0, documents: []) }
  }

  private func part(_ container: Container, documents: [Document]) -> Part {
    let all = surveys.map(\.container)
    let owner = all.first { container.networkMode == "container:" + $0.id } ?? container
    let isScaled = all.count { $0.facts.service == owner.facts.service } > 1
    let (joined, meant) = (owner.networks?.keys ?? [], model.networks(of: owner))
    let addresses = joined.compactMap { owner.networks?[$0]?["IPAddress"]?.string }
    let names = [
      isScaled ? [] : [owner.facts.service], [owner.facts.name], owner.facts.aliases, meant.flatMap(\.aliases),
      addresses, meant.compactMap(\.address),
    ]
    return Part(
      facts: container.facts,
      documents: documents,
      names: names.joined().filter(\.isName).distinct,
      networks: Set(joined + meant.map(\.name)),
      networksWithoutAliases: model.networksWithoutAliases(of: container),
      loopback: owner.networkMode == "host" ? "host" : owner.id
    )
  }
}
