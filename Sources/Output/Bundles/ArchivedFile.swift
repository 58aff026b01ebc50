/// A file of a bundle, which is read part by part, so that it need not be in memory.
public struct ArchivedFile: Sendable {
  public var name: String
  let size: Int
  public let read: @Sendable (Range<Int>) throws -> [UInt8]

  private static let partSize = 256 << 10

  public init(name: String, size: Int, read: @escaping @Sendable (Range<Int>) throws -> [UInt8]) {
    self.name = name
    self.size = size
    self.read = read
  }

  init(name: String, bytes: ArraySlice<UInt8>) {
    self.init(name: name, size: bytes.count) { Array(bytes.dropFirst($0.lowerBound).prefix($0.count)) }
  }

  /// The ranges to read, one after the other.
  public var parts: [Range<Int>] {
    stride(from: 0, to: size, by: Self.partSize).map { $0..<min($0 + Self.partSize, size) }
  }
}
