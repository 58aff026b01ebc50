import Platform
import SystemPackage

/// An unlinked temporary file, which no other process can open and which disappears even after a crash.
enum UnlinkedFile {
  static func make(in folder: String) throws(StoreError) -> FileDescriptor {
    do {
      return try TemporaryFile.nameless(in: folder)
    } catch {
      throw .failed("cannot write to \(folder): \(error); set TMPDIR to another folder")
    }
  }
}

extension FileDescriptor {
  /// What a single read returns; empty at the end of the file.
  func read(upTo limit: Int) throws -> ArraySlice<UInt8> {
    var bytes = [UInt8](repeating: 0, count: limit)
    let count = try bytes.withUnsafeMutableBytes { try read(into: $0) }
    return bytes.prefix(count)
  }
}
