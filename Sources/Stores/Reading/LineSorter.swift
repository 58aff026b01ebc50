import Model
import SystemPackage

/// Sorts lines by time into a file (external merge sort).
///
/// The sort is stable. Lines that exceed the memory limit are spilled to temporary files.
struct LineSorter: ~Copyable {
  private struct Entry {
    var time: Int64
    var start: Int
    var length: Int
  }

  private static let defaultMemory = 64 << 20

  private let folder: String
  private let memory: Int
  private var bytes: [UInt8] = []
  private var entries: [Entry] = []
  private var runs: [FileDescriptor] = []
  private(set) var lineCount = 0
  private(set) var byteCount = 0

  init(folder: String, memory: Int = LineSorter.defaultMemory) {
    self.folder = folder
    self.memory = memory
  }

  deinit { for run in runs { try? run.close() } }

  /// Adds the lines of a text, each with the stream's prefix and the time.
  mutating func add(_ line: StoredLine) throws(StoreError) {
    let start = bytes.count
    let head = Array("\(line.stream.prefix) \(Instant.text(nanoseconds: line.time)) ".utf8)
    var parts = Array(line.text.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    if parts.count > 1, parts.last?.isEmpty == true { parts.removeLast() }
    for part in parts {
      bytes += head
      bytes += part.last == UInt8(ascii: "\r") ? part.dropLast() : part
      bytes.append(UInt8(ascii: "\n"))
    }
    entries.append(Entry(time: line.time, start: start, length: bytes.count - start))
    lineCount += parts.count
    byteCount += bytes.count - start
    if bytes.count >= memory { try spill() }
  }

  /// Writes all lines to a temporary file, which the caller closes.
  mutating func finish() throws(StoreError) -> FileDescriptor {
    let file = try UnlinkedFile.make(in: folder)
    do throws(StoreError) {
      if runs.isEmpty {
        try writeSorted(to: file, withTimes: false)
      } else {
        try spill()
        try merge(into: file)
      }
      return file
    } catch {
      try? file.close()
      throw error
    }
  }

  private mutating func spill() throws(StoreError) {
    let run = try UnlinkedFile.make(in: folder)
    runs.append(run)
    try writeSorted(to: run, withTimes: true)
    do { try run.seek(offset: 0, from: .start) } catch { throw Self.writeError(error) }
  }

  private mutating func writeSorted(to file: FileDescriptor, withTimes: Bool) throws(StoreError) {
    entries.sort { ($0.time, $0.start) < ($1.time, $1.start) }
    var output = BlockWriter(file: file)
    for entry in entries {
      if withTimes {
        try output.write(number: entry.time)
        try output.write(number: Int64(entry.length))
      }
      try output.write(bytes[entry.start..<entry.start + entry.length])
    }
    try output.flush()
    entries.removeAll(keepingCapacity: true)
    bytes.removeAll(keepingCapacity: true)
  }

  private func merge(into file: FileDescriptor) throws(StoreError) {
    var output = BlockWriter(file: file)
    var readers: [RunReader] = []
    for run in runs { readers.append(try RunReader(run)) }
    while let next = readers.indices.min(by: { readers[$0].time < readers[$1].time }), !readers[next].isAtEnd {
      try output.write(readers[next].text[...])
      try readers[next].advance()
    }
    try output.flush()
  }

  fileprivate static func writeError(_ error: any Error) -> StoreError {
    .failed("cannot write the lines to a temporary file: \(error); set TMPDIR to a folder with more space")
  }
}

private struct BlockWriter {
  let file: FileDescriptor
  var block: [UInt8] = []

  mutating func write(_ bytes: ArraySlice<UInt8>) throws(StoreError) {
    block += bytes
    if block.count >= 1 << 20 { try flush() }
  }

  mutating func write(number: Int64) throws(StoreError) {
    withUnsafeBytes(of: number.littleEndian) { block += $0 }
  }

  mutating func flush() throws(StoreError) {
    do { try file.writeAll(block) } catch { throw LineSorter.writeError(error) }
    block.removeAll(keepingCapacity: true)
  }
}

/// Reads back a sorted run that was spilled to a file.
private struct RunReader {
  let file: FileDescriptor
  private var block: [UInt8] = []
  private var position = 0
  /// The current line's time; `.max` at the end of the run.
  private(set) var time: Int64 = 0
  private(set) var text: [UInt8] = []

  init(_ file: FileDescriptor) throws(StoreError) {
    self.file = file
    try advance()
  }

  var isAtEnd: Bool { time == .max }

  mutating func advance() throws(StoreError) {
    let head = try take(16)
    guard head.count == 16 else {
      time = .max
      return
    }
    time = Self.number(head[..<8])
    text = try take(Int(Self.number(head[8...])))
  }

  private static func number(_ bytes: ArraySlice<UInt8>) -> Int64 {
    Int64(bitPattern: bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) })
  }

  private mutating func take(_ count: Int) throws(StoreError) -> [UInt8] {
    while block.count - position < count {
      var more = [UInt8](repeating: 0, count: 1 << 18)
      let length: Int
      do { length = try more.withUnsafeMutableBytes { try file.read(into: $0) } } catch {
        throw LineSorter.writeError(error)
      }
      if length == 0 { break }
      block.removeFirst(position)
      position = 0
      block += more.prefix(length)
    }
    let end = min(block.count, position + count)
    defer { position = end }
    return Array(block[position..<end])
  }
}
