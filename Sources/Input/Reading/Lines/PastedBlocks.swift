import Model

/// Follows the blocks of a post, which end with a fence or an ellipsis.
struct PastedBlocks: Sendable {
  /// The sources that have had a record since the last end of a block.
  private var open: Set<SourceID> = []
  private var ended: Set<SourceID> = []
  /// Whether the next record is the output of a search.
  private var followsSearch: Bool = false

  /// Whether a line is a fence of Markdown, or an ellipsis such as `...`, `(…)` or `[snip]`.
  static func isEnd(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    guard 3...12 ~= line.count else { return false }
    let text: String = bytes.text(line)
    if text.hasPrefix("```") { return true }
    let core: String = text.filter { !" \t\r[]()<>".contains($0) }
    return ["…", "snip", "snipped", "truncated"].contains(core) || core.count >= 3 && core.allSatisfy { $0 == "." }
  }

  mutating func beginSearch() { followsSearch = true }

  mutating func addRecord(of source: SourceID, to table: inout SourceTable) {
    if exchange(&followsSearch, with: false) { table.noteSearch(of: source) }
    guard open.insert(source).inserted, ended.contains(source) else { return }
    table.notePieces(of: source)
  }

  mutating func endBlock(in table: inout SourceTable) {
    for source in open { table.noteBlock(of: source) }
    ended.formUnion(open)
    (open, followsSearch) = ([], false)
  }
}
