public import CByteScan
public import Model

/// All components with their heads and messages, in the order in which they are tried.
public struct ParserCatalogue: Sendable {
  /// The components in the order of their files; a user's files may add components and messages in front.
  public internal(set) var components: [CatalogueComponent] = []
  /// What lines are read with, made of the components; and the functions that the build has made of its heads.
  public internal(set) var tables: ParserTables
  public internal(set) var functions: [head_function?] = []

  /// An empty catalogue, which recognises nothing.
  public init() { tables = TableWriter.tables(of: []) }

  /// Level words per component; the tables keep a set of them in one machine word.
  static let maximumLevels = 62
  /// Heads per component, for the same reason.
  static let maximumHeads = 62

  /// The message with a full id such as `patroni.promoted_acquired_lock`, or nil; reads no other one.
  public func message(id: String) -> CatalogueMessage? {
    let parts = id.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, let list = component(named: parts[0])?.messages else { return nil }
    return list.indices.first { list.id($0) == parts[1] }.map { list[$0] }
  }

  /// What a message means, by its full id; empty if there is none.
  public func meaning(ofMessage id: String) -> String { message(id: id)?.definition.meaning ?? "" }

  /// The component of a name such as `patroni`, or nil.
  public func component(named name: String) -> CatalogueComponent? {
    components.first { $0.component.name == name }
  }

  /// The position of the component that a name such as `postgresql@15-main` or `pgbouncer-2025-08-10` means, or -1.
  ///
  /// The whole name counts first, then its first word that is a program.
  public func component(ofProgram name: String) -> Int {
    let name = name.lowercased()
    let words = [name[...]] + name.split { !$0.isLetter && !$0.isNumber }
    return words.lazy.compactMap { word in components.firstIndex { $0.programs.contains { $0.lowercased() == word } } }
      .first ?? -1
  }

  /// All messages, component by component.
  public var messages: [CatalogueMessage] { components.flatMap(\.messages) }
}

/// Where a message is among the components.
typealias MessagePlace = (component: Int, index: Int)

extension [CatalogueComponent] {
  /// The messages in the order in which they are tried: those under the heads of each component, then all headless ones.
  var messageGroups: [[MessagePlace]] {
    var groups = [[MessagePlace]](repeating: [], count: count + 1)
    for (component, content) in enumerated() {
      for (index, message) in content.messages.enumerated() {
        groups[message.definition.isHeadless ? count : component].append((component, index))
      }
    }
    groups[count].sort { self[$0.component].messages[$0.index].rank < self[$1.component].messages[$1.index].rank }
    return groups
  }
}

/// One component of the catalogue, merged from all files that name it.
public struct CatalogueComponent: Sendable {
  public var component: Component
  /// The name as people write it.
  public var title: String
  public var versions = ""
  /// Names in syslog, journald and file names that mean this component.
  public var programs: [String] = []
  public var levels: [LevelWord] = []
  public var heads = DefinitionList([CatalogueHead]())
  /// In the order in which they are tried.
  public var messages = DefinitionList([CatalogueMessage]())
}

/// Heads or messages, of which those that the program brings along are unpacked when they are asked for.
public struct DefinitionList<Element: Sendable>: RandomAccessCollection, Sendable {
  public var startIndex: Int { 0 }
  public let endIndex: Int
  /// The id without its component.
  var id: @Sendable (Int) -> String = { _ in "" }
  let element: @Sendable (Int) -> Element

  public subscript(index: Int) -> Element { element(index) }
}

extension DefinitionList {
  init(_ heads: [CatalogueHead]) where Element == CatalogueHead {
    self.init(endIndex: heads.count, element: { heads[$0] })
  }

  init(_ messages: [CatalogueMessage]) where Element == CatalogueMessage {
    self.init(endIndex: messages.count, id: { messages[$0].definition.id }, element: { messages[$0] })
  }
}

/// A head, and how far in front it is tried.
public struct CatalogueHead: Sendable {
  public var definition: HeadDefinition
  /// 0 for bundled files, less for those loaded on top of them.
  public var rank: Int
  /// The position of its function among those that the build makes.
  var function: Int?
}

/// A message, and how far in front it is tried.
public struct CatalogueMessage: Sendable {
  /// The full id, such as `patroni.promoted_acquired_lock`.
  public var id: String
  public var definition: MessageDefinition
  /// 0 for bundled files, less for those loaded on top of them.
  public var rank: Int
}
