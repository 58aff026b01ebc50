import Model

extension ParserCatalogue {
  /// Loads files whose messages take precedence over the present ones, and returns their errors in file order.
  ///
  /// A faulty message or head is left out. Without `findsLiterals`, loading is faster and matching slow.
  public mutating func load(_ files: [ParserFile], findsLiterals: Bool = true) -> [ParserDiagnostic] {
    components = components.map(\.unpacked)
    let ranks = components.lazy.flatMap { $0.heads.map(\.rank) + $0.messages.map(\.rank) }
    let rank = (ranks.min() ?? 1) - 1
    let read = files.map { ParserFileReader.read($0.text, file: $0.name) }
    let definitions = read.compactMap(\.0)
    var diagnostics = read.flatMap(\.1)
    for file in definitions {
      let role = definitions.lazy.filter { $0.component == file.component }.compactMap(\.role).first
      if let role, component(named: file.component) == nil {
        let component = Component(name: file.component, role: role)
        components.append(CatalogueComponent(component: component, title: file.component))
      }
      if let index = components.firstIndex(where: { $0.component.name == file.component }) {
        components[index].merge(file, rank: rank)
      } else {
        let reason = "no file says which 'role' the component '\(file.component)' has"
        diagnostics.append(ParserDiagnostic(file.location, reason, help: "One of: \(ComponentRole.names)."))
      }
    }
    for index in components.indices { diagnostics += components[index].check(rank: rank) }
    if findsLiterals { findLiterals(rank: rank) }
    tables = TableWriter.tables(of: components)
    return diagnostics
  }
}

extension ComponentRole {
  static var names: String { allCases.map(\.rawValue).joined(separator: ", ") }
}

extension CatalogueComponent {
  /// With all definitions decoded.
  var unpacked: Self {
    var copy = self
    (copy.heads, copy.messages) = (DefinitionList(Array(heads)), DefinitionList(Array(messages)))
    copy.messageName = nil
    return copy
  }

  fileprivate mutating func merge(_ file: ParserDefinition, rank: Int) {
    title = file.title ?? title
    component.role = file.role ?? component.role
    if versions.isEmpty { versions = file.versions ?? "" }
    programs += file.programs.filter { [programs] in !programs.contains($0) }
    let newLevels = file.levels.filter { word in !levels.contains { $0.word == word.word } }
    levels += newLevels
    var (old, new) = (Array(heads), file)
    // An edited copy of a bundled file repeats its heads, which would exceed the limit.
    let identity = { (head: HeadDefinition) in (head.id, head.layout, head.record, head.isNamedOnly) }
    old.removeAll { old in new.heads.contains { identity($0) == identity(old) } }
    // Compiled heads know only the bundled level words.
    for index in old.indices where !newLevels.isEmpty { old[index].function = nil }
    for index in new.heads.indices { new.heads[index].rank = rank }
    for index in new.messages.indices { new.messages[index].rank = rank }
    heads = DefinitionList((old + new.heads).sorted { $0.rank < $1.rank })
    messages = DefinitionList((messages + new.messages).sorted { $0.rank < $1.rank })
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
