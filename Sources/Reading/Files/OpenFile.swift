// The compiler may take `stat` from libarchive's header, which includes it.
import CLoading
import Glibc

protocol ByteSource: AnyObject {
  /// Returns 0 at the end.
  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int
  /// The budget of the outermost file that the bytes come from.
  var expansion: Expansion { get }
}

/// `-` is standard input, which is never closed; mapping a file is slower, and ends the program if it is truncated.
final class OpenFile: ByteSource {
  private let number: Int32
  let expansion = Expansion(read: 0)

  init(_ path: String) throws(FileError) {
    number = path == "-" ? 0 : open(path, O_RDONLY | O_CLOEXEC)
    guard number >= 0 else { throw FileError(number: errno) }
    // F_SETPIPE_SZ, which Swift does not import: a larger pipe means fewer context switches.
    if number == 0 { _ = fcntl(number, 1031, Int32(1 << 20)) }
  }

  deinit { if number > 0 { _ = close(number) } }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    while true {
      let count = Glibc.read(number, buffer.baseAddress, buffer.count)
      expansion.read += max(0, count)
      if count >= 0 { return count }
      guard errno == EINTR else { throw FileError(number: errno) }
    }
  }

  /// Returns the new offset; nil for a pipe.
  func seek(to offset: Int64, from origin: Int32) -> Int64? {
    let place = lseek(number, off_t(offset), origin)
    return place < 0 ? nil : Int64(place)
  }
}

public struct FileError: Error, Hashable, CustomStringConvertible {
  /// Begins in lower case.
  public var reason: String
  public var help = ""
  public var isMissing = false
  /// Whether the file is of a word processor or the like, and so rarely holds a log.
  var isDocument = false

  public var description: String { reason }
}

extension FileError {
  init(number: Int32) {
    let words = strerror(number).map { String(cString: $0) } ?? "error \(number)"
    self.init(reason: words.prefix(1).lowercased() + words.dropFirst(), isMissing: number == ENOENT)
    help =
      switch number {
      case ENOENT: "check the path"
      case EACCES, EPERM: "run failscope as a user who may read it, or pipe it in: sudo cat FILE | failscope analyze -"
      case EMFILE, ENFILE: "raise the limit on open files (ulimit -n)"
      default: ""
      }
  }
}

struct FileStatus {
  enum Kind {
    case regular
    case folder
    /// A pipe, terminal or socket, which can be read only once.
    case stream
    /// As in `logs.zip/pg1.log`.
    case insideArchive
  }

  var kind: Kind
  /// In bytes; 0 inside an archive.
  var size: Int
  /// Device and inode; nil inside an archive.
  var identity: [UInt64]?

  init(_ path: String) throws(FileError) {
    var status = stat()
    guard stat(path, &status) == 0 else {
      guard errno == ENOTDIR else { throw FileError(number: errno) }
      (kind, size) = (.insideArchive, 0)
      return
    }
    kind = [S_IFREG: .regular, S_IFDIR: .folder][status.st_mode & S_IFMT] ?? .stream
    size = Int(status.st_size)
    identity = [UInt64(truncatingIfNeeded: status.st_dev), UInt64(truncatingIfNeeded: status.st_ino)]
  }

  static func isLink(_ path: String) -> Bool {
    var status = stat()
    return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
  }
}
