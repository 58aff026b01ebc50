import Glibc
import SystemPackage

/// An open file that closes itself.
public struct Descriptor: ~Copyable, Sendable {
  public let number: Int32
  private var file: FileDescriptor { FileDescriptor(rawValue: number) }

  init(owning number: Int32) { self.number = number }

  deinit { try? FileDescriptor(rawValue: number).close() }

  /// Opens a file for reading, without waiting for the writer of a named pipe.
  public static func open(_ path: String) throws(System.CallError) -> Descriptor {
    Descriptor(
      owning: try System.call { try FileDescriptor.open(path, .readOnly, options: [.closeOnExec, .nonBlocking]) }
        .rawValue
    )
  }

  public var status: FileState? { (try? file.stat()).map(FileState.init) }

  public func seek(to offset: Int) { _ = try? file.seek(offset: Int64(offset), from: .start) }

  /// Reads at most `limit` bytes: none at the end of the file, and nil if reading failed or nothing has arrived yet.
  public func read(upTo limit: Int) -> [UInt8]? { Self.read(number, upTo: limit) }

  public static func read(_ number: Int32, upTo limit: Int) -> [UInt8]? {
    try? [UInt8](unsafeUninitializedCapacity: limit) { buffer, count in
      count = try FileDescriptor(rawValue: number).read(
        into: UnsafeMutableRawBufferPointer(start: buffer.baseAddress, count: limit)
      )
    }
  }
}

public struct FileState: Hashable, Sendable {
  private let device: DeviceID
  private let inode: Inode
  public let size: Int
  /// False once the file is unlinked.
  public let hasName: Bool
  /// When it was last written, in seconds since 1970.
  public let writtenAt: Double

  fileprivate init(_ status: Stat) {
    (device, inode, size, hasName) = (status.deviceID, status.inode, Int(status.size), status.linkCount > 0)
    writtenAt = Double(status.st_mtim.tv_sec) + Double(status.st_mtim.tv_nsec / 1_000_000) / 1000
  }

  /// The file at a path; nil if there is none.
  public init?(path: String) {
    guard let status = try? FilePath(path).stat() else { return nil }
    self.init(status)
  }

  public func isSameFile(as other: FileState) -> Bool { device == other.device && inode == other.inode }
}
