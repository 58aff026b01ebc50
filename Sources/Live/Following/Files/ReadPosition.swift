import Reading

/// Finds the place up to which an earlier run has read a log, although its files may have been renamed, copied or
/// compressed since.
///
/// The bytes before the place identify the file: log lines have times, so no other file has the same bytes there.
struct ReadPosition {
  let place: FileOffset
  /// The last bytes before the place.
  let tail: [UInt8]

  /// The files from the one that holds the place on; nil if none does.
  func rest(of files: [String]) -> [String]? {
    // The newest files are the most probable ones, and compressed ones take the longest to look into.
    let plain = files.lastIndex { !CompressedFile.isCompressed($0) && isInFile($0) }
    let index = plain ?? files.lastIndex { CompressedFile.isCompressed($0) && isInCompressed($0) }
    return index.map { Array(files[$0...]) }
  }

  /// Whether a file of any name holds the place; false if that cannot be told.
  func isHeld(by path: String) -> Bool {
    !tail.isEmpty && !CompressedFile.isCompressed(path) && isInFile(path)
  }

  private func isInFile(_ path: String) -> Bool {
    guard let file = Descriptor(path: path), let size = file.status?.size, size >= place.offset else { return false }
    file.seek(to: place.offset - tail.count)
    return tail.isEmpty || file.read(upTo: tail.count) == tail
  }

  private func isInCompressed(_ path: String) -> Bool {
    guard !tail.isEmpty else { return false }
    let file = CompressedFile(path: path, offset: place.offset - tail.count)
    var found: [UInt8] = []
    while found.count < tail.count, let bytes = file.read() { found += bytes }
    return found.starts(with: tail)
  }

  /// The files of the log that a path belongs to, the newest last: those beside it that begin with the same word.
  static func pieces(ofLogAt path: String) -> [String] {
    let slash = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
    let stem = path[slash...].prefix { $0.isLetter }
    let beside = WatchedPaths.matches(WatchedPaths.escaped(path[..<slash] + stem) + "*")
    let log = InputPlan(paths: beside).inputs.first { $0.files.contains(path) }
    return log?.files ?? [path]
  }
}
