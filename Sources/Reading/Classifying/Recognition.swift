import CByteScan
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

  var isClaimed: Bool { slot != Dispatcher.none }
}

struct LineContext {
  var text: LineText
  /// Its `own` time is set once the head is known.
  var reading: clock_reading

  var source: Int { Int(reading.source) }
}
