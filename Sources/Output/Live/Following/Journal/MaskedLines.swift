import Reading

/// Takes secrets and other people's data out of one input's bytes before they reach the disk.
struct MaskedLines {
  private var mask: LineMask
  /// The beginning of a line, which cannot be judged before its end.
  private var fragment: [UInt8] = []

  private static let longestLine = 1 << 20

  init(_ catalogue: ParserCatalogue) { mask = LineMask(catalogue) }

  /// The whole lines so far, and the position after them; `isLast` ends the last line.
  mutating func masked(_ chunk: JournalChunk, isLast: Bool = false) -> JournalChunk {
    let all = fragment + chunk.bytes
    var end = chunk.bytes.lastIndex(of: 0x0A).map { fragment.count + $0 + 1 } ?? 0
    if isLast || all.count - end > Self.longestLine { end = all.count }
    fragment = Array(all[end...])
    var masked = JournalChunk(input: chunk.input, bytes: [], place: chunk.place)
    masked.place?.offset = max(0, (chunk.place?.offset ?? 0) - fragment.count)
    var (outline, copied) = (all[..<end], 0)
    let lines: [ArraySlice<UInt8>] = all[..<end].split(separator: 0x0A)
    for case (let line, let changed?) in zip(lines, mask.changed(lines)) {
      masked.bytes += all[copied..<line.startIndex] + changed
      copied = line.endIndex
      let head = zip(line, changed).prefix { $0 == $1 }.count
      let foot = zip(line.reversed(), changed.reversed()).prefix { $0 == $1 }.count
      for index in line.indices.dropFirst(head).dropLast(foot) { outline[index] = ReadPosition.anyByte }
    }
    masked.bytes += all[copied..<end]
    if copied > 0 { masked.tail = outline.suffix(InputCheckpoint.tailLength) }
    return masked
  }
}
