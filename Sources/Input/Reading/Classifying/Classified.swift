public import Model

/// The classifier's output; the caller may remove `events` and `readings` after each batch, but not `tallies`.
public struct Classified: Sendable {
  /// In arrival order, except for routine events that were buffered.
  public var events: [Event] = []
  /// About one per second and source, in arrival order except for the last one before a gap.
  public var readings: [ClockReading] = []
  /// By source index.
  public var tallies: [SourceTally] = []
  /// Messages that were so frequent that they have counted as routine since.
  public var thinned: [String] = []

  public init() {}
}

public struct SourceTally: Sendable {
  /// Includes blank lines and continuations.
  public var lines = 0
  /// Includes blank lines, and continuations of recognised lines.
  public var recognizedLines = 0
  public var events = 0
  /// A bit for each index into `ParserCatalogue.components` that had lines.
  public var componentBits: UInt64 = 0
  /// Unrecognised lines of level error and above; the first `maximumSamples` are in `samples`.
  public var unrecognizedErrors = 0
  public var samples: [UnrecognizedLine] = []
  /// The first and last line with a time, or without one if none has any.
  public var first: ClockReading?
  public var last: ClockReading?
  /// Nil if a line shows a program that has a parser.
  public var shape: SourceShape?

  public init() {}

  public static let maximumSamples = 200

  public var components: [Int] { (0..<64).filter { componentBits >> UInt64($0) & 1 != 0 } }

  /// Copies what the line loop has counted.
  mutating func update(from source: borrowing SourceState) {
    (lines, recognizedLines, events) = (source.lines, source.recognizedLines, source.events)
    componentBits = source.components
    guard source.clock.latest.number > 0 else { return }
    first = ClockReading(source.clock.first)
    last = ClockReading(source.clock.latest)
  }

  mutating func keepUnrecognized(_ line: LineContext) {
    unrecognizedErrors += 1
    guard samples.count < Self.maximumSamples else { return }
    samples.append(
      UnrecognizedLine(
        line: Int(line.reading.number),
        text: line.text.string(limit: 1024),
        stamp: Stamp(line.reading.own)
      )
    )
  }
}

/// What is known of a source that no parser has claimed.
public struct SourceShape: Sendable {
  /// Whether it behaved like a client, so that its attempts have become events.
  public var isClient = false
  var timedLines = 0
  /// The series of which only the first lines have become events, as they keep no pace.
  var droppedSeries: Set<UInt64> = []
  /// What its lines other than failures say.
  var words: TraitSet = []
}

/// An error line that no message matched.
public struct UnrecognizedLine: Hashable, Sendable {
  public var line: Int
  /// Without its framing, cut to 1 KiB.
  public var text: String
  package var stamp: Stamp?
}
