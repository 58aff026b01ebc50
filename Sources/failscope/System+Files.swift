import Glibc
import Model

extension System {
  /// Writes a result atomically; throws `Failure`.
  static func saveResult(_ bytes: [UInt8], to path: String) throws {
    do {
      try replaceFile(path, with: bytes)
    } catch {
      throw Failure("cannot write \(path): \(error). Choose another file.")
    }
  }

  /// Replaces a file atomically.
  ///
  /// The bytes go to a new file next to it, which then replaces it and keeps its permissions; symbolic links are
  /// followed. Devices and named pipes are written to directly.
  static func replaceFile(_ path: String, with bytes: [UInt8]) throws(CallError) {
    var status = stat()
    let exists = stat(path, &status) == 0
    if exists, status.st_mode & S_IFMT != S_IFREG {
      return try withFile(path, O_WRONLY) { descriptor throws(CallError) in try write(bytes, to: descriptor) }
    }
    let target = exists ? realPath(of: path) ?? path : path
    let temporary = "\(target).\(getpid()).tmp"
    // A run that was killed may have left one; in containers, all runs have the same process id.
    unlink(temporary)
    do throws(CallError) {
      try withFile(temporary, O_WRONLY | O_CREAT | O_EXCL) { descriptor throws(CallError) in
        if exists { fchmod(descriptor, status.st_mode & 0o7777) }
        try write(bytes, to: descriptor)
        try checked(fsync(descriptor))
      }
      try checked(rename(temporary, target))
    } catch {
      unlink(temporary)
      throw error
    }
  }

  /// Replaces a file atomically and durably, so that a power failure leaves either the old or the new one.
  static func keepFile(_ path: String, with bytes: [UInt8]) throws(CallError) {
    try replaceFile(path, with: bytes)
    // A rename is durable only once the directory is synced.
    let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
    try withFile(folder, O_RDONLY) { descriptor throws(CallError) in try checked(fsync(descriptor)) }
  }

  /// Creates a folder that only this user can read, unless there is one.
  static func makeFolder(_ path: String) throws(CallError) {
    guard mkdir(path, 0o700) == 0 || errno == EEXIST && isDirectory(path) else { throw CallError(number: errno) }
  }

  /// Renames a file and ignores errors.
  static func move(_ path: String, to target: String) { _ = rename(path, target) }

  static func delete(_ path: String) { unlink(path) }

  /// Takes an exclusive `flock`; false if another process holds it.
  ///
  /// The lock lasts until this process ends.
  static func lock(_ path: String) throws(CallError) -> Bool {
    let descriptor = try checked(open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600))
    return flock(descriptor, LOCK_EX | LOCK_NB) == 0
  }

  /// Seconds since a file was written: 0 for `-`, nil if unknown.
  static func age(ofFile path: String) -> Double? {
    if path == "-" { return 0 }
    var status = stat()
    guard stat(path, &status) == 0 else { return nil }
    let written = status.st_mtim
    let milliseconds = Int64(written.tv_sec) * 1000 + Int64(written.tv_nsec) / 1_000_000
    return max(0, now.seconds(since: Instant(milliseconds: milliseconds)))
  }

  /// The path without symbolic links; nil if it does not exist.
  static func realPath(of path: String) -> String? {
    guard let real = realpath(path, nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }
}
