import Platform
import SystemPackage

/// A temporary file without a name, for bytes that would take too much memory.
final class SpillFile {
  private let file: FileDescriptor
  private(set) var size: Int = 0

  init() throws { file = try TemporaryFile.nameless(in: System.temporaryFolder) }

  deinit { try? file.close() }

  /// Returns where the bytes are in the file.
  @discardableResult
  func write(_ bytes: some RandomAccessCollection<UInt8>) throws -> Range<Int> {
    size += try file.writeAll(bytes)
    return size - bytes.count..<size
  }

  func read(_ range: Range<Int>) throws -> [UInt8] {
    try [UInt8](unsafeUninitializedCapacity: range.count) { room, count in
      count = try file.read(
        fromAbsoluteOffset: Int64(range.lowerBound),
        into: UnsafeMutableRawBufferPointer(rebasing: UnsafeMutableRawBufferPointer(room)[..<range.count])
      )
      guard count == range.count else { throw Errno.ioError }
    }
  }
}
