import Model

/// Strips a log collector's wrapper from a line.
enum CollectorWrapper {
  /// The fields that hold the line in documents of Filebeat, Fluent Bit, Vector and OpenTelemetry.
  static let keys = ["message", "log", "_msg", "MESSAGE", "body", "body.text", "body.string", "event.original"]

  /// The bare line, and the collector's labels for its source.
  static func unwrapped(_ text: String) -> (text: String, labels: [String: String]) {
    if text.hasPrefix("{"), text.contains("\"kubernetes\"") || text.contains("\"log\""),
      let fields = JSONValue(parsing: text.utf8)?.fields, let line = keys.lazy.compactMap({ fields[$0] }).first
    {
      return (line, fields)
    }
    return (withoutRuntimeStamp(text), [:])
  }

  /// Cuts `2025-08-10T21:57:23.629123456Z stderr F `, which container runtimes write in front of each line.
  private static func withoutRuntimeStamp(_ text: String) -> String {
    let parts = text.prefix(64).split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
    guard parts.count == 4, parts[1] == "stdout" || parts[1] == "stderr", parts[2] == "F",
      Instant.nanoseconds(String(parts[0])) != nil
    else { return text }
    return String(text.dropFirst(parts[0].count + " stdout F ".count))
  }
}

extension StoredLine {
  /// The line in a collector's document, whose other fields are its labels.
  init(time: Int64, document fields: [String: String]) {
    let key = CollectorWrapper.keys.first { fields[$0] != nil }
    let stream = Stream(labels: fields.filter { $0.key != key })
    let whole = key.flatMap { fields[$0] }
    let text =
      whole == nil || key == "_msg" && whole?.first != "{" && fields["caller"] ?? fields["logging_pod"] != nil
      ? SplitRecord.line(of: fields) ?? whole : whole
    self = StoredLine(time: time, stream: stream, text: text ?? "", isUnreadable: text == nil).unwrapped
  }

  var unwrapped: StoredLine {
    let (text, labels) = CollectorWrapper.unwrapped(text)
    guard text.utf8.count != self.text.utf8.count else { return self }
    var line = self
    line.text = text
    if !labels.isEmpty { line.stream = Stream(labels: stream.labels.merging(labels) { $1 }) }
    return line
  }
}
