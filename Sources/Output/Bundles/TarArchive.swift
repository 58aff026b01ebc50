import Reading

/// A tar archive of regular files (`ustar`, with pax records for long names), without times and owners, so that equal files give equal
/// bytes.
struct TarArchive: Sendable {
  var entries: [ArchivedFile]

  static let blockSize = 512

  /// Calls `write` with the parts of the archive, which is never held as a whole.
  ///
  /// Throws `CaseError` if a name leads out of its folder, and what reading a file throws.
  func write(_ write: ([UInt8]) -> Void) throws {
    for entry in entries {
      write(try TarHeader(name: entry.name, size: entry.size).bytes())
      for part in entry.parts { write(try entry.read(part)) }
      write([UInt8](repeating: 0, count: Self.padding(after: entry.size)))
    }
    write([UInt8](repeating: 0, count: 2 * Self.blockSize))
  }

  static func padding(after size: Int) -> Int { (blockSize - size % blockSize) % blockSize }
}

extension TarArchive {
  /// Reads an archive and skips everything that is not a regular file.
  ///
  /// Throws `CaseError` if the archive is damaged, or a name leads out of its folder.
  init(bytes: [UInt8]) throws(CaseError) {
    entries = []
    var start = 0
    var longName: String?
    while start + Self.blockSize <= bytes.count {
      let block = bytes[start..<start + Self.blockSize]
      if block.allSatisfy({ $0 == 0 }) { return }
      guard let header = TarHeader(block: block) else { throw .damaged }
      let content = start + Self.blockSize
      guard header.size <= bytes.count - content else { throw .truncated }
      let (name, data) = (longName.take() ?? header.name, bytes[content..<content + header.size])
      if header.type == TarHeader.extendedType { longName = TarHeader.path(inRecords: data) }
      if header.isRegularFile {
        guard TarHeader.isSafe(name) else { throw .name(name) }
        entries.append(ArchivedFile(name: name, bytes: data))
      }
      start = content + header.size + Self.padding(after: header.size)
    }
    throw .truncated
  }
}
