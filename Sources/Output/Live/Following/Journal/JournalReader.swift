import Platform
import Reading

/// Reads the journal of an earlier run.
public struct JournalReader: Sendable {
  /// The inputs of the earlier run, and how far each was read.
  public private(set) var inputs: [InputCheckpoint] = []
  /// Files of the journal that this version cannot read.
  public private(set) var unreadable: [String] = []

  private let folder: String
  private let names: [String]
  /// Whether older files were left out or deleted: the first bytes of an input may then be the rest of a line.
  private let isTruncated: Bool

  /// Scans the journal in `folder`.
  ///
  /// `beginning` maps the time of the last write to the time from which lines are needed, both in seconds since 1970.
  /// Some older lines may be read, too.
  public init(folder: String, since beginning: (_ end: Double) -> Double = { _ in -.infinity }) {
    self.folder = folder
    let all = Segment.names(in: folder)
    names = Self.needed(all, in: folder, since: beginning)
    isTruncated = names.first != Segment.name(1)
    for name in names {
      var paths: [Int: String] = [:]
      let isReadable = Self.forEachRecord("\(folder)/\(name)", &inputs) { inputs, input, record in
        inputs[input].note(record, path: &paths[input])
      }
      if !isReadable { unreadable.append("\(folder)/\(name)") }
    }
  }

  /// The segments with lines since `beginning`, and at least `minimumSize` bytes.
  private static func needed(_ names: [String], in folder: String, since beginning: (Double) -> Double) -> [String] {
    var (size, start) = (0, Double?.none)
    let first = names.lastIndex { name in
      guard let state = FileState(path: "\(folder)/\(name)") else { return false }
      defer { size += state.size }
      let needed = start ?? beginning(state.writtenAt)
      start = needed
      return size > minimumSize && state.writtenAt < needed
    }
    return Array(names[(first.map { $0 + 1 } ?? 0)...])
  }

  /// Enough bytes to restore the file positions and the state of the cluster.
  private static let minimumSize = 1 << 20

  /// Calls `take` with each recorded event in order, and its index in `inputs`.
  ///
  /// Inputs that were recorded only after the scan are left out.
  public func replay(_ take: (Int, FollowerEvent) throws -> Void) rethrows {
    var known = inputs
    /// The inputs whose next bytes begin with a whole line.
    var begun: Set<Int> = []
    for name in names {
      _ = try Self.forEachRecord("\(folder)/\(name)", &known) { _, input, record in
        guard input < inputs.count else { return }
        switch record {
        case .bytes(_, let bytes), .masked(_, let bytes, _):
          let isWhole = !begun.insert(input).inserted || !isTruncated
          try take(input, .bytes(isWhole ? bytes : Array(bytes.drop { $0 != 0x0A }.dropFirst())))
        case .place(_, let tail): if tail.last == 0x0A { begun.insert(input) }
        case .end: try take(input, .fileEnded)
        case .input, .file: return
        }
      }
    }
  }

  /// Calls `take` with the records of a file up to the first damaged one, and the indices of their inputs.
  ///
  /// False if the file cannot be read or has another format.
  private static func forEachRecord(
    _ path: String,
    _ inputs: inout [InputCheckpoint],
    _ take: (inout [InputCheckpoint], Int, JournalRecord) throws -> Void
  ) rethrows -> Bool {
    guard let bytes = try? FileContents.decompressed(path) else { return false }
    var position = Segment.head.count
    // A power cut may have left less than the first line.
    if bytes.count >= position, !bytes.starts(with: Segment.head) { return false }
    var indices: [Int: Int] = [:]
    while position < bytes.count, let (number, record) = JournalRecord.parse(bytes, at: &position) {
      if case .input(let identity) = record { indices[number] = index(of: identity, in: &inputs) }
      if let input = indices[number] { try take(&inputs, input, record) }
    }
    return true
  }

  private static func index(of identity: InputIdentity, in inputs: inout [InputCheckpoint]) -> Int {
    var identity = identity
    let known = inputs.firstIndex { input in
      identity.index = input.identity.index
      return input.identity == identity
    }
    if let known { return known }
    identity.index = inputs.count
    inputs.append(InputCheckpoint(identity: identity))
    return identity.index
  }
}

extension InputCheckpoint {
  /// Advances the checkpoint; `path` is the file of the input's next bytes.
  fileprivate mutating func note(_ record: JournalRecord, path: inout String?) {
    // Such a record repeats the last bytes.
    if case .place = record { endFile() }
    switch record {
    case .input: return
    case .file(let file): path = file
    case .bytes(let offset, let bytes), .place(let offset, let bytes), .masked(let offset, _, let bytes):
      read(bytes, to: offset.flatMap { offset in path.map { FileOffset(path: $0, offset: offset) } })
    case .end: endFile()
    }
  }
}
