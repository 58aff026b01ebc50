import Platform
import Reading

/// Follows one log across its rotated, renamed and compressed files.
final class FollowedLog {
  let input: Int
  private(set) var files: Set<String>
  /// The files to read after the current one.
  private var next: [String]
  /// The newest file when `next` was listed; once another file has its name, that list is out of date.
  private var newest: FileState?
  private var follower: FileFollower
  /// Read before the current file.
  private var compressed: CompressedFile?
  /// Returned by the first `read`.
  private var events: [FollowerEvent] = []

  /// `files` has the newest last; `position` is how far an earlier run has read.
  ///
  /// Rotated files are read only if `start` is the beginning.
  init(input: Int, files: [String], start: FileFollower.Start, position: ReadPosition? = nil) {
    self.input = input
    self.files = Set(files)
    progress = InputCheckpoint(identity: InputIdentity(path: "", index: input, name: ""))
    let last = files.last ?? ""
    newest = FileState(path: last)
    let pieces =
      position.map { InputCheckpoint.resolved($0.place.path) } == InputCheckpoint.resolved(last)
      ? ReadPosition.pieces(ofLogAt: last) : files
    if let position, let rest = position.rest(of: pieces) {
      next = []
      follower = FileFollower(path: last, start: .beginning)
      progress.read(position.tail, to: position.place)
      resume(at: position, in: rest)
      return
    }
    // The earlier run's files are gone, so the next bytes do not continue its last line.
    if position != nil { events = [.fileEnded] }
    next = start == .beginning && position == nil ? files : [last]
    let first = next.removeFirst()
    follower = FileFollower(path: first, start: position == nil ? start : .beginning)
    if CompressedFile.isCompressed(first) { begin(first) }
  }

  /// How far the current file was read.
  var place: FileOffset {
    compressed.map { FileOffset(path: $0.path, offset: $0.offset) }
      ?? FileOffset(path: follower.path, offset: follower.offset)
  }

  /// Why the log cannot be read; nil if it can.
  var openError: String? { compressed == nil ? follower.openError : nil }

  /// Whether the log was deleted and read to its end, and nothing has taken its place.
  var isGone: Bool {
    isAtEnd && next.isEmpty && (follower.openError != nil || follower.isDeleted())
      && FileState(path: follower.path) == nil
  }
  private var isAtEnd = false
  private(set) var hasReachedEnd = false

  /// The end positions in the previous files.
  private(set) var positions: [ReadPosition] = []
  private var progress: InputCheckpoint

  func read() -> [FollowerEvent] {
    let events = readNext()
    isAtEnd = compressed == nil && events.contains(.paused)
    hasReachedEnd = hasReachedEnd || isAtEnd
    for case .bytes(let bytes) in events { progress.read(bytes, to: place) }
    if events.contains(.fileEnded), let position = progress.position {
      positions = positions.suffix(Self.maximumPositions) + [position]
      progress.endFile()
    }
    return events
  }

  private static let maximumPositions = 10

  /// Whether a file is one that was read under another name.
  func hasRead(_ path: String) -> Bool {
    (positions + [progress.position].compactMap { $0 }).contains { $0.isHeld(by: path) }
  }

  private func readNext() -> [FollowerEvent] {
    if !events.isEmpty { return exchange(&events, with: []) }
    if let file = compressed {
      if let bytes = file.read() { return [.bytes(bytes)] }
      compressed = nil
      return next.isEmpty ? [.paused] : advance()
    }
    let events = readFollower()
    guard events.contains(.paused), hasSuccessor else { return events }
    // The program may have written its last lines since.
    let last = readFollower()
    guard last.contains(.paused) else { return last }
    let notes: [FollowerEvent] = (events + last).filter { $0 != .paused }
    if let path = next.last, isRotated(path), resume(inLogAt: path) { return notes + readNext() }
    return notes + advance()
  }

  private func isRotated(_ path: String) -> Bool {
    guard let newest, let named = FileState(path: path) else { return false }
    return !named.isSameFile(as: newest)
  }

  /// After a rename or `copytruncate`, reads the unread rest of the old file first.
  private func readFollower() -> [FollowerEvent] {
    let events = follower.read()
    guard events.contains(.fileEnded), resume(inLogAt: follower.path) else { return events }
    return events.filter { $0 != .fileEnded } + readNext()
  }

  /// Lists the log's files anew, and goes on in the one that has the last bytes read; false if none has them.
  private func resume(inLogAt path: String) -> Bool {
    newest = FileState(path: path)
    guard let position = progress.position, !position.tail.isEmpty,
      let rest = position.rest(of: ReadPosition.pieces(ofLogAt: path))
    else { return false }
    resume(at: position, in: rest.contains(path) ? rest : rest + [path])
    return true
  }

  /// `position` must be in the first file of `rest`.
  private func resume(at position: ReadPosition, in rest: [String]) {
    next = Array(rest.dropFirst())
    begin(rest[0], at: position.place.offset, tail: position.tail)
  }

  /// Whether the next file has lines: until then, the program may still write to the current one.
  private var hasSuccessor: Bool {
    while let file = next.first {
      if let size = FileState(path: file)?.size, size > 0 || next.count == 1 { return size > 0 }
      next.removeFirst()
    }
    return false
  }

  private func advance() -> [FollowerEvent] {
    begin(next.removeFirst())
    // Until it is open, another rotation could put an empty file in its place.
    if compressed == nil { follower.open() }
    return [.fileEnded]
  }

  private func begin(_ path: String, at offset: Int = 0, tail: [UInt8] = []) {
    compressed = CompressedFile.isCompressed(path) ? CompressedFile(path: path, offset: offset) : nil
    if compressed == nil { follower = FileFollower(path: path, start: .offset(offset), tail: tail) }
  }

  /// `found` has the log's current files, the newest last.
  func update(_ found: [String]) {
    defer { files = Set(found).union([place.path]) }
    if let current = found.lastIndex(of: place.path) {
      next = Array(found[(current + 1)...])
    } else {
      // The current file was renamed, deleted or emptied, so a new name may hold lines that were already read.
      next += found.filter { file in
        !files.contains(file) && !next.contains(file) && !CompressedFile.isCompressed(file) && !hasRead(file)
      }
    }
  }
}
