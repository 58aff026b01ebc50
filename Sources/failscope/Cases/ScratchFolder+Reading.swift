import Glibc

extension ScratchFolder {
  /// The bytes of a file, in an array of exactly their size: one that grows takes up to three times as much.
  borrowing func bytes(of name: String) throws -> [UInt8] {
    let descriptor = try System.checked(open("\(path)/\(name)", O_RDONLY | O_CLOEXEC))
    defer { close(descriptor) }
    var status = stat()
    _ = try System.checked(fstat(descriptor, &status))
    let size = Int(status.st_size)
    return try [UInt8](unsafeUninitializedCapacity: size) { bytes, count in
      while count < size, let start = bytes.baseAddress {
        let more = read(descriptor, start + count, size - count)
        guard more > 0 else { throw System.CallError(number: more < 0 ? errno : EIO) }
        count += more
      }
    }
  }
}
