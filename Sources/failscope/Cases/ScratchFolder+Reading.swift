import Reporting
import Glibc

extension ScratchFolder {
  /// A file of this folder, which can be read as long as the folder exists.
  borrowing func file(_ name: String) throws -> ArchivedFile {
    let path = "\(path)/\(name)"
    var status = stat()
    _ = try System.checked(stat(path, &status))
    return ArchivedFile(name: name, size: Int(status.st_size)) { part in
      let descriptor = try System.checked(open(path, O_RDONLY | O_CLOEXEC))
      defer { close(descriptor) }
      return try [UInt8](unsafeUninitializedCapacity: part.count) { bytes, count in
        while count < part.count, let start = bytes.baseAddress {
          let more = pread(descriptor, start + count, part.count - count, off_t(part.lowerBound + count))
          guard more > 0 else { throw System.CallError(number: more < 0 ? errno : EIO) }
          count += more
        }
      }
    }
  }
}
