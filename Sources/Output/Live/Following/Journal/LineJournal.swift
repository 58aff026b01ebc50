public import Analyzer
import Dispatch
public import Reading
import Synchronization

/// Stores the latest lines of all inputs on disk, within a fixed size, for the next run to replay.
///
/// It writes on its own queue, so that a hanging disk delays no alert.
public final class LineJournal: Sendable {
  private struct Backlog {
    /// A write is scheduled while there are any.
    var chunks: [JournalChunk] = []
    var size = 0
  }

  /// How long the lines are kept at least, if their size allows it, in seconds.
  public static let period = 3600.0
  /// The time between two writes, in seconds.
  private static let delay = 0.25
  /// Limits how far chunks are joined, since a reader loads each chunk whole.
  private static let maximumChunkSize = 1 << 18
  /// Above this many unwritten bytes, new lines are left out of the journal.
  private static let maximumBacklog = 64 << 20

  private let backlog = Mutex(Backlog())
  private let warnings = Mutex<[String]>([])
  /// The offset at which each input last paused.
  private let idle = Mutex<[InputIdentity: FileOffset]>([:])
  private let writer: Mutex<SegmentWriter>
  private let queue = DispatchQueue(label: "journal")

  /// - Parameters:
  ///   - folder: an existing folder, which only this journal uses.
  ///   - limit: the most bytes that it may take there.
  ///   - inputs: what an earlier run has read.
  ///   - showsSecrets: whether the lines are kept as they are.
  ///   - catalogue: the parsers, which say what is kept otherwise.
  public init(
    folder: String,
    limit: Int,
    inputs: [InputCheckpoint] = [],
    showsSecrets: Bool = false,
    catalogue: ParserCatalogue = .bundled
  ) {
    writer = Mutex(
      SegmentWriter(folder: folder, limit: limit, inputs: inputs, showsSecrets: showsSecrets, catalogue: catalogue)
    )
  }

  /// Queues an arrival for writing.
  public func record(_ arrival: FollowedInputs.Arrival, of input: InputIdentity) {
    switch arrival.event {
    case .bytes(let bytes): add(JournalChunk(input: input, bytes: bytes, place: arrival.place))
    case .fileEnded: add(JournalChunk(input: input, bytes: [], place: nil, isEnd: true))
    case .paused:
      // The position of an idle log must be saved, too.
      guard let place = arrival.place, idle.withLock({ $0.updateValue(place, forKey: input) != place }) else { return }
      add(JournalChunk(input: input, bytes: [], place: place))
    case .note, .finished: return
    }
  }

  /// Keeps all lines that were read since an instant, as far as there is room; the instant is in seconds since 1970.
  public func keep(since seconds: Double?) {
    queue.async { [self] in writer.withLock { $0.keptSince = seconds } }
  }

  public func takeWarnings() -> [String] { warnings.withLock { exchange(&$0, with: []) } }

  /// Writes the backlog; gives up after five seconds if the disk hangs.
  public func finish() {
    queue.wait(seconds: 5) { [self] in
      flush()
      writer.withLock { $0.finish() }
    }
  }

  /// Writes everything that was recorded; false if that takes more than 30 seconds.
  public func waitUntilWritten() -> Bool { queue.wait(seconds: 30, for: flush) }

  private func add(_ chunk: JournalChunk) {
    let mustSchedule = backlog.withLock { backlog in
      guard backlog.size <= Self.maximumBacklog else {
        warnings.withLock { if $0.isEmpty { $0.append("the disk is too slow to keep the lines.") } }
        return false
      }
      let isFirst = backlog.chunks.isEmpty
      backlog.size += chunk.bytes.count
      let last = backlog.chunks.lastIndex { $0.input == chunk.input }
      if let last, !backlog.chunks[last].isEnd, backlog.chunks[last].place?.path == chunk.place?.path,
        !chunk.isEnd, backlog.chunks[last].bytes.count < Self.maximumChunkSize
      {
        backlog.chunks[last].bytes += chunk.bytes
        backlog.chunks[last].place = chunk.place
      } else {
        backlog.chunks.append(chunk)
      }
      return isFirst
    }
    if mustSchedule { queue.asyncAfter(deadline: .now() + Self.delay) { [self] in flush() } }
  }

  private func flush() {
    let chunks = backlog.withLock { exchange(&$0, with: Backlog()).chunks }
    guard !chunks.isEmpty, let failure = writer.withLock({ $0.write(chunks) }) else { return }
    warnings.withLock { $0.append("the lines cannot be kept: \(failure).") }
  }
}
