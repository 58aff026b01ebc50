import SystemPackage
import WebClient

/// An unlinked temporary file, which no other process can open and which disappears even after a crash.
enum UnlinkedFile {
  static func make(in folder: String) throws(StoreError) -> FileDescriptor {
    do {
      return try TemporaryFile.nameless(in: folder)
    } catch {
      throw .failed("cannot write to \(folder): \(error); set TMPDIR to another folder")
    }
  }

  /// The path under which this process can open the file again.
  static func path(of file: FileDescriptor) -> String { "/dev/fd/\(file.rawValue)" }
}
