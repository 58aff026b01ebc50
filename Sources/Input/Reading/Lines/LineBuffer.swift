/// Splits bytes into lines, and carries an unfinished line over to the next block.
///
/// Bytes beyond `longestLine` are dropped while they are read, so that memory stays bounded.
struct LineBuffer: Sendable {
  /// Reads start small and grow, because most logs of an incident are small; 32 to 512 KiB are equally fast.
  static let blockSize = 256 * 1024
  private static let firstBlockSize = 16 * 1024
  /// The sample from which the format is detected before the first line is returned.
  static let sampleLines = 300
  static let sampleBytes = 64 * 1024
  static let longestLine: Int = LineRecord.longestLine

  private var bytes: [UInt8] = []
  private var filled = 0
  private var lines: [LineRange] = []
  /// Where the search for line feeds continues.
  private var scan = LineScan()
  private var isDropping = false
  private var blockSize = firstBlockSize
  /// An old block for reuse, which saves an allocation.
  var spare: [UInt8] = []

  /// The start of a file, as long as no line was taken.
  var unfinishedHead: ArraySlice<UInt8> { bytes[..<filled] }

  mutating func fill(_ read: (UnsafeMutableRawBufferPointer) -> Int) -> Int {
    makeRoom(for: blockSize)
    let (from, size) = (filled, blockSize)
    let count = bytes.withUnsafeMutableBytes { all in
      read(UnsafeMutableRawBufferPointer(rebasing: all[from..<from + size]))
    }
    let earlier = lines.count
    absorb(min(max(count, 0), size))
    // The record of a very short line takes far more memory than its text.
    if count == size {
      blockSize = (lines.count - earlier) * 16 > size ? Self.firstBlockSize : min(size * 4, Self.blockSize)
    }
    return count
  }

  mutating func append(_ new: [UInt8]) {
    makeRoom(for: new.count)
    bytes.replaceSubrange(filled..<filled + new.count, with: new)
    absorb(new.count)
  }

  mutating func finish() {
    if filled > scan.lineStart {
      lines.append(LineRange(start: UInt32(clamping: scan.lineStart), end: UInt32(clamping: filled)))
    }
    isDropping = false
    (scan.scanned, scan.lineStart) = (filled, filled)
  }

  /// Unless `isDue`, it waits for a full sample.
  mutating func take(isDue: Bool) -> LineBlock? {
    let isEnough = lines.count >= Self.sampleLines || filled >= Self.sampleBytes
    guard !lines.isEmpty, isEnough || isDue else { return nil }
    let block = LineBlock(bytes: bytes, filled: filled, lines: lines, hasControls: scan.hasControls)
    bytes = Array(bytes[scan.lineStart..<filled])
    filled = bytes.count
    lines = []
    // The unfinished line is scanned again for control characters.
    scan = LineScan()
    findLines()
    return block
  }

  /// Reuses the spare block if there is one.
  private mutating func makeRoom(for count: Int) {
    if lines.isEmpty, spare.count > bytes.count + 64 {
      // The kernel copies faster to the start of a cache line.
      let gap = filled == 0 ? 0 : spare.withUnsafeBytes { -(Int(bitPattern: $0.baseAddress) + filled) & 63 }
      spare.replaceSubrange(gap..<gap + filled, with: bytes[..<filled])
      (filled, scan.scanned, scan.lineStart) = (filled + gap, scan.scanned + gap, scan.lineStart + gap)
      swap(&bytes, &spare)
      spare = []
    }
    let missing = filled + count - bytes.count
    if missing > 0 { bytes += [UInt8](repeating: 0, count: missing) }
  }

  private mutating func absorb(_ count: Int) {
    let from = filled
    filled += count
    if isDropping { dropRest(of: from) }
    findLines()
    guard filled - scan.lineStart > Self.longestLine else { return }
    if let hole = bytes.span.lastHole(in: scan.lineStart..<filled) {
      bytes.removeSubrange(scan.lineStart..<hole.lowerBound)
      filled -= hole.lowerBound - scan.lineStart
      scan.scanned = filled
      guard filled - scan.lineStart > Self.longestLine else { return }
    }
    filled = scan.lineStart + Self.longestLine
    scan.scanned = min(scan.scanned, filled)
    isDropping = true
  }

  private mutating func findLines() {
    let bytes = bytes
    if filled < Int(UInt32.max) { scan.findLines(in: bytes.span, upTo: filled, appendingTo: &lines) }
  }

  private mutating func dropRest(of from: Int) {
    let feed = bytes.span.firstIndex(of: 0x0A, from: from, to: filled)
    isDropping = feed == filled
    bytes.removeSubrange(from..<feed)
    filled -= feed - from
  }
}
