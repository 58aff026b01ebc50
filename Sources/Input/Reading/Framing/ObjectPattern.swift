import Model

/// Recognises a collector's JSON object for one line by its keys.
///
/// Components print JSON, too, so a second known key is required.
enum ObjectPattern {
  private static let (dockerLog, journalMessage) = (Cell.column("log"), Cell.column("MESSAGE"))
  /// The key of the line, and the keys of which one must be present.
  private static let known = [
    ("log", "time stream @timestamp container_name kubernetes.pod_name"),
    ("MESSAGE", "__REALTIME_TIMESTAMP _HOSTNAME"),
    ("message", "host.name container.name kubernetes.pod_name kubernetes.pod.name agent.type log.offset ecs.version"),
    ("line", "labels.container labels.container_name labels.pod labels.host labels.job labels.app labels.filename"),
    ("textPayload", "timestamp"),
  ].map { (line: Cell.column($0), others: columns($1)) }
  private static let times = columns("time @timestamp timestamp __REALTIME_TIMESTAMP")
  private static let pods = columns("kubernetes.pod_name kubernetes.pod.name resource.labels.pod_name labels.pod")
  private static let containers = columns(
    "CONTAINER_NAME container_name container.name attrs.tag attrs.com.docker.compose.service labels.container labels.container_name"
  )
  private static let hosts = columns("_HOSTNAME host.name labels.host")
  private static let streams = columns("stream")
  private static let programs = columns("SYSLOG_IDENTIFIER _COMM")
  /// CloudNativePG's instance manager logs objects that are the record itself and name the pod.
  private static let logging = Array("logging_pod".utf8)

  private static func columns(_ names: String) -> [UInt64] {
    names.split(separator: " ").map { Cell.column(String($0)) }
  }

  /// Nil if a component wrote the object.
  static func match(_ bytes: Span<UInt8>, _ line: Range<Int>, _ stamps: inout StampReader) -> FramedLine? {
    var found = FramedLine(framing: .dockerJSON, payload: line)
    if bytes.has("{\"level\"", at: line.lowerBound, end: line.upperBound) {
      guard var walker = JSONWalker(bytes, line), walker.find(logging, bytes)
      else { return nil }
      (found.nameKind, found.name) = (.container, walker.value.text)
      return found
    }
    var (reader, row) = (RowReader(), RowReader.Row())
    row.cells.reserveCapacity(24)
    reader.gather(bytes, Cell(column: Cell.top, text: line), into: &row)
    // A bit for each key rules out most of the known ones without a search.
    let (cells, present) = (row.cells, row.cells.reduce(0) { $0 | 1 &<< $1.column } as UInt64)
    func first(of columns: [UInt64]) -> Range<Int>? {
      for column in columns where present &>> column & 1 != 0 {
        for cell in cells where cell.column == column { return cell.text }
      }
      return nil
    }
    for pattern in known {
      let isLine = { (cell: Cell) in cell.column == pattern.line }
      guard let text = cells.first(where: isLine) ?? row.lists.first(where: isLine),
        text.encoding == .json || text.encoding == .byteList && pattern.line == journalMessage,
        first(of: pattern.others) != nil
      else { continue }
      (found.payload, found.encoding) = (text.text, text.encoding)
      if pattern.line == journalMessage { found.framing = .journaldJSON }
      if let time = first(of: times), let stamp = stamps.read(bytes, time) { (found.time, found.outer) = (time, stamp) }
      found.identifier = first(of: programs) ?? 0..<0
      if var name = first(of: pods) ?? first(of: containers), !name.isEmpty {
        // The Docker API writes names with a leading slash.
        if bytes[name.lowerBound] == UInt8(ascii: "/") { name = name.dropFirst() }
        (found.nameKind, found.name) = (.container, name)
      } else if let host = first(of: hosts), FramedLine.isHost(bytes, host) {
        (found.nameKind, found.name) = (.host, host)
      }
      if pattern.line == dockerLog {
        found.stream = first(of: streams).map { bytes.equal($0, "stderr") } ?? false ? 2 : 1
        found.goesOn = nil
      }
      return found
    }
    return nil
  }
}
