import Model

/// The parts of a line's framing and its payload, as offsets into the buffer.
struct FramedLine {
  /// Equal names of different kinds are different sources.
  enum NameKind: UInt8 {
    case none
    /// A compose container or service, taken as printed.
    case container
    /// `pod/container` or `pod container`.
    case pod
    /// A host in a journal or syslog.
    case host
    /// From a heading of `tail`, or a prefix of `grep`.
    case path
    /// The text of an `Origin`.
    case origin
  }

  var framing: Framing
  var nameKind: NameKind = .none
  var name = 0..<0
  /// The syslog identifier.
  var identifier = 0..<0
  /// Whether a process id proves that it is a program.
  var hasProcessID = false
  var payload: Range<Int>
  /// The collector's time, and its position.
  var outer: Stamp?
  var time = 0..<0
  var fractionDigits = 0
  var encoding = Cell.Encoding.verbatim
  /// Times and words of unknown meaning in the prefix.
  var fields: [Range<Int>] = []
  /// The container's stream if its records may be split, else 0.
  var stream: UInt8 = 0
  /// Whether the record continues in the stream's next line; nil if a missing line feed shows that.
  var goesOn: Bool? = false
  /// Whether the line only names the writer of the following lines.
  var isAnnouncement = false
}
