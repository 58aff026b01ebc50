import CZstd

/// A streaming zstd compressor.
public struct Zstandard: ~Copyable {
  /// The compressed output so far.
  public private(set) var bytes: [UInt8] = []
  public private(set) var isFailed = false

  private let context: OpaquePointer?
  private var buffer = [UInt8](repeating: 0, count: 128 * 1024)

  /// Level 9 shrinks a log to a few percent, in seconds and with 16 MB of memory; 19 takes a hundred times as long as 3.
  public init(level: Int32) {
    context = ZSTD_createCCtx()
    ZSTD_CCtx_setParameter(context, ZSTD_c_compressionLevel, level)
  }

  deinit { ZSTD_freeCCtx(context) }

  public static func compressed(_ bytes: [UInt8], level: Int32) -> [UInt8] {
    var whole = Zstandard(level: level)
    whole.add(bytes, isLast: true)
    return whole.bytes
  }

  public mutating func add(_ part: [UInt8], isLast: Bool = false) {
    let operation = isLast ? ZSTD_e_end : ZSTD_e_continue
    part.withUnsafeBytes { part in
      var input = ZSTD_inBuffer(src: part.baseAddress, size: part.count, pos: 0)
      var rest = 1
      while !isFailed, input.pos < input.size || operation == ZSTD_e_end && rest > 0 {
        let written = buffer.withUnsafeMutableBytes { buffer in
          var output = ZSTD_outBuffer(dst: buffer.baseAddress, size: buffer.count, pos: 0)
          rest = ZSTD_compressStream2(context, &output, &input, operation)
          return output.pos
        }
        isFailed = context == nil || ZSTD_isError(rest) != 0
        bytes += buffer[..<written]
      }
    }
  }
}
