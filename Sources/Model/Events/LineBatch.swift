public import LineLoop

extension LineRecord {
  @inlinable
  public init(start: Int, length: Int, source: SourceID, number: Int, outer: Stamp? = nil, program: Int32 = -1) {
    self.init(
      start: UInt32(truncatingIfNeeded: start),
      length: UInt32(truncatingIfNeeded: length),
      source: Int32(truncatingIfNeeded: source.index),
      program: program,
      number: Int64(number),
      outer: LineTime(outer)
    )
  }
}

/// A run of consecutive lines and the bytes that they point into.
///
/// Batches cross the border between modules instead of single lines, so that each side's loop stays in one module.
public struct LineBatch: Sendable {
  /// The bytes that `lines` point into; what lies between payloads is of no meaning.
  public var bytes: [UInt8]
  /// The lines in arrival order.
  public var lines: [LineRecord]
  /// All syslog identifiers and file-name hints seen so far; a later batch has the same ones at the same indices.
  public var programs: [String]
  /// Position of the first line among all lines of all inputs; the others follow by one.
  public var firstArrival: Int

  public init(bytes: [UInt8], lines: [LineRecord], programs: [String] = [], firstArrival: Int = 0) {
    self.bytes = bytes
    self.lines = lines
    self.programs = programs
    self.firstArrival = firstArrival
  }
}

extension LineTime {
  /// A stamp as the line loop has it; none for nil.
  @inlinable
  public init(_ stamp: Stamp?) {
    self.init()
    guard let stamp else { return }
    milliseconds = stamp.milliseconds
    zoneOffset = stamp.zoneOffset ?? 0
    resolution = stamp.resolution
    missing = stamp.missing.rawValue
    kind = stamp.zoneOffset == nil ? .unzoned : .zoned
  }
}

extension Stamp {
  /// A time that the line loop has read; nil if there was none.
  @inlinable
  public init?(_ time: LineTime) {
    guard time.kind != .none else { return nil }
    self.init(
      milliseconds: time.milliseconds,
      missing: Missing(rawValue: time.missing) ?? .nothing,
      zoneOffset: time.kind == .zoned ? time.zoneOffset : nil,
      resolution: time.resolution
    )
  }
}
