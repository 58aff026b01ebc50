import Platform
import Synchronization
import SystemPackage

protocol ByteSource: AnyObject {
  /// Returns 0 at the end.
  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int
  /// The budget of the outermost file that the bytes come from.
  var expansion: Expansion { get }
}

/// `-` is standard input, which is never closed; mapping a file is slower, and ends the program if it is truncated.
final class OpenFile: ByteSource {
  private let file: FileDescriptor
  let expansion = Expansion(read: 0)

  /// What `peek` has taken from a pipe, and whether that was all.
  private var (ahead, isAtEnd) = (ArraySlice<UInt8>(), false)
  private var staysOpen = false

  /// A pipe belongs to the whole process, and so does what was read ahead of it.
  private static let peeked = Mutex<[String: (file: FileDescriptor, ahead: ArraySlice<UInt8>, isAtEnd: Bool)]>([:])

  /// The first bytes of a pipe, decompressed; whoever opens it next gets them again.
  static func peek(_ path: String) -> [UInt8] {
    guard let pipe = try? OpenFile(path) else { return [] }
    let recorder = Recorder(pipe)
    let head = ByteStream(recorder).bytes(upTo: PlannedFile.headSize)
    let state = (pipe.file, (recorder.bytes + pipe.ahead)[...], pipe.isAtEnd || recorder.isAtEnd)
    pipe.staysOpen = true
    peeked.withLock { $0[path] = state }
    return head
  }

  init(_ path: String) throws(FileError) {
    if let state = Self.peeked.withLock({ $0.removeValue(forKey: path) }) {
      (file, ahead, isAtEnd) = state
      return
    }
    file = try FileError.catching { path == "-" ? .standardInput : try .open(path, .readOnly, options: .closeOnExec) }
    if path == "-" { System.enlargePipe(file.rawValue) }
  }

  deinit { if file != .standardInput, !staysOpen { try? file.close() } }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    var count = min(ahead.count, buffer.count)
    if count > 0 {
      buffer.copyBytes(from: ahead.prefix(count))
      ahead = ahead.dropFirst(count)
    } else if !isAtEnd {
      count = try FileError.catching { try file.read(into: buffer) }
    }
    expansion.read += count
    return count
  }

  /// Returns the new offset; nil for a pipe.
  func seek(to offset: Int64, from origin: Int32) -> Int64? {
    try? file.seek(offset: offset, from: .init(rawValue: origin))
  }
}

/// Keeps the first bytes of a source as they are read.
private final class Recorder: ByteSource {
  private let source: any ByteSource
  private(set) var (bytes, isAtEnd) = ([UInt8](), false)
  /// More than a block of any compression.
  private static let most = 8 << 20

  var expansion: Expansion { source.expansion }

  init(_ source: any ByteSource) { self.source = source }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    guard bytes.count < Self.most, !isAtEnd else { return 0 }
    let count = try source.read(into: buffer)
    bytes += buffer[..<count]
    isAtEnd = count == 0
    return count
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
  static func catching<Value>(_ body: () throws -> Value) throws(FileError) -> Value {
    do {
      return try System.call(body)
    } catch {
      throw FileError(error)
    }
  }

  init(_ error: System.CallError) {
    self.init(reason: error.description, isMissing: error.code == .noSuchFileOrDirectory)
    help =
      switch error.code {
      case .noSuchFileOrDirectory: "check the path"
      case .permissionDenied, .notPermitted:
        "run failscope as a user who may read it, or pipe it in: sudo cat FILE | failscope analyze -"
      case .tooManyOpenFiles, .tooManyOpenFilesInSystem: "raise the limit on open files (ulimit -n)"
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
    do {
      let status = try System.call { try FilePath(path).stat() }
      kind = status.type == .regular ? .regular : status.type == .directory ? .folder : .stream
      size = Int(status.size)
      identity = [UInt64(status.deviceID.rawValue), UInt64(status.inode.rawValue)]
    } catch {
      if error.code == .noSuchFileOrDirectory, let whole = SplitFile(path: path)?.status {
        self = whole
        return
      }
      guard error.code == .notDirectory || Self.isInSplitFile(path) else { throw FileError(error) }
      (kind, size) = (.insideArchive, 0)
    }
  }

  private static func isInSplitFile(_ path: String) -> Bool {
    guard let name = path.split(separator: "/").dropLast().first(where: { SplitFile.braces(in: $0) != nil }) else {
      return false
    }
    return SplitFile(path: String(path[..<name.endIndex]))?.status != nil
  }

  static func isLink(_ path: String) -> Bool {
    (try? FilePath(path).stat(followTargetSymlink: false).type) == .symbolicLink
  }
}
