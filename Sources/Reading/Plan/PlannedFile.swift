import Model

/// A file, and what its first block shows.
struct PlannedFile {
  let path: String
  let name: LogFileName
  /// Nil for a file in an archive, and for one that does not exist yet.
  let status: FileStatus?
  /// False for a stream, which can be read only once.
  private(set) var isRead = false
  /// The first time with a date, by which files are sorted regardless of zone.
  private(set) var firstStamp: Stamp?
  private(set) var showsTime = false
  /// Decides on files that were found in a folder or an archive.
  private(set) var isLog = false
  /// The first `kept` bytes, and whether they are the whole file.
  private(set) var firstBytes: [UInt8] = []
  private(set) var isWhole = false

  static let headSize = 64 * 1024
  /// Most files differ within so many bytes.
  static let leastSize = 512

  init(path: String, status: FileStatus? = nil) {
    self.path = path
    self.status = status
    name = LogFileName(path: path)
  }

  /// Returns why the file is no text, if it is none.
  mutating func readHead(from file: any ByteSource, kept: Int = Self.leastSize) -> FileError? {
    let stream = ByteStream(file)
    let bytes = [UInt8](unsafeUninitializedCapacity: Self.headSize) { buffer, count in
      count = stream.fill(UnsafeMutableRawBufferPointer(buffer))
    }
    if let obstacle = FileError.obstacle(in: bytes[...]) { return obstacle }
    isRead = true
    firstBytes = Array(bytes.prefix(kept))
    isWhole = bytes.count <= kept && bytes.count < Self.headSize && stream.fault == nil
    lookForTimes(bytes.span)
    switch name.suffix {
    // Without a log's extension, only times distinguish a log from settings, keys and licences.
    case "": isLog = firstStamp != nil || LineShape.record(in: bytes.span, bytes.indices, upTo: 400) != nil
    case "json": isLog = Self.holdsJSONLines(bytes)
    default: isLog = true
    }
    // The error is reported when the file is read.
    if bytes.isEmpty, stream.fault != nil { isLog = true }
    return nil
  }

  private mutating func lookForTimes(_ bytes: Span<UInt8>) {
    var stamps = StampReader()
    var colon = -1
    while firstStamp == nil, colon < bytes.count {
      colon = bytes.firstIndex(of: .colon, from: colon + 1, to: bytes.count)
      guard bytes.looksLike("00:00:00", at: colon - 2, end: bytes.count) else { continue }
      showsTime = true
      firstStamp = Self.stamp(bytes, colon - 2, &stamps)
    }
  }

  /// Parses the date before a time of day: `2026-11-23 12:34:56` or `Nov 23 12:34:56`.
  private static func stamp(_ bytes: Span<UInt8>, _ time: Int, _ stamps: inout StampReader) -> Stamp? {
    var cursor = LineCursor(at: max(0, time - 11), end: bytes.count)
    if let found = stamps.dateTime(bytes, cursor) { return found.stamp }
    cursor.at = time
    while cursor.at > 0, bytes[cursor.at - 1] == .blank || bytes[cursor.at - 1].isDigit { cursor.at -= 1 }
    // The month's name may be in any language.
    while cursor.at > 0, bytes[cursor.at - 1].isLetter || bytes[cursor.at - 1] >= 0x80 { cursor.at -= 1 }
    let found = stamps.named(bytes, cursor)?.stamp
    return found?.missing == .year ? found : nil
  }

  /// One object a line, as collectors write them, or a log store's reply.
  private static func holdsJSONLines(_ bytes: [UInt8]) -> Bool {
    let line = bytes.drop { $0 <= .blank }.prefix { $0 != 0x0A && $0 != 0x0D }
    guard line.first == UInt8(ascii: "{") || line.first == UInt8(ascii: "[") else { return false }
    return line.last == UInt8(ascii: "}") && line.count > 2 || Wrapping(bytes[...]) != nil
  }
}
