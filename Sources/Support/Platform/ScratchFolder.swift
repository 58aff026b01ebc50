import FoundationEssentials
import Glibc
import SystemPackage

/// A temporary folder that only this user can read; it is deleted with this value.
public struct ScratchFolder: ~Copyable {
  public let path: String

  /// Creates the folder in `$TMPDIR` or `/tmp`.
  public init() throws(System.CallError) {
    let path = "\(System.temporaryFolder)/failscope-\(UInt64.random(in: 0 ... .max))"
    try System.checked(mkdir(path, 0o700))
    self.path = path
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// Adds bytes to a file, which is created if it does not exist.
  public mutating func append(_ bytes: [UInt8], to name: String) throws(System.CallError) {
    let file = try open(name, .append)
    try System.call { try file.closeAfter { try file.writeAll(bytes) } }
  }

  public mutating func write(to name: String, next: () throws -> ArraySlice<UInt8>?) throws {
    let file = try open(name, .exclusiveCreate)
    defer { try? file.close() }
    while let block = try next() { try System.call { try file.writeAll(block) } }
  }

  /// Creates a file and the folders in its name, which must not contain `..`.
  private func open(_ name: String, _ option: FileDescriptor.OpenOptions) throws(System.CallError) -> FileDescriptor {
    var folder = path
    for part in name.split(separator: "/").dropLast() {
      folder += "/\(part)"
      try System.makeFolder(folder)
    }
    let file = "\(path)/\(name)"
    return try System.call {
      try FileDescriptor.open(file, .writeOnly, options: [.create, .closeOnExec, option], permissions: .ownerReadWrite)
    }
  }

  /// Runs `body` with this folder as the working directory.
  public borrowing func inside<Result>(_ body: () throws -> Result) throws -> Result {
    let here = try Descriptor.open(".")
    try System.checked(chdir(path))
    defer { fchdir(here.number) }
    return try body()
  }
}
