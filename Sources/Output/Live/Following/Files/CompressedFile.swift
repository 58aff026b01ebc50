import Reading

/// A compressed file of a rotated log, which is read once to its end.
final class CompressedFile {
  let path: String
  /// How many decompressed bytes were read.
  private(set) var offset = 0
  private var blocks: ByteStream?

  /// Skips the first `offset` bytes, which were read before.
  init(path: String, offset: Int = 0) {
    self.path = path
    self.offset = offset
    blocks = try? ByteStream(path)
    var left = offset
    while left > 0, let block = next() {
      if block.count > left { rest = Array(block.dropFirst(left)) }
      left -= min(left, block.count)
    }
  }

  /// The part of the last skipped block that lies after the offset.
  private var rest: [UInt8] = []

  /// The next bytes; nil at the end, also where a compressed file is damaged.
  func read() -> [UInt8]? {
    defer { rest = [] }
    guard let bytes = rest.isEmpty ? next() : rest else { return nil }
    offset += bytes.count
    return bytes
  }

  private func next() -> [UInt8]? { (try? blocks?.next()).map { Array($0) } }

  static func isCompressed(_ path: String) -> Bool {
    [".gz", ".zst", ".zstd", ".xz", ".bz2", ".lz4"].contains { path.hasSuffix($0) }
  }
}
