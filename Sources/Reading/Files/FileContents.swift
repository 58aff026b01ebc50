import Glibc

/// A file's decoded bytes, block by block; `-` is standard input.
public struct FileBlocks {
  private let stream: ByteStream
  private var block = [UInt8](repeating: 0, count: 64 * 1024)

  public init(_ path: String) throws(FileError) { self.init(ByteStream(try FileOpener().open(path))) }

  init(_ stream: ByteStream) { self.stream = stream }

  public mutating func next() throws(FileError) -> ArraySlice<UInt8>? {
    let count = block.withUnsafeMutableBytes { stream.fill($0) }
    if count == 0, let fault = stream.fault { throw fault }
    return count > 0 ? block[..<count] : nil
  }
}

public enum FileContents {
  public static func decompressed(_ path: String, limit: Int = .max) throws(FileError) -> [UInt8] {
    var blocks = try FileBlocks(path)
    var bytes: [UInt8] = []
    while bytes.count < limit, let block = try blocks.next() { bytes += block.prefix(limit - bytes.count) }
    return bytes
  }

  /// Stops at damaged data without an error.
  public static func decompressed(_ bytes: [UInt8], limit: Int = .max) -> [UInt8] {
    var (plain, blocks) = ([UInt8](), FileBlocks(ByteStream(MemorySource(bytes))))
    while plain.count < limit, let block = try? blocks.next() { plain += block }
    return plain
  }

  /// Sorted, without hidden files.
  public static func names(inFolder path: String) throws(FileError) -> [String] {
    guard let folder = opendir(path) else { throw FileError(number: errno) }
    defer { closedir(folder) }
    var names: [String] = []
    while let entry = readdir(folder) {
      let name = withUnsafeBytes(of: entry.pointee.d_name) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
      if !name.hasPrefix(".") { names.append(name) }
    }
    return names.sorted()
  }
}
