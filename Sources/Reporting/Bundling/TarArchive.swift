/// A tar archive of regular files (POSIX.1-1988, `ustar`), without times and owners, so that equal files give equal
/// bytes.
struct TarArchive: Sendable {
  var entries: [ArchivedFile]

  static let blockSize = 512

  /// Calls `write` with the parts of the archive, which is never held as a whole.
  ///
  /// Throws `CaseError` if a name is too long, and what reading a file throws.
  func write(_ write: ([UInt8]) -> Void) throws {
    for entry in entries {
      write(try TarHeader(name: entry.name, size: entry.size).bytes())
      for part in entry.parts { write(try entry.read(part)) }
      write([UInt8](repeating: 0, count: Self.padding(after: entry.size)))
    }
    write([UInt8](repeating: 0, count: 2 * Self.blockSize))
  }

  private static func padding(after size: Int) -> Int { (blockSize - size % blockSize) % blockSize }
}

extension TarArchive {
  /// Reads an archive and skips everything that is not a regular file.
  ///
  /// Throws `CaseError` if the archive is damaged, or a name leads out of its folder.
  init(bytes: [UInt8]) throws(CaseError) {
    entries = []
    var start = 0
    while start + Self.blockSize <= bytes.count {
      let block = bytes[start..<start + Self.blockSize]
      if block.allSatisfy({ $0 == 0 }) { return }
      let header = try TarHeader(block: block)
      let content = start + Self.blockSize
      guard header.size <= bytes.count - content else { throw .truncated }
      if header.isRegularFile {
        entries.append(ArchivedFile(name: header.name, bytes: bytes[content..<content + header.size]))
      }
      start = content + header.size + Self.padding(after: header.size)
    }
    throw .truncated
  }
}
