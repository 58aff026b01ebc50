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

  /// Sorted, without hidden files.
  public static func names(inFolder path: String) throws(FileError) -> [String] {
    try FileError.catching { try System.names(inFolder: path) }.filter { !$0.hasPrefix(".") }.sorted()
  }
}
