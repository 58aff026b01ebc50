import Algorithms
import Model
import SystemPackage

/// Sorts lines by time into a file (external merge sort).
///
/// The sort is stable. Lines that exceed the memory limit are spilled to temporary files.
struct LineSorter: ~Copyable {
  private struct Entry {
    var time: Int64
    /// Its number in `origins`.
    var origin: Int
    var start: Int
    var length: Int
  }

  private let folder: String
  private let memory: Int
  private var bytes: [UInt8] = []
  private var entries: [Entry] = []
  private var origins: [Origin: Int] = [:]
  private var tasks: Set<Origin> = []
  /// The namespaces whose lines are not written.
  var omitted: Set<String> = []
  var isPunctual: (Origin) -> Bool = { _ in false }
  /// The times of each origin's first and last line, by its number.
  private var spans: [(first: Int64, last: Int64)] = []
  private var runs: [FileDescriptor] = []
  private(set) var lineCount = 0
  private(set) var byteCount = 0

  init(folder: String, memory: Int = 64 << 20) {
    self.folder = folder
    self.memory = memory
  }

  deinit { for run in runs { try? run.close() } }

  /// Adds the lines of a text, each with the time.
  mutating func add(_ line: StoredLine) throws(StoreError) {
    let start = bytes.count
    let head = Array("\(Instant.text(nanoseconds: line.time)) ".utf8)
    var parts = Array(line.text.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    if parts.count > 1, parts.last?.isEmpty == true { parts.removeLast() }
    for part in parts {
      bytes += head
      bytes += part.last == UInt8(ascii: "\r") ? part.dropLast() : part
      bytes.append(UInt8(ascii: "\n"))
    }
    let origin = origins[line.stream.origin] ?? origins.count
    if origin == origins.count {
      origins[line.stream.origin] = origin
      spans.append((line.time, line.time))
      if line.stream.isTask { tasks.insert(line.stream.origin) }
    }
    spans[origin] = (min(spans[origin].first, line.time), max(spans[origin].last, line.time))
    entries.append(Entry(time: line.time, origin: origin, start: start, length: bytes.count - start))
    lineCount += parts.count
    byteCount += bytes.count - start
    if bytes.count >= memory { try spill() }
  }

  /// Writes all lines with their prefixes to a temporary file, which the caller closes.
  mutating func finish() throws(StoreError) -> FileDescriptor {
    guard !runs.isEmpty else { return try Self.file(in: folder) { try writeSorted(to: &$0, isRun: false) } }
    try spill()
    return try Self.file(in: folder) { try merge(into: &$0) }
  }

  /// The prefix of each origin by its number; a name that occurs on several hosts gets the host's name, too.
  private var prefixes: [[UInt8]] {
    let isShared = Dictionary(grouping: origins.filter { $0.key[.host] != nil }, by: { $0.key[.name] }).mapValues {
      namesakes in
      guard namesakes.allSatisfy({ tasks.contains($0.key) }) else {
        return Set(namesakes.map { $0.key[.host] }).count > 1
      }
      // Tasks that follow each other are restarts of one container.
      let times = namesakes.map { spans[$0.value] }.sorted { $0.first < $1.first }
      return times.adjacentPairs().contains { $0.last >= $1.first }
    }
    return origins.sorted { $0.value < $1.value }.map { origin, _ in
      var printed = origin
      if isPunctual(origin) { printed[.time] = "written" }
      if isShared[origin[.name]] == true, let name = origin[.name], let host = origin[.host] {
        printed[.name] = "\(name)-\(host)"
      }
      if tasks.contains(origin) { printed[.host] = nil }
      return origin[.namespace].map(omitted.contains) == true ? [] : Array("\(printed.prefix) ".utf8)
    }
  }

  /// The namespaces that have a pod of the same name as another one.
  var namesakes: Set<String> {
    Set(
      Dictionary(grouping: origins.keys) { $0[.pod] }.values.map { Set($0.compactMap { $0[.namespace] }) }.filter {
        $0.count > 1
      }.joined()
    )
  }

  var firstTime: Int64? { spans.map(\.first).min() }

  private mutating func spill() throws(StoreError) {
    let run = try Self.file(in: folder) { try writeSorted(to: &$0, isRun: true) }
    runs.append(run)
  }

  /// A temporary file with what `write` puts into it, ready to be read from its start.
  private static func file(in folder: String, write: (inout BlockWriter) throws -> Void) throws(StoreError)
    -> FileDescriptor
  {
    var output = BlockWriter(file: try UnlinkedFile.make(in: folder))
    do {
      try write(&output)
      try output.flush()
      try output.file.seek(offset: 0, from: .start)
      return output.file
    } catch {
      try? output.file.close()
      throw .failed("cannot write the lines to a temporary file: \(error); set TMPDIR to a folder with more space")
    }
  }

  private mutating func writeSorted(to output: inout BlockWriter, isRun: Bool) throws {
    let prefixes = prefixes
    entries.sort { ($0.time, $0.start) < ($1.time, $1.start) }
    for entry in entries {
      let text = bytes[entry.start..<entry.start + entry.length]
      if isRun {
        for number in [entry.time, Int64(entry.origin), Int64(entry.length)] { output.write(number: number) }
        try output.write(text)
      } else {
        try output.write(lines: text, prefix: prefixes[entry.origin])
      }
    }
    entries.removeAll(keepingCapacity: true)
    bytes.removeAll(keepingCapacity: true)
  }

  private func merge(into output: inout BlockWriter) throws {
    let prefixes = prefixes
    var readers = try runs.map(RunReader.init)
    while let next = readers.indices.min(by: { readers[$0].time < readers[$1].time }), !readers[next].isAtEnd {
      try output.write(lines: readers[next].text[...], prefix: prefixes[readers[next].origin])
      try readers[next].advance()
    }
  }
}

private struct BlockWriter {
  let file: FileDescriptor
  var block: [UInt8] = []

  mutating func write(_ bytes: ArraySlice<UInt8>) throws {
    block += bytes
    if block.count >= 1 << 20 { try flush() }
  }

  mutating func write(lines: ArraySlice<UInt8>, prefix: [UInt8]) throws {
    var rest = prefix.isEmpty ? [] : lines
    while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
      block += prefix
      try write(rest[...end])
      rest = rest[(end + 1)...]
    }
  }

  mutating func write(number: Int64) {
    withUnsafeBytes(of: number) { block += $0 }
  }

  mutating func flush() throws {
    try file.writeAll(block)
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
  private(set) var origin = 0
  private(set) var text: [UInt8] = []

  init(_ file: FileDescriptor) throws {
    self.file = file
    try advance()
  }

  var isAtEnd: Bool { time == .max }

  mutating func advance() throws {
    let head = try take(24)
    guard head.count == 24 else {
      time = .max
      return
    }
    time = head.withUnsafeBytes { $0.loadUnaligned(as: Int64.self) }
    origin = Int(head.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: 8, as: Int64.self) })
    let length = head.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: 16, as: Int64.self) }
    text = try take(Int(length))
  }

  private mutating func take(_ count: Int) throws -> [UInt8] {
    while block.count - position < count {
      let more = try file.read(upTo: 1 << 18)
      if more.isEmpty { break }
      block.removeFirst(position)
      position = 0
      block += more
    }
    let end = min(block.count, position + count)
    defer { position = end }
    return Array(block[position..<end])
  }
}
