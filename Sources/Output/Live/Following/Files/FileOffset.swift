public struct FileOffset: Hashable, Sendable {
  public var path: String
  /// The number of bytes before the next one; of a compressed file, decompressed bytes.
  public var offset: Int
}
