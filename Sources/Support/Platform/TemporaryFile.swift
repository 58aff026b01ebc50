public import SystemPackage

/// A temporary file, which only this user can read.
public struct TemporaryFile {
  private let file: FileDescriptor
  public let path: String

  private init(_ text: String, in folder: String) throws {
    path = "\(folder)/failscope-\(UInt64.random(in: 0 ... .max))"
    let options: FileDescriptor.OpenOptions = [.create, .exclusiveCreate, .closeOnExec]
    file = try FileDescriptor.open(path, .readWrite, options: options, permissions: .ownerReadWrite)
    do {
      try file.writeAll(Array(text.utf8))
      try file.seek(offset: 0, from: .start)
    } catch {
      delete()
      throw error
    }
  }

  /// Prefers shared memory, because alerts must work even if the disk is full.
  public init(holding text: String, orIn folder: String) throws {
    do {
      try self.init(text, in: "/dev/shm")
    } catch {
      try self.init(text, in: folder)
    }
  }

  public func delete() {
    try? file.close()
    System.delete(path)
  }

  private func withoutName() -> FileDescriptor {
    System.delete(path)
    return file
  }

  /// An unlinked file, which the caller closes.
  public static func nameless(in folder: String) throws -> FileDescriptor {
    try TemporaryFile("", in: folder).withoutName()
  }

  /// An unlinked file for a program's standard input; `folder` is used if there is no shared memory.
  ///
  /// Unlike a pipe, it never blocks the writer if the program does not read it.
  public static func nameless(holding text: String, orIn folder: String) throws -> FileDescriptor {
    try TemporaryFile(holding: text, orIn: folder).withoutName()
  }
}
