import Platform
import Reading
import SystemPackage

/// Bytes of an input that wait to be written.
struct JournalChunk {
  var input: InputIdentity
  var bytes: [UInt8]
  var place: FileOffset?
  /// Whether the file has ended; such a chunk has no bytes.
  var isEnd = false
  /// What the file has before `place`, if secrets were taken out of the bytes.
  var tail: [UInt8]?
}

/// Writes the journal's files, and deletes the oldest ones.
struct SegmentWriter {
  private let folder: String
  private let limit: Int
  /// Lines read since this time are not deleted for their age; in seconds since 1970.
  var keptSince: Double?

  private var file: Result<FileDescriptor, any Error>?
  private var size = 0
  private var begunAt = 0.0
  private var buffer: [UInt8] = []
  /// Every segment begins with these checkpoints, since earlier segments may be deleted.
  private var inputs: [InputCheckpoint]
  /// The numbers of the inputs in the current file, and the paths that were last written for them.
  private var written: [InputIdentity: (number: Int, path: String?)] = [:]
  /// Nil if secrets are kept.
  private var masks: [InputIdentity: MaskedLines]?
  private let catalogue: ParserCatalogue
  private var hasFailed = false
  /// Why bytes were lost since the last write.
  private var failure: String?

  /// Seconds after which a new segment begins.
  private static let maximumAge = 600.0
  /// The size limit is divided among this many segments.
  private static let files = 16

  init(folder: String, limit: Int, inputs: [InputCheckpoint], showsSecrets: Bool, catalogue: ParserCatalogue) {
    self.catalogue = catalogue
    masks = showsSecrets ? nil : [:]
    self.folder = folder
    self.limit = limit
    self.inputs = inputs
  }

  /// Adds a record to the next write.
  private mutating func add(_ chunk: JournalChunk) {
    let now = System.secondsSince1970
    if (try? file?.get()) == nil || size + buffer.count >= limit / Self.files || now - begunAt > Self.maximumAge {
      rotate(now)
    }
    let index = inputs.firstIndex { $0.identity == chunk.input } ?? inputs.count
    if index == inputs.count { inputs.append(InputCheckpoint(identity: chunk.input)) }
    if chunk.isEnd {
      append(.end, of: chunk.input, path: nil)
      inputs[index].endFile()
    } else if !chunk.bytes.isEmpty || chunk.place != inputs[index].place {
      let offset = chunk.place?.offset
      let record = chunk.tail.map { JournalRecord.masked(offset: offset, chunk.bytes, tail: $0) }
      append(record ?? .bytes(offset: offset, chunk.bytes), of: chunk.input, path: chunk.place?.path)
      inputs[index].read(chunk.tail ?? chunk.bytes, to: chunk.place)
    }
  }

  /// Declares the input and its path first, if they are new in this segment.
  private mutating func append(_ record: JournalRecord, of input: InputIdentity, path: String?) {
    let known = written[input] ?? (written.count, nil)
    if written[input] == nil { buffer += JournalRecord.input(input).encoded(number: known.number) }
    written[input] = (known.number, path ?? known.path)
    if let path, path != known.path { buffer += JournalRecord.file(path).encoded(number: known.number) }
    buffer += record.encoded(number: known.number)
  }

  /// Returns the error only for the first of consecutive failures.
  mutating func write(_ chunks: [JournalChunk]) -> String? {
    for chunk in chunks {
      if chunk.isEnd { endLine(of: chunk.input) }
      let catalogue: ParserCatalogue = catalogue
      add(chunk.isEnd ? chunk : masks?[chunk.input, default: MaskedLines(catalogue)].masked(chunk) ?? chunk)
    }
    flush()
    let reason = failure.take()
    defer { hasFailed = reason != nil }
    return hasFailed ? nil : reason
  }

  private mutating func endLine(of input: InputIdentity) {
    guard var mask = masks?.removeValue(forKey: input) else { return }
    let place = inputs.first { $0.identity == input }?.place
    add(mask.masked(JournalChunk(input: input, bytes: [], place: place), isLast: true))
  }

  /// The next run reads an unfinished line again, unless it came through a pipe.
  mutating func finish() {
    for input in inputs where input.identity.path == "-" { endLine(of: input.identity) }
    flush()
    close()
  }

  private mutating func flush() {
    defer { buffer.removeAll(keepingCapacity: buffer.capacity < 1 << 20) }
    do {
      try System.call { try file?.get().writeAll(buffer) }
      size += buffer.count
    } catch {
      failure = error.description
      close()
    }
  }

  private mutating func close() {
    guard let open = try? file.take()?.get() else { return }
    try? open.closeAfter { try System.sync(open) }
  }

  private mutating func rotate(_ now: Double) {
    if !buffer.isEmpty { flush() }
    close()
    let names = Segment.names(in: folder)
    prune(names, now)
    let number = names.last.flatMap { Segment.number(of: $0) } ?? 0
    let path = "\(folder)/\(Segment.name(number + 1))"
    let options: FileDescriptor.OpenOptions = [.create, .exclusiveCreate, .closeOnExec]
    file = Result { try FileDescriptor.open(path, .writeOnly, options: options, permissions: .ownerReadWrite) }
    size = 0
    begunAt = now
    written = [:]
    buffer += Segment.head
    inputs.removeAll { input in input.place.map { FileState(path: $0.path) == nil } ?? false }
    for input in inputs {
      guard let position = input.position else { continue }
      append(.place(offset: position.place.offset, position.tail), of: input.identity, path: position.place.path)
    }
  }

  /// Deletes the oldest segments beyond the size limit, and expired ones.
  private func prune(_ names: [String], _ now: Double) {
    var total = limit / Self.files
    let needed = min(now - LineJournal.period, keptSince ?? .infinity)
    for name in names.reversed() {
      let path = "\(folder)/\(name)"
      guard let state = FileState(path: path) else { continue }
      total += state.size
      if total > limit || state.writtenAt < needed { System.delete(path) }
    }
  }
}
