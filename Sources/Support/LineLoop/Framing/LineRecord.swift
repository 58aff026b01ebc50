/// Where the payload of one line lies, who wrote it, and when its collector received it.
public struct LineRecord: Sendable {
  /// The offset of the payload in its batch, without prefix and line end.
  public var start: UInt32
  public var length: UInt32
  /// An index into the reader's sources.
  public var source: Int32
  /// An index into the batch's syslog identifiers and names of files, or -1.
  public var program: Int32
  /// The line's number in its own file, from 1 on.
  public var number: Int64
  /// The collector's time, if the framing prints one.
  public var outer: LineTime

  /// The rest of a longer line is ignored.
  @inlinable public static var longestLine: Int { 1 << 20 }
  /// A row of csvlog is matched anew with each of its lines, so the limit for joining them is lower.
  @inlinable public static var longestRow: Int { 65_536 }
  @inlinable public static var mostLinesOfRecord: Int { 1000 }

  @inlinable
  public init(start: UInt32, length: UInt32, source: Int32, program: Int32, number: Int64, outer: LineTime = LineTime())
  {
    (self.start, self.length, self.source, self.program) = (start, length, source, program)
    (self.number, self.outer) = (number, outer)
  }

  @inlinable public var range: Range<Int> { Int(start)..<Int(start) + Int(length) }
}
