// The compiler may take `stat` from libarchive's header, which includes it.
import CLoading
import Glibc

/// Something that gives bytes, portion by portion: a file, one in an archive, or what undoes a compression.
protocol ByteSource: AnyObject {
  /// Reads up to the buffer's size; 0 at the end.
  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int
}

/// An open file, closed at the end of its life unless it is standard input.
final class OpenFile: ByteSource {
  private let number: Int32

  /// Opens the file at `path` for reading; `-` is standard input.
  init(_ path: String) throws(FileError) {
    number = path == "-" ? 0 : open(path, O_RDONLY | O_CLOEXEC)
    guard number >= 0 else { throw FileError(number: errno) }
    // F_SETPIPE_SZ, which Swift does not import: a larger pipe lets its reader and writer wait for each other less.
    if number == 0 { _ = fcntl(number, 1031, Int32(1 << 20)) }
  }

  deinit {
    if number > 0 { _ = close(number) }
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    while true {
      let count = Glibc.read(number, buffer.baseAddress, buffer.count)
      if count >= 0 { return count }
      guard errno == EINTR else { throw FileError(number: errno) }
    }
  }

  /// Goes to another place in the file, and tells which; nil for what can be read once only.
  func seek(to offset: Int64, from origin: Int32) -> Int64? {
    let place = lseek(number, off_t(offset), origin)
    return place < 0 ? nil : Int64(place)
  }
}

/// Why a file cannot be read.
public struct FileError: Error, Hashable, CustomStringConvertible {
  /// What is wrong, beginning in lower case.
  public var reason: String
  /// What to do about it.
  public var help = ""
  /// Whether nothing is at the path.
  var isMissing = false

  public var description: String { reason }
}

extension FileError {
  /// What the operating system says of an error.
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

/// What a path leads to.
struct FileStatus {
  enum Kind {
    case regular
    case folder
    /// A pipe, a terminal, a socket: it can be read once only.
    case stream
    /// The path goes on behind a file, as in `logs.zip/pg1.log`.
    case insideArchive
  }

  var kind: Kind
  /// In bytes; 0 inside an archive.
  var size: Int
  /// Device and inode, which are the same on every path to a file; nil inside an archive.
  var identity: [UInt64]?

  init(_ path: String) throws(FileError) {
    var status = stat()
    guard stat(path, &status) == 0 else {
      guard errno == ENOTDIR else { throw FileError(number: errno) }
      (kind, size) = (.insideArchive, 0)
      return
    }
    switch status.st_mode & S_IFMT {
    case S_IFREG: kind = .regular
    case S_IFDIR: kind = .folder
    default: kind = .stream
    }
    size = Int(status.st_size)
    identity = [UInt64(truncatingIfNeeded: status.st_dev), UInt64(truncatingIfNeeded: status.st_ino)]
  }

  /// Whether `path` itself is a symbolic link.
  static func isLink(_ path: String) -> Bool {
    var status = stat()
    return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
  }
}
