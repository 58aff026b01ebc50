import CByteScan
import Model

/// The part of a source's state that C code does not need.
struct SourceState {
  var unrecognizedErrors = 0
  var samples: [UnrecognizedLine] = []
  /// A record whose quotes are still open.
  var pending: PendingRecord?

  func update(_ tally: inout SourceTally, _ line: borrowing line_source) {
    (tally.lines, tally.recognizedLines, tally.events) = (Int(line.lines), Int(line.recognized_lines), Int(line.events))
    tally.componentBits = line.components
    tally.unrecognizedErrors = unrecognizedErrors
    tally.samples = samples
    guard line.clock.latest.number > 0 else { return }
    tally.first = ClockReading(line.clock.first)
    tally.last = ClockReading(line.clock.latest)
  }

  mutating func keepUnrecognized(_ line: LineContext) {
    unrecognizedErrors += 1
    guard samples.count < SourceTally.maximumSamples else { return }
    samples.append(UnrecognizedLine(line: Int(line.reading.number), text: line.text.string(limit: 1024)))
  }
}

/// The lines of an open record, joined by line feeds.
struct PendingRecord {
  var bytes: [UInt8]
  var head: Int
  /// The record's first line.
  var line: LineContext
  var lines = 1

  /// True if the record has reached its size limit.
  mutating func append(_ line: LineText) -> Bool {
    bytes.append(0x0A)
    bytes += line.bytes
    lines += 1
    return lines >= 1000 || bytes.count > Recognizer.maximumLength
  }
}
