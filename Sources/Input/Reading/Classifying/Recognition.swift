import Model

struct Recognition {
  /// Points into the line, or into a decoded copy.
  var text: LineText
  /// -1 for a line without a head; likewise `component` and `level`.
  var head = -1
  var component = -1
  /// The message's slot, or `Dispatcher.none`.
  var slot = Dispatcher.none
  var level: Int32 = -1
  var processID: Int?
  var stamp: Stamp?
  /// Whether the record continues in the source's next line.
  var isOpen = false
  /// Tells apart the lines of one message that have rhythms of their own.
  var series: UInt64?
  var facts = TextFacts()

  var isClaimed: Bool { slot != Dispatcher.none }
}

struct LineContext {
  var text: LineText
  /// Its `own` time is set once the head is known.
  var reading: LineReading
  /// The index of the program that the framing names, or -1.
  var program = -1
  /// The number of its shape, or -1 if nothing is proven for it.
  var shape: Int = -1

  var source: Int { Int(reading.source) }
}

/// The lines of an open record, joined by line feeds.
struct PendingRecord {
  var bytes: [UInt8]
  var head: Int
  /// That of the record's first line.
  var reading: LineReading
  var lines = 1

  /// True if the record has reached its size limit.
  mutating func append(_ line: LineText) -> Bool {
    bytes.append(0x0A)
    bytes += line.bytes
    lines += 1
    return lines >= LineRecord.mostLinesOfRecord || bytes.count > LineRecord.longestRow
  }
}
