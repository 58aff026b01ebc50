import CZlib
import CZstd

/// Decompresses a stream, which may consist of several concatenated parts.
class Decompressor: ByteSource {
  private let source: BufferedSource
  private let format: String
  /// Whether the current part is incomplete.
  final var isInside = true
  final var expansion: Expansion { source.expansion }

  fileprivate init(_ source: BufferedSource, format: String) { (self.source, self.format) = (source, format) }

  final func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    while true {
      let input = try source.peek()
      guard let step = decode(input, into: buffer), input.isEmpty || step.read + step.written > 0 else {
        throw FileError(reason: "the \(format) data is damaged", help: "copy the file again")
      }
      source.drop(step.read)
      expansion.written += step.written
      if let excess = expansion.excess { throw excess }
      if step.written > 0 { return step.written }
      guard input.isEmpty else { continue }
      guard isInside else { return 0 }
      let help = "copy the file again, or wait until it is written"
      throw FileError(reason: "the \(format) data ends too early", help: help)
    }
  }

  /// Nil if the data is damaged.
  func decode(_ input: UnsafeRawBufferPointer, into output: UnsafeMutableRawBufferPointer) -> Step? { nil }

  typealias Step = (read: Int, written: Int)
}

final class GzipDecompressor: Decompressor {
  /// zlib keeps a pointer back to its stream, so the stream must not move.
  private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)

  init(_ source: BufferedSource) {
    super.init(source, format: "gzip")
    stream.initialize(to: z_stream())
    // 16 more than the window size asks for the gzip format.
    inflateInit2_(stream, 15 + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
  }

  deinit {
    inflateEnd(stream)
    stream.deallocate()
  }

  override func decode(_ input: UnsafeRawBufferPointer, into output: UnsafeMutableRawBufferPointer) -> Step? {
    if !isInside, input.first != 0x1F {
      // Padding may follow a member, or text, as after `cat app.log.2.gz app.log`.
      let rest = input.prefix(output.count).prefix { $0 != 0x1F }
      let text = rest.filter { $0 != 0 }
      output.copyBytes(from: text)
      return (rest.count, text.count)
    }
    if !isInside { inflateReset(stream) }
    stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress?.assumingMemoryBound(to: UInt8.self))
    stream.pointee.avail_in = UInt32(input.count)
    stream.pointee.next_out = output.baseAddress?.assumingMemoryBound(to: UInt8.self)
    stream.pointee.avail_out = UInt32(output.count)
    let result = inflate(stream, Z_NO_FLUSH)
    let written = output.count - Int(stream.pointee.avail_out)
    isInside = result != Z_STREAM_END
    // Output before the damage is valid, and the next call reports the error again.
    guard [Z_OK, Z_STREAM_END, Z_BUF_ERROR].contains(result) || written > 0 else { return nil }
    return (input.count - Int(stream.pointee.avail_in), written)
  }
}

final class ZstdDecompressor: Decompressor {
  private let stream = ZSTD_createDStream()

  init(_ source: BufferedSource) { super.init(source, format: "zstd") }

  deinit { ZSTD_freeDStream(stream) }

  override func decode(_ input: UnsafeRawBufferPointer, into output: UnsafeMutableRawBufferPointer) -> Step? {
    var source = ZSTD_inBuffer(src: input.baseAddress, size: input.count, pos: 0)
    var target = ZSTD_outBuffer(dst: output.baseAddress, size: output.count, pos: 0)
    // libzstd itself refuses windows above 128 MiB.
    let result = ZSTD_decompressStream(stream, &target, &source)
    guard ZSTD_isError(result) == 0 else { return nil }
    if source.pos + target.pos > 0 { isInside = result != 0 }
    return (source.pos, target.pos)
  }
}

/// The limits against decompression bombs: one budget for a file and all that is packed in it.
final class Expansion {
  private static let largest = 64 << 30
  /// The highest ratio beyond a size; a crash loop with tracebacks passes 1000 under xz.
  private static let ratios = [(size: 64 << 20, ratio: 5000), (size: 1 << 30, ratio: 1000)]
  var (read, written) = (0, 0)

  init(read: Int) { self.read = read }

  var excess: FileError? {
    let ratio = Self.ratios.first { written > $0.size && written / $0.ratio > read }?.ratio
    guard ratio != nil || written > Self.largest else { return nil }
    let limit = ratio.map { "\($0) times its size" } ?? "\(Self.largest >> 30) GB"
    return FileError(reason: "it unpacks to more than \(limit)", help: "unpack the logs that matter, and give these")
  }
}
