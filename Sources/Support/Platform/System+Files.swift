import FoundationEssentials
import Glibc
public import SystemPackage

extension System {
  // MARK: - Asking

  public static func exists(_ path: String) -> Bool { type(of: path) != nil }

  public static func isDirectory(_ path: String) -> Bool { type(of: path) == .directory }

  /// Whether a path can be read only once, such as `<(kubectl logs pg1)`.
  public static func isPipe(_ path: String) -> Bool { [.fifo, .socket, .characterSpecial].contains(type(of: path)) }

  private static func type(of path: String) -> FileType? { try? FilePath(path).stat().type }

  /// Why a path cannot be read, such as `permission denied`; nil if it can.
  public static func obstacle(toReading path: String) -> String? {
    access(path, R_OK) == 0 ? nil : CallError(Errno(rawValue: errno)).description
  }

  /// Seconds since a file was written: 0 for `-`, nil if unknown.
  public static func age(ofFile path: String) -> Double? {
    path == "-" ? 0 : FileState(path: path).map { max(0, secondsSince1970 - $0.writtenAt) }
  }

  /// The path without symbolic links; nil if it does not exist.
  public static func realPath(of path: String) -> String? {
    guard let real = realpath(path, nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }

  public static func names(inFolder path: String) throws(CallError) -> [String] {
    // Opening it first gives the system's own reason for a failure.
    try withFile(path, .readOnly, options: .directory) { _ in try FileManager.default.contentsOfDirectory(atPath: path)
    }
  }

  /// The existing files that match a pattern, in the order of their names.
  public static func paths(matching pattern: String) -> [String] {
    var found = glob_t()
    defer { globfree(&found) }
    guard glob(pattern, 0, nil, &found) == 0 else { return [] }
    return (0..<Int(found.gl_pathc)).compactMap { found.gl_pathv[$0].map { String(cString: $0) } }
  }

  /// The first 64 KiB of a file; nil if it cannot be read.
  public static func beginning(ofFile path: String) -> [UInt8]? {
    try? withFile(path, .readOnly) { Descriptor.read($0.rawValue, upTo: 1 << 16) }
  }

  /// Opens a file for the time of `body`.
  public static func withFile<Value>(
    _ path: String,
    _ mode: FileDescriptor.AccessMode,
    options: FileDescriptor.OpenOptions = [],
    permissions: FilePermissions = FilePermissions(rawValue: 0o666),
    _ body: (FileDescriptor) throws -> Value
  ) throws(CallError) -> Value {
    try call {
      let file = try FileDescriptor.open(path, mode, options: options.union(.closeOnExec), permissions: permissions)
      return try file.closeAfter { try body(file) }
    }
  }

  // MARK: - Changing

  /// Replaces a file atomically.
  ///
  /// The bytes go to a new file next to it, which then replaces it and keeps its permissions; symbolic links are
  /// followed. Devices and named pipes are written to directly.
  public static func replaceFile(_ path: String, with bytes: [UInt8]) throws(CallError) {
    let status = try? FilePath(path).stat()
    if let status, status.type != .regular {
      return try withFile(path, .writeOnly) { try write(bytes, to: $0.rawValue) }
    }
    let target = realPath(of: path) ?? path
    let temporary = "\(target).\(getpid()).tmp"
    // A run that was killed may have left one; in containers, all runs have the same process id.
    delete(temporary)
    defer { delete(temporary) }
    try withFile(temporary, .writeOnly, options: [.create, .exclusiveCreate]) { file in
      if let status { fchmod(file.rawValue, status.permissions.rawValue) }
      try file.writeAll(bytes)
      try sync(file)
    }
    try checked(rename(temporary, target))
  }

  /// Replaces a file atomically and durably, so that a power failure leaves either the old or the new one.
  public static func keepFile(_ path: String, with bytes: [UInt8]) throws(CallError) {
    try replaceFile(path, with: bytes)
    // A rename is durable only once the directory is synced.
    let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
    try withFile(folder, .readOnly) { try sync($0) }
  }

  public static func sync(_ file: FileDescriptor) throws(CallError) { try checked(fsync(file.rawValue)) }

  /// The folder for all of the user's caches; nil without a home.
  public static var cacheFolder: String? { environment("XDG_CACHE_HOME") ?? environment("HOME").map { $0 + "/.cache" } }

  /// Creates a folder that only this user can read, unless there is one.
  public static func makeFolder(_ path: String) throws(CallError) {
    do {
      try checked(mkdir(path, 0o700))
    } catch {
      guard isDirectory(path) else { throw error }
    }
  }

  /// Renames a file and ignores errors.
  public static func move(_ path: String, to target: String) { _ = rename(path, target) }

  /// Deletes a file, never a folder, and ignores errors.
  public static func delete(_ path: String) { unlink(path) }

  /// Takes an exclusive `flock` until this process ends; false if another process holds it.
  public static func lock(_ path: String) throws(CallError) -> Bool {
    let file = try call {
      try FileDescriptor.open(path, .readWrite, options: [.create, .closeOnExec], permissions: .ownerReadWrite)
    }
    return flock(file.rawValue, LOCK_EX | LOCK_NB) == 0
  }
}
