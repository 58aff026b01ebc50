import Vocabulary

/// Writes the block of `ParserTables`.
struct TableWriter {
  private var bytes = [UInt8](repeating: 0, count: MemoryLayout<TableDirectory>.size)

  static func tables(of components: [CatalogueComponent], troubles: [TroubleRule], traits: [TraitDefinition] = [])
    -> ParserTables
  {
    var (writer, lists) = (TableWriter(), TableDirectory())
    writer.addHeads(of: components, to: &lists)
    writer.addMessages(of: components, rules: MessageRules(troubles, components), to: &lists)
    writer.addSigns(of: troubles, components, to: &lists)
    let rules: ParserTables = writer.tables(with: lists)
    writer.addLiterals(in: rules, components, traits: traits, to: &lists)
    return writer.tables(with: lists)
  }

  private mutating func tables(with lists: TableDirectory) -> ParserTables {
    // The block consists of whole words.
    _ = add([UInt64]())
    bytes.withUnsafeMutableBytes { $0.storeBytes(of: lists, as: TableDirectory.self) }
    return ParserTables(words: bytes.withUnsafeBytes { Array($0.bindMemory(to: UInt64.self)) })
  }

  mutating func add<Item: BitwiseCopyable>(_ items: [Item]) -> TableList<Item> {
    while !bytes.count.isMultiple(of: MemoryLayout<Item>.alignment) { bytes.append(0) }
    let list = TableList<Item>(offset: bytes.count, count: items.count)
    let (size, stride) = (MemoryLayout<Item>.size, MemoryLayout<Item>.stride)
    items.withUnsafeBytes { bytes += $0 }
    guard size < stride else { return list }
    // What lies between two items is undefined, and every build must write the same block.
    for end in Swift.stride(from: bytes.count, to: bytes.count - items.count * stride, by: -stride) {
      bytes.replaceSubrange(end - (stride - size)..<end, with: repeatElement(0, count: stride - size))
    }
    return list
  }
}
