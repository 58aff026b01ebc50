import Vocabulary

extension ParserCatalogue {
  /// Loads files whose messages take precedence over the present ones, and returns their errors in file order.
  ///
  /// A faulty message or head is left out. Without `findsLiterals`, loading is faster and matching slow.
  public mutating func load(_ files: [ParserFile], findsLiterals: Bool = true) -> [ParserDiagnostic] {
    components = components.map(\.unpacked)
    let ranks = components.lazy.flatMap { $0.heads.map(\.rank) + $0.messages.map(\.rank) }
    let rank = (ranks.min() ?? 1) - 1
    var new: [TroubleDefinition] = []
    var diagnostics = merge(files, rank: rank, troubles: &new)
    diagnostics += add(new)
    for index in components.indices { diagnostics += components[index].check(rank: rank) }
    if findsLiterals { findLiterals(rank: rank) }
    tables = TableWriter.tables(of: components, troubles: troubles.map(\.rule), traits: traits)
    if rank < 0 { words = words.adding(wordsOf: self, rank: rank) }
    return diagnostics
  }

  /// Leaves out a new component if none of its files gives its role.
  private mutating func merge(_ files: [ParserFile], rank: Int, troubles: inout [TroubleDefinition])
    -> [ParserDiagnostic]
  {
    let roles = ComponentRole.allCases.map(\.rawValue).joined(separator: ", ")
    var withRole = Set(components.map(\.component.name))
    var merged: [(name: String, location: ParserLocation)] = []
    let diagnostics = files.flatMap { file in
      var reader = YAMLReader(rank: rank)
      if let (root, name) = reader.open(file, traits: &traits, troubles: &troubles) {
        let index = components.firstIndex { $0.component.name == name } ?? components.count
        let new = CatalogueComponent(component: Component(name: name, role: .client), title: name)
        if index == components.count { components.append(new) }
        if let role: ComponentRole = reader.word(root, "role", help: "The roles are: \(roles).") {
          components[index].component.role = role
          withRole.insert(name)
        }
        reader.merge(root, into: &components[index])
        merged.append((name, root.location))
      }
      return reader.diagnostics.sorted {
        ($0.location.line, $0.location.column) < ($1.location.line, $1.location.column)
      }
    }
    components.removeAll { !withRole.contains($0.component.name) }
    let roleless = merged.filter { !withRole.contains($0.name) }.map { name, location in
      ParserDiagnostic(location, "no file says which 'role' the component '\(name)' has", help: "One of: \(roles).")
    }
    return diagnostics + roleless
  }
}

extension CatalogueComponent {
  /// With all definitions decoded.
  var unpacked: Self {
    var copy = self
    (copy.heads, copy.messages) = (DefinitionList(Array(heads)), DefinitionList(Array(messages)))
    copy.messageName = nil
    return copy
  }

  /// Reports unknown levels and heads, and drops heads beyond the limit.
  fileprivate mutating func check(rank: Int) -> [ParserDiagnostic] {
    var diagnostics: [ParserDiagnostic] = []
    if let first = heads.dropFirst(ParserCatalogue.maximumHeads).first {
      let reason = "a component has at most \(ParserCatalogue.maximumHeads) heads"
      diagnostics.append(ParserDiagnostic(first.location, reason))
      heads = DefinitionList(Array(heads.prefix(ParserCatalogue.maximumHeads)))
    }
    for message in messages.filter({ $0.rank == rank }) {
      let levels = message.levels.filter { name in !self.levels.contains { $0.word == name } }
      let heads = message.heads.filter { name in !self.heads.contains { $0.id == name } }
      for missing in levels.map({ "level word '\($0)'" }) + heads.map({ "head '\($0)'" }) {
        diagnostics.append(ParserDiagnostic(message.location, "message '\(message.name)': there is no \(missing)"))
      }
    }
    return diagnostics
  }
}
