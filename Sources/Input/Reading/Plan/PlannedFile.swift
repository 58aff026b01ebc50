import Model

/// A file, and what its first block shows.
struct PlannedFile {
  let path: String
  /// With the folder of its log, if it was rotated into another one.
  var name: LogFileName
  /// Nil for a file in an archive, and for one that does not exist yet.
  let status: FileStatus?
  /// False for a stream, which can be read only once.
  private(set) var isRead = false
  /// The first time with a date, by which files are sorted regardless of zone.
  private(set) var firstStamp: Stamp?
  private(set) var showsTime = false
  /// Decides on files that were found in a folder or an archive.
  private(set) var isLog = false
  private(set) var kind = InputKind.text
  /// The first `kept` bytes, and whether they are the whole file.
  private(set) var firstBytes: [UInt8] = []
  private(set) var isWhole = false

  static let headSize = 64 * 1024
  /// Most files differ within so many bytes.
  static let leastSize = 512

  private static let otherEndings: Set<String> = [
    "md", "yml", "yaml", "html", "htm", "xml", "py", "sh", "sql", "conf", "cfg", "ini", "toml", "swift", "c", "h", "go",
    "js", "css", "rst", "tf", "j2", "env", "pid", "lock", "crt", "pem", "key", "swp", "service", "history",
  ]

  private var ending: String { name.stem.split(separator: ".").dropFirst().last?.lowercased() ?? "" }
  var isOfOtherKind: Bool { name.suffix.isEmpty && Self.otherEndings.contains(ending) }
  /// `logs.pdf`, but not `topology.pdf`.
  var mentionsLog: Bool {
    name.stem.lowercased().split { !$0.isLetter }.contains { ["log", "logs", "syslog"].contains($0) }
  }
  var isNamedAsLog: Bool {
    name.suffix == "log" || ["lzma", "lz", "z"].contains(ending)
      || ["xls", "doc", "msg"].contains(ending) && mentionsLog
  }

  init(path: String, status: FileStatus? = nil) {
    self.path = path
    self.status = status
    name = LogFileName(path: path)
  }

  /// Returns why the file is no text, if it is none.
  mutating func readHead(from file: any ByteSource, kept: Int = Self.leastSize) -> FileError? {
    let stream = ByteStream(file)
    let bytes = stream.bytes(upTo: Self.headSize)
    let obstacle = FileError.obstacle(in: bytes[...])
    kind = InputKind(bytes, obstacle: obstacle)
    // The output of a host may hold compressed logs.
    if let obstacle, kind != .hostOutput { return obstacle }
    isRead = true
    // `Array(_:)` would keep the whole block of a short file.
    firstBytes = bytes.prefix(kept).map(\.self)
    isWhole = bytes.count <= kept && bytes.count < Self.headSize && stream.fault == nil
    lookForTimes(bytes.span)
    guard kind == .text else {
      isLog = kind == .hostOutput
      return nil
    }
    switch name.suffix {
    case "" where isOfOtherKind: break
    // Without a log's extension, only times distinguish a log from settings, keys and licences.
    case "": isLog = firstStamp != nil || LineShape.record(in: bytes.span, bytes.indices, upTo: 400) != nil
    // Most days of a channel are only talk.
    case "json" where TransferFormat(bytes[...]) == .slack: isLog = showsTime || bytes.count == Self.headSize
    // A single object without a time is a file of settings.
    case "json":
      isLog = Self.holdsJSONLines(bytes) && (showsTime || bytes.lines.count > 1 || bytes.contains(#""MESSAGE""#.utf8))
    default: isLog = true
    }
    // The error is reported when the file is read.
    if bytes.isEmpty, stream.fault != nil, !isOfOtherKind { isLog = true }
    return !isLog && (showsTime || ending == "eml") ? lookForRecords(bytes) : nil
  }

  /// Takes a file of any name that consists of log lines or exports them, but none that only quotes some.
  private mutating func lookForRecords(_ head: [UInt8]) -> FileError? {
    let form = TransferFormat(head[...])
    // failscope's own report, which may consist mostly of quoted lines, has this policy.
    if head.prefix(200).contains("default-src 'none'; style-src 'sha256-".utf8) { return nil }
    let text = form.map { Array($0.plain(head).prefix(Self.headSize)) } ?? head
    let lines = text.lines.filter { !$0.isEmpty }
    // A runbook or a postmortem quotes the lines of another day under its headings.
    if ending == "md", lines.contains(where: { text[$0].first == UInt8(ascii: "#") }) { return nil }
    let records = lines.count { LineShape.isRecord(text.span, $0) || LineShape.record(in: text.span, $0) != nil }
    // An export has a time beside each line, which the examples in a parser file or a manual lack.
    let isExport = records > 0 && ending != "md" && Wrapping(text[...])?.time != nil
    isLog = isExport || records >= 10 && records * 2 > lines.count
    return form == .mail && records == 0 ? .attachment(in: text) : nil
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
