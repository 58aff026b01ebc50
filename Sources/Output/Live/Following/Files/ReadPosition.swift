import Platform
import Reading

/// Finds a saved position in a log whose files may have been renamed, copied or compressed since.
///
/// The bytes before the position identify the file: log lines have time stamps, so no other file has the same bytes
/// there.
struct ReadPosition {
  let place: FileOffset
  let tail: [UInt8]

  /// Stands in a saved tail for each byte of a secret.
  static let anyByte: UInt8 = 0xFF

  static func begins(_ found: [UInt8]?, with tail: [UInt8]) -> Bool {
    found?.starts(with: tail) { $0 == $1 || $1 == anyByte } ?? false
  }

  /// The file that contains the position and those after it; nil if none contains it.
  func rest(of files: [String]) -> [String]? {
    // Try the newest first, and compressed files last because they are slow to search.
    let plain = files.lastIndex { !CompressedFile.isCompressed($0) && isInFile($0) }
    let index = plain ?? files.lastIndex { CompressedFile.isCompressed($0) && isInCompressed($0) }
    return index.map { Array(files[$0...]) }
  }

  /// Whether a file contains the position; false if that is unknown.
  func isHeld(by path: String) -> Bool {
    !tail.isEmpty && !CompressedFile.isCompressed(path) && isInFile(path)
  }

  private func isInFile(_ path: String) -> Bool {
    guard let file = try? Descriptor.open(path), let size = file.status?.size, size >= place.offset else {
      return false
    }
    file.seek(to: place.offset - tail.count)
    return tail.isEmpty || Self.begins(file.read(upTo: tail.count), with: tail)
  }

  private func isInCompressed(_ path: String) -> Bool {
    guard !tail.isEmpty else { return false }
    let file = CompressedFile(path: path, offset: place.offset - tail.count)
    var found: [UInt8] = []
    while found.count < tail.count, let bytes = file.read() { found += bytes }
    return Self.begins(found, with: tail)
  }

  /// The files of the log that `path` belongs to, the newest last, among its siblings with the same first word.
  static func pieces(ofLogAt path: String) -> [String] {
    let slash = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
    let stem = path[slash...].prefix { $0.isLetter }
    let beside = System.paths(matching: WatchedPaths.escaped(path[..<slash] + stem) + "*")
    let log = InputPlan(paths: beside).inputs.first { $0.files.contains(path) }
    return log?.files ?? [path]
  }
}
