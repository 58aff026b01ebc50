import Model

/// What `Recognizer` finds in every line of a shape that has no event.
struct RecognizedShape {
  private let trial: Trial
  private let time: PlacedTime

  /// All that is found in one line, but for the digits of its time and its process ID.
  private struct Trial: Equatable {
    let heads: HeadMemory
    let head: Int32
    let component: Int32
    let slot: Int32
    let level: Int32
    let message: Int
    let processID: Int32
    let time: Range<Int>
  }

  var message: Int { trial.message }
  var timeRange: Range<Int> { trial.time }

  func hasValidTime(in line: LineText) -> Bool { time.time(in: line.bytes.span) != nil }

  /// Nil unless it is proven for all lines; `heads` are those of the source before the line.
  init?(_ shape: inout Shape, _ proof: ShapeProof, after heads: HeadMemory, named: Int, _ recognizer: inout Recognizer)
  {
    guard proof.hasFixedHeads else { return nil }
    let dispatcher: Dispatcher = recognizer.dispatcher
    func trial(of line: [UInt8]) -> (trial: Trial, time: LineTime)? {
      dispatcher.proving(line, proof) { Self.trial($0, after: heads, named: named, &recognizer) } ?? nil
    }
    guard let (own, printed) = trial(of: shape.line),
      shape.specimens(keepingTimeAt: own.time).allSatisfy({ trial(of: $0)?.trial == own }),
      let time = PlacedTime(printed, at: own.time, pinning: &shape)
    else { return nil }
    (self.trial, self.time) = (own, time)
  }

  /// Nil for a line that needs more than this keeps: the fields of an event, the cells of a record, or a part of it.
  private static func trial(_ line: LineText, after heads: HeadMemory, named: Int, _ recognizer: inout Recognizer) -> (
    trial: Trial, time: LineTime
  )? {
    var source = SourceState()
    source.heads = heads
    let records: Int = recognizer.recordsMatched
    let found: Recognition = recognizer.recognize(line, &source, named: named)
    let fit: HeadFit = recognizer.lastFit
    guard !recognizer.hasEvent(found), recognizer.recordsMatched == records else { return nil }
    let isUnknown: Bool = found.head < 0 && !found.isClaimed
    if isUnknown, recognizer.timedProxyMessage(line) != nil || !ServerPrefix.ends(in: line.bytes.span).isEmpty {
      return nil
    }
    let trial = Trial(
      heads: source.heads,
      head: Int32(found.head),
      component: Int32(found.component),
      slot: found.slot,
      level: found.level,
      message: line.offset(of: found.text),
      processID: found.processID == nil ? -1 : fit.processIDStart,
      time: found.head < 0 ? 0..<0 : fit.timeRange
    )
    return (trial, LineTime(found.stamp))
  }

  /// Nil if the line has no valid time.
  @inline(__always)
  func recognition(of line: LineText, _ heads: inout HeadMemory) -> Recognition? {
    guard let time = time.time(in: line.bytes.span) else { return nil }
    heads = trial.heads
    return Recognition(
      text: line.part(trial.message..<line.count),
      head: Int(trial.head),
      component: Int(trial.component),
      slot: trial.slot,
      level: trial.level,
      processID: trial.processID < 0 ? nil : line.bytes.span.processID(at: Int(trial.processID)).value,
      stamp: Stamp(time)
    )
  }
}
