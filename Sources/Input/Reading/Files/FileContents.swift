import Platform

public enum FileContents {
  public static func decompressed(_ path: String, limit: Int = .max) throws(FileError) -> [UInt8] {
    let stream = try ByteStream(path)
    let bytes = stream.bytes(upTo: limit)
    if let fault = stream.fault, bytes.count < limit { throw fault }
    return bytes
  }

  /// Stops at damaged data without an error.
  public static func decompressed(_ bytes: [UInt8], limit: Int = .max) -> [UInt8] {
    ByteStream(MemorySource(bytes)).bytes(upTo: limit)
  }

  /// How many bytes of each line are read; an export may be a single line.
  package static func longestLine(in path: String) -> Int {
    let head = (try? ByteStream(path))?.bytes(upTo: LineBuffer.blockSize) ?? []
    let sample = head.prefix(16 << 10).contains(0x0A) ? head.prefix(16 << 10) : head[...]
    return head.count < LineBuffer.blockSize || Wrapping(sample) == nil ? LineBuffer.longestLine : .max
  }

  /// Sorted, without hidden files.
  public static func names(inFolder path: String) throws(FileError) -> [String] {
    try FileError.catching { try System.names(inFolder: path) }.filter { !$0.hasPrefix(".") }.sorted()
  }
}
