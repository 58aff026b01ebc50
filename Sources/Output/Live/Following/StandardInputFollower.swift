import Analyzer
import Platform
import Reading

public struct StandardInputFollower {
  private static let blockSize = 64 * 1024
  private var isFinished = false
  private var overlap = OverlapFilter()
  private let descriptor: Int32
  private var backlog: ArraySlice<UInt8>
  private let copy: ([UInt8]) -> Void

  /// `backlog` was read from the descriptor before; `copy` gets every further byte.
  public init(descriptor: Int32 = 0, backlog: ArraySlice<UInt8> = [], copy: @escaping ([UInt8]) -> Void = { _ in }) {
    (self.descriptor, self.backlog, self.copy) = (descriptor, backlog, copy)
  }

  /// The descriptor to poll; none after the end.
  var descriptors: [Int32] { isFinished ? [] : [descriptor] }

  mutating func replay(_ bytes: [UInt8], maskedBy catalogue: ParserCatalogue) {
    overlap.replay(bytes, maskedBy: catalogue)
  }

  mutating func read(ready: Set<Int32>, uptime: Double) -> [FollowerEvent] {
    guard backlog.isEmpty else {
      defer { backlog = backlog.count > Self.blockSize ? backlog.dropFirst(Self.blockSize) : [] }
      return [.bytes(Array(backlog.prefix(Self.blockSize)))]
    }
    guard ready.contains(descriptor), !isFinished else {
      let rest = overlap.pause(uptime: uptime)
      return rest.isEmpty ? [] : [.bytes(rest)]
    }
    guard let bytes = Descriptor.read(descriptor, upTo: Self.blockSize) else { return [.paused] }
    copy(bytes)
    guard bytes.isEmpty else {
      let newBytes = overlap.newBytes(in: bytes, uptime: uptime)
      return newBytes.isEmpty ? [] : [.bytes(newBytes)]
    }
    isFinished = true
    let rest = overlap.end()
    return (rest.isEmpty ? [] : [.bytes(rest)]) + [.finished]
  }
}

/// Skips the lines that a piped command such as `kubectl logs --follow` prints again after failscope restarts.
///
/// It filters until the command pauses for the first time.
struct OverlapFilter {
  /// How often each line of the earlier run is still expected, by its hash.
  private var expected: [Int: Int] = [:]
  private var fragment: [UInt8] = []
  /// The journal may have the lines without their secrets.
  private var mask: LineMask?
  private var lastArrival: Double?

  /// The overlap ends after this many seconds without a line.
  private static let silence = 1.0

  /// Takes lines from the journal.
  mutating func replay(_ bytes: [UInt8], maskedBy catalogue: ParserCatalogue = .bundled) {
    if mask == nil { mask = LineMask(catalogue) }
    let all = fragment + bytes
    let end = all.lastIndex(of: 0x0A) ?? all.startIndex
    for line in all[..<end].split(separator: 0x0A) { expected[Self.hash(line), default: 0] += 1 }
    fragment = Array(all[end...].drop { $0 == 0x0A })
  }

  mutating func newBytes(in bytes: [UInt8], uptime: Double) -> [UInt8] {
    guard !expected.isEmpty else { return bytes }
    if lastArrival == nil { fragment = [] }
    lastArrival = uptime
    let all = fragment + bytes
    var newBytes: [UInt8] = []
    let start: Int = all.lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    let lines = Array(all[..<start].split(separator: 0x0A, omittingEmptySubsequences: false).dropLast())
    for (line, masked) in zip(lines, mask?.changed(lines) ?? []) {
      var hash = Self.hash(line)
      if let masked, expected[hash] == nil { hash = Self.hash(masked[...]) }
      if let count = expected[hash] {
        expected[hash] = count > 1 ? count - 1 : nil
      } else {
        newBytes += line + [0x0A]
      }
    }
    fragment = Array(all[start...])
    return expected.isEmpty || fragment.count > 1 << 20 ? newBytes + end() : newBytes
  }

  /// Call when nothing has arrived; returns the buffered bytes if the overlap is over.
  mutating func pause(uptime: Double) -> [UInt8] {
    guard let lastArrival, uptime - lastArrival > Self.silence else { return [] }
    return end()
  }

  /// Stops filtering, and returns the buffered bytes.
  mutating func end() -> [UInt8] {
    defer { self = OverlapFilter() }
    // Before the first arrival, the fragment is the journal's.
    return lastArrival == nil ? [] : fragment
  }

  private static func hash(_ line: ArraySlice<UInt8>) -> Int {
    var hasher = Hasher()
    line.withUnsafeBytes { hasher.combine(bytes: $0) }
    return hasher.finalize()
  }
}
