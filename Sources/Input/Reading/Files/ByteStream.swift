import FoundationEssentials

/// A file's bytes, decompressed and converted from UTF-16.
///
/// The format is detected by content, so that `cat app.log.gz | failscope` works.
public final class ByteStream {
  /// No real log is compressed more often.
  private static let mostLayers = 3
  /// The magic numbers of xz, bzip2 and lz4, which libarchive decompresses.
  private static let archiveFormats: [[UInt8]] = [
    [0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00], Array("BZh".utf8), [0x04, 0x22, 0x4D, 0x18],
  ]

  /// Nil after the end, which a terminal signals only once.
  private var source: (any ByteSource)?
  /// Why the stream ended early.
  private(set) var fault: FileError?

  init(_ file: any ByteSource) {
    do throws(FileError) {
      source = try Self.decoded(file)
    } catch {
      fault = error
    }
  }

  /// `-` is standard input.
  public convenience init(_ path: String) throws(FileError) { self.init(try FileOpener().open(path)) }

  /// The next block; nil at the end.
  public func next() throws(FileError) -> ArraySlice<UInt8>? {
    let block = [UInt8](unsafeUninitializedCapacity: 64 * 1024) { $1 = fill(UnsafeMutableRawBufferPointer($0)) }
    if block.isEmpty, let fault { throw fault }
    return block.isEmpty ? nil : block[...]
  }

  /// Stops at a fault without an error.
  func bytes(upTo limit: Int) -> [UInt8] {
    var bytes: [UInt8] = []
    while bytes.count < limit, let block = try? next() { bytes += block.prefix(limit - bytes.count) }
    return bytes
  }

  /// Reads until the buffer is full, so that the result does not depend on how a pipe delivers the bytes.
  func fill(_ buffer: UnsafeMutableRawBufferPointer) -> Int {
    var filled = 0
    do throws(FileError) {
      while filled < buffer.count, let source {
        let count = try source.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer[filled...]))
        filled += count
        if count == 0 { self.source = nil }
      }
    } catch {
      fault = error
      source = nil
    }
    return filled
  }

  private static func decoded(_ file: any ByteSource) throws(FileError) -> any ByteSource {
    var (source, room) = (BufferedSource(file), 1 << 30)
    // A log that was truncated under its writer begins with NULs; over 1 GiB of them, or nothing else, is no text.
    while room > 0, case let head = try source.peek(9), head.count > 8, head.starts(with: repeatElement(0, count: 8)) {
      let isAllNUL = Data(head) == Data(count: head.count)
      source.drop(isAllNUL ? head.count - 8 : head.prefix { $0 == 0 }.count)
      room -= head.count
    }
    for _ in 0...mostLayers {
      let head = try source.peek(6)
      if head.starts(with: [0x1F, 0x8B]) {
        source = BufferedSource(GzipDecompressor(source))
      } else if head.starts(with: [0x28, 0xB5, 0x2F, 0xFD]) || head.starts(with: [0x50, 0x2A, 0x4D, 0x18]) {
        source = BufferedSource(ZstdDecompressor(source))
      } else if archiveFormats.contains(where: head.starts) {
        source = BufferedSource(try ArchiveReader(source, isRaw: true))
      } else {
        if head.starts(with: [0xEF, 0xBB, 0xBF]) { source.drop(3) }
        return UTF16Text(source, head) ?? source
      }
    }
    throw FileError(reason: "it was compressed more than \(mostLayers) times", help: "unpack it")
  }
}

final class BufferedSource: ByteSource {
  private let source: any ByteSource
  /// Small, because what is read ahead counts for the budget of expansion.
  private let block = UnsafeMutableRawBufferPointer.allocate(byteCount: 16 * 1024, alignment: 16)
  private var rest = 0..<0
  var expansion: Expansion { source.expansion }

  init(_ source: any ByteSource) { self.source = source }

  deinit { block.deallocate() }

  /// Fewer than `least` bytes only at the end.
  func peek(_ least: Int = 1) throws(FileError) -> UnsafeRawBufferPointer {
    if rest.count < least {
      block.copyMemory(from: UnsafeRawBufferPointer(rebasing: block[rest]))
      rest = 0..<rest.count
    }
    while rest.count < least {
      let count = try source.read(into: UnsafeMutableRawBufferPointer(rebasing: block[rest.upperBound...]))
      guard count > 0 else { break }
      rest = 0..<rest.count + count
    }
    return UnsafeRawBufferPointer(rebasing: block[rest])
  }

  func drop(_ count: Int) { rest = rest.dropFirst(count) }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    guard !rest.isEmpty else { return try source.read(into: buffer) }
    let bytes = block[rest.prefix(buffer.count)]
    buffer.copyMemory(from: UnsafeRawBufferPointer(rebasing: bytes))
    drop(bytes.count)
    return bytes.count
  }
}
