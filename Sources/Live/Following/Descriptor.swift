import Glibc

/// An open file that closes itself.
struct Descriptor: ~Copyable {
  let number: Int32

  init(owning number: Int32) {
    self.number = number
  }

  deinit {
    if number > 2 { _ = close(number) }
  }

  /// Opens a file for reading; nil if that fails, with the reason in `errno`.
  init?(path: String) {
    let number = Glibc.open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
    guard number >= 0 else { return nil }
    self.number = number
  }

  /// Why the last call failed, such as `permission denied`, to be used within a sentence.
  static var lastFailure: String {
    let text = String(cString: strerror(errno))
    return text.prefix(1).lowercased() + text.dropFirst()
  }

  var status: FileState? {
    var status = stat()
    return fstat(number, &status) == 0 ? FileState(status) : nil
  }

  func seek(to offset: Int) {
    _ = lseek(number, off_t(offset), SEEK_SET)
  }

  /// Reads at most `limit` bytes.
  ///
  /// - Returns: an empty array at the end of the file; nil if reading failed or nothing has arrived yet.
  func read(upTo limit: Int) -> [UInt8]? { Self.read(number, upTo: limit) }

  static func read(_ number: Int32, upTo limit: Int) -> [UInt8]? {
    var count = 0
    let bytes = [UInt8](unsafeUninitializedCapacity: limit) { buffer, initialized in
      repeat {
        count = Glibc.read(number, buffer.baseAddress, limit)
      } while count < 0 && errno == EINTR
      initialized = max(0, count)
    }
    return count < 0 ? nil : bytes
  }

  /// A pipe that child processes do not inherit.
  static func pipe() -> (reading: Int32, writing: Int32)? {
    var ends: [Int32] = [-1, -1]
    guard Glibc.pipe(&ends) == 0 else { return nil }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    return (ends[0], ends[1])
  }
}

struct FileState: Hashable {
  var device: UInt64
  var inode: UInt64
  var size: Int
  /// False once the file is unlinked.
  var hasName: Bool
  /// When it was last written, in seconds since 1970.
  var writtenAt: Double

  fileprivate init(_ status: stat) {
    device = UInt64(truncatingIfNeeded: status.st_dev)
    inode = UInt64(truncatingIfNeeded: status.st_ino)
    size = Int(status.st_size)
    hasName = status.st_nlink > 0
    writtenAt = Double(status.st_mtim.tv_sec)
  }

  /// The file at a path; nil if there is none.
  init?(path: String) {
    var status = stat()
    guard stat(path, &status) == 0 else { return nil }
    self.init(status)
  }

  func isSameFile(as other: FileState) -> Bool {
    device == other.device && inode == other.inode
  }
}
