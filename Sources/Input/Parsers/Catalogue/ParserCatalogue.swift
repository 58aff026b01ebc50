public import Vocabulary

/// All components with their heads and messages, in the order in which they are tried.
public struct ParserCatalogue: Sendable {
  /// In the order of their files.
  public internal(set) var components: [CatalogueComponent] = []
  public internal(set) var traits: [TraitDefinition] = []
  /// The more specific ones first.
  public internal(set) var troubles = DefinitionList([TroubleDefinition]())
  /// The components in the form that the line loop reads.
  public internal(set) var tables: ParserTables
  public internal(set) var words = KnownWords()

  public init() { tables = TableWriter.tables(of: [], troubles: []) }

  /// The tables keep a set of level words, or of heads, in one machine word.
  static let maximumLevels = 62
  static let maximumHeads = 62

  /// Takes a full id such as `patroni.promoted_acquired_lock`, and decodes no other message.
  public func message(id: String) -> MessageDefinition? {
    let parts = id.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, let component = component(named: parts[0]) else { return nil }
    let list = component.messages
    return list.indices.first { component.messageName?($0) ?? list[$0].name == parts[1] }.map { list[$0] }
  }

  public func meaning(ofMessage id: String) -> String { message(id: id)?.meaning ?? "" }

  public func component(named name: String) -> CatalogueComponent? {
    components.first { $0.component.name == name }
  }

  /// The component for a name such as `postgresql@15-main`, by the whole name or else its first known word; or -1.
  public func component(ofProgram name: String) -> Int {
    let name = name.lowercased()
    let words = [name[...]] + name.split { !$0.isLetter && !$0.isNumber }
    return words.lazy.compactMap { word in components.firstIndex { $0.programs.contains { $0.lowercased() == word } } }
      .first ?? -1
  }

  public var messages: [MessageDefinition] { components.flatMap(\.messages) }
}

typealias MessagePlace = (component: Int, index: Int)

extension [CatalogueComponent] {
  /// The messages in the order in which they are tried: one group per component, then the headless ones.
  var messageGroups: [[MessagePlace]] {
    var groups = [[MessagePlace]](repeating: [], count: count + 1)
    for (component, content) in enumerated() {
      for (index, message) in content.messages.enumerated() {
        groups[message.isHeadless ? count : component].append((component, index))
      }
    }
    groups[count].sort { self[$0.component].messages[$0.index].rank < self[$1.component].messages[$1.index].rank }
    return groups
  }
}

/// Merged from all files that name it.
public struct CatalogueComponent: Sendable {
  public var component: Component
  public var title: String
  public var versions = ""
  /// Names in syslog, journald and file names that mean this component.
  public var programs: [String] = []
  public var levels: [LevelWord] = []
  public var heads = DefinitionList([HeadDefinition]())
  /// In the order in which they are tried.
  public var messages = DefinitionList([MessageDefinition]())
  /// Reads a bundled message's name without decoding the rest.
  var messageName: (@Sendable (Int) -> String)?
}

public struct LevelWord: Hashable, Sendable {
  public var word: String
  public var level: Level
}

/// Heads or messages; bundled ones are decoded on access, to keep the start short.
public struct DefinitionList<Element: Sendable>: RandomAccessCollection, Sendable {
  public var startIndex: Int { 0 }
  public let endIndex: Int
  let element: @Sendable (Int) -> Element

  public subscript(index: Int) -> Element { element(index) }
}

extension DefinitionList {
  init(_ elements: [Element]) { self.init(endIndex: elements.count) { elements[$0] } }
}
