import Platform

/// Follows a file by its name: through appended lines, rotation and truncation.
///
/// It polls the file when `read` is called. Ten times a second is enough, and works on every file system.
public struct FileFollower: ~Copyable {
  /// Where to begin in a file that already exists.
  public enum Start: Hashable, Sendable {
    case beginning
    /// At the first whole line within the last `bytes` bytes.
    case recent(bytes: Int)
    case end
    /// At a saved offset, which may be inside a line.
    case offset(Int)
  }

  public let path: String
  public private(set) var offset = 0
  /// Why the file cannot be opened, such as `permission denied`; nil while it is open.
  public private(set) var openError: String?
  private let blockSize: Int
  private var file: Descriptor?
  private var start: Start
  /// Whether the rest of a line must be skipped, because reading began inside it.
  private var isInsideLine = false
  private var hasWarned = false
  /// The last bytes before the offset.
  private var tail: [UInt8]

  /// This many bytes identify the file.
  private static let tailLength = 256

  /// The file need not exist yet; `tail` has the bytes before a saved offset, if they are known.
  init(path: String, start: Start, tail: [UInt8] = [], blockSize: Int = 256 * 1024) {
    self.path = path
    self.start = start
    self.tail = tail
    self.blockSize = blockSize
  }

  /// Reads at most a block.
  public mutating func read() -> [FollowerEvent] {
    if file == nil { open() }
    guard let bytes = file?.read(upTo: blockSize) else { return file == nil ? waitForFile() : [.paused] }
    guard !bytes.isEmpty else { return checkRotation() }
    // A file that was truncated may be longer than before by now.
    return isSameText(readTo: offset + bytes.count) ? deliver(bytes) : rewind()
  }

  mutating func isDeleted() -> Bool {
    file?.status.map { !$0.hasName } ?? false
  }

  private mutating func deliver(_ bytes: [UInt8]) -> [FollowerEvent] {
    offset += bytes.count
    tail = Array((tail + bytes.suffix(Self.tailLength)).suffix(Self.tailLength))
    guard isInsideLine else { return [.bytes(bytes)] }
    guard let feed = bytes.firstIndex(of: 0x0A) else { return [] }
    isInsideLine = false
    let rest = Array(bytes[(feed + 1)...])
    return rest.isEmpty ? [] : [.bytes(rest)]
  }

  // MARK: - Rotation and truncation

  mutating func open() {
    let opened: Descriptor
    do {
      opened = try Descriptor.open(path)
    } catch {
      openError = error.description
      // All lines of a file that appears later are new.
      start = .beginning
      return
    }
    openError = nil
    let size = opened.status?.size ?? 0
    switch start {
    case .beginning: offset = 0
    case .end: offset = size
    case .recent(let bytes): offset = max(0, size - bytes)
    case .offset(let place): offset = place
    }
    // Except at a saved offset, the byte before shows whether a line begins here.
    isInsideLine = offset > 0 && start != .offset(offset)
    if isInsideLine { offset -= 1 }
    if offset > 0 { opened.seek(to: offset) }
    start = .beginning
    file = consume opened
  }

  /// Whether the bytes before the offset are still those that were read; leaves the file position at `end`.
  private mutating func isSameText(readTo end: Int) -> Bool {
    guard !tail.isEmpty, tail.count <= offset else { return true }
    file?.seek(to: offset - tail.count)
    let found = file?.read(upTo: tail.count)
    file?.seek(to: end)
    // A writer without O_APPEND keeps its offset after a truncation, which leaves zeros before it.
    return ReadPosition.begins(found, with: tail) || found?.allSatisfy { $0 == 0 } ?? true
  }

  private mutating func rewind() -> [FollowerEvent] {
    file?.seek(to: 0)
    offset = 0
    tail = []
    isInsideLine = false
    return [.fileEnded, .note("\(path) was truncated; reading it from the beginning.")]
  }

  private mutating func waitForFile() -> [FollowerEvent] {
    guard !hasWarned else { return [.paused] }
    hasWarned = true
    return [.note("\(path) cannot be read (\(openError ?? "unknown reason")); waiting for it."), .paused]
  }

  /// At the end of the file, checks whether it was truncated or replaced.
  private mutating func checkRotation() -> [FollowerEvent] {
    guard let own = file?.status else { return [.paused] }
    if own.size < offset { return rewind() }
    // While the new file is empty, the program may still write to the old one.
    guard let named = FileState(path: path), !named.isSameFile(as: own), named.size > 0 else { return [.paused] }
    // The old file may have got more lines since it was last read.
    if let rest = file?.read(upTo: blockSize), !rest.isEmpty { return deliver(rest) }
    file = nil
    offset = 0
    tail = []
    isInsideLine = false
    open()
    return [.fileEnded, .note("\(path) was replaced; reading the new file.")]
  }
}
