public import CByteScan
import Vocabulary

/// See `parser_tables.h`.
public struct ParserTables: Sendable {
  @usableFromInline let words: [UInt64]

  @inlinable public var lists: parser_tables { item(0, of: table_list()) }

  @inlinable public func head(_ number: Int) -> table_head { item(number, of: lists.heads) }

  @inlinable public func message(_ slot: Int32) -> table_message { item(Int(slot), of: lists.messages) }

  @inlinable public func item<Item: BitwiseCopyable>(_ index: Int, of list: table_list) -> Item {
    words.withUnsafeBytes {
      $0.load(fromByteOffset: Int(list.offset) + index * MemoryLayout<Item>.stride, as: Item.self)
    }
  }

  @inlinable public func items<Item: BitwiseCopyable>(of list: table_list) -> [Item] {
    (0..<Int(list.count)).map { item($0, of: list) }
  }

  @inlinable public func lend<Result>(to body: (UnsafePointer<parser_tables>?) -> Result) -> Result {
    words.withUnsafeBytes { body($0.baseAddress?.assumingMemoryBound(to: parser_tables.self)) }
  }
}

struct TableWriter {
  private var bytes = [UInt8](repeating: 0, count: MemoryLayout<parser_tables>.size)

  static func tables(of components: [CatalogueComponent], troubles: [TroubleRule]) -> ParserTables {
    var (writer, lists) = (TableWriter(), parser_tables())
    writer.addHeads(of: components, to: &lists)
    writer.addMessages(of: components, rules: MessageRules(troubles, components), to: &lists)
    writer.addSigns(of: troubles, components, to: &lists)
    _ = writer.add([UInt8](repeating: 0, count: Int(TEXT_PADDING) + 8))
    writer.bytes.withUnsafeMutableBytes { $0.storeBytes(of: lists, as: parser_tables.self) }
    return ParserTables(words: writer.bytes.withUnsafeBytes { Array($0.bindMemory(to: UInt64.self)) })
  }

  mutating func add<Item: BitwiseCopyable>(_ items: [Item]) -> table_list {
    while !bytes.count.isMultiple(of: MemoryLayout<Item>.alignment) { bytes.append(0) }
    defer { items.withUnsafeBytes { bytes += $0 } }
    return table_list(offset: Int32(bytes.count), count: Int32(items.count))
  }
}
