/// What `MessageFinder` finds in every line of a shape.
struct SiftedShape: Sendable {
  private let time: PlacedTime
  /// Nil for a continuation, which leaves them as they are.
  private let heads: HeadMemory?
  private let slot: Int32
  private let message: Int16
  private let routine: LineRoutine

  /// All that the finder says of one line, but for the digits of its time.
  private struct Trial: Equatable {
    let heads: HeadMemory
    let slot: Int32
    let routine: LineRoutine
    let message: Int
    let level: Int32
    let time: Range<Int>
    let isContinuation: Bool
  }

  /// Nil unless it is proven for all lines; `heads` are those of the source before the line.
  init?(_ shape: inout Shape, _ proof: ShapeProof, after heads: HeadMemory, named: Int32, _ finder: inout MessageFinder)
  {
    guard proof.hasFixedHeads, proof.hasFixedSigns,
      let (own, printed) = Self.trial(shape.line, after: heads, named: named, &finder),
      shape.specimens(keepingTimeAt: own.time).allSatisfy({
        Self.trial($0, after: heads, named: named, &finder)?.trial == own
      })
    else { return nil }
    let tables: ParserTables = finder.tables
    let group: Int = own.isContinuation ? tables.lists.groups.count - 1 : Int(tables.head(Int(own.heads[0])).component)
    guard proof.isFixed(MessageSearch(group: group, text: own.message..<shape.line.count), finder.patterns),
      let time = PlacedTime(printed, at: own.time, pinning: &shape)
    else { return nil }
    (self.time, self.heads) = (time, own.isContinuation ? nil : own.heads)
    (slot, message, routine) = (own.slot, Int16(own.message), own.routine)
  }

  private static func trial(_ line: [UInt8], after heads: HeadMemory, named: Int32, _ finder: inout MessageFinder) -> (
    trial: Trial, time: LineTime
  )? {
    var source = SourceState()
    // A source without heads has only continuations.
    if !line[0].isBlank { source.heads = heads }
    let records: [LineRecord] = [LineRecord(start: 0, length: UInt32(line.count), source: 0, program: -1, number: 1)]
    guard let found = finder.find(line.span, at: 0, among: records.span, in: line.span, named: named, &source) else {
      return nil
    }
    let fit: HeadFit = found.isContinuation ? HeadFit() : finder.fit
    let trial = Trial(
      heads: source.heads,
      slot: found.slot,
      routine: found.routine,
      message: found.message.lowerBound,
      level: fit.level,
      time: fit.timeRange,
      isContinuation: found.isContinuation
    )
    return (trial, found.time)
  }

  /// Nil if the line has no valid time.
  @inline(__always)
  func found(in line: Span<UInt8>, _ source: inout SourceState) -> MessageFinder.Found? {
    guard let heads else { return MessageFinder.Found(isRecognized: source.isRecordRecognized, isContinuation: true) }
    guard let time = time.time(in: line) else { return nil }
    source.heads = heads
    return MessageFinder.Found(
      time: time,
      slot: slot,
      routine: routine,
      isRecognized: slot != TableMessage.noSlot,
      message: Int(message)..<line.count
    )
  }
}
