import Foundation
import Model

/// Writes a scenario's lines as its components and its framing print them.
struct ScenarioLog {
  let scenario: Scenario

  /// Every log begins at the same moment.
  static let start = Instant(rfc3339: "2026-05-12T10:00:00Z") ?? .undated

  /// One line of the log, before it is written.
  private struct Entry {
    var seconds: Double
    /// How far the source's clock is ahead, in seconds.
    var skew: Double
    var order: Int
    var source: String
    var component: String
    var process: String
    var level: String?
    var message: String

    var instant: Instant { ScenarioLog.start.advanced(bySeconds: seconds + skew) }
  }

  /// The files of the log, by name.
  func files() -> [String: String] {
    var files: [String: String] = [:]
    for entry in scenario.lines.enumerated().flatMap({ entries(of: $0.element, order: $0.offset) })
      .sorted(by: { ($0.seconds, $0.order) < ($1.seconds, $1.order) })
    {
      for line in body(of: entry).components(separatedBy: "\\n") {
        let (name, text) = framed(line, entry)
        files[name, default: ""] += text + "\n"
      }
    }
    guard scenario.value("framing") == "newest first" else { return files }
    return files.mapValues { $0.split(separator: "\n").reversed().joined(separator: "\n") + "\n" }
  }

  private func entries(of line: String, order: Int) -> [Entry] {
    let words = line.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: true).map(String.init)
    guard words.count == 4 else { return [] }
    let component = words[2].split(separator: ":", maxSplits: 1).map(String.init)
    let process = component[0].split { $0 == "[" || $0 == "]" }.map(String.init)
    let time = words[0].split(separator: "^", maxSplits: 1).map(String.init)
    return instants(time[0]).map { seconds in
      Entry(
        seconds: seconds * scenario.slowness,
        skew: time.count > 1 ? Double(time[1]) ?? 0 : 0,
        order: order,
        source: words[1],
        component: process[0],
        process: process.count > 1 ? process[1] : "4100",
        level: component.count > 1 ? component[1] : nil,
        message: words[3].replacing("{n}", with: "\(100 + Int(seconds))")
      )
    }
  }

  /// `12.5`, or `0..60/10` for each ten seconds of a minute.
  private func instants(_ text: String) -> [Double] {
    guard let dots = text.firstRange(of: ".."), let slash = text.firstIndex(of: "/") else { return [Double(text) ?? 0] }
    let from = Double(text[..<dots.lowerBound]) ?? 0
    let to = Double(text[dots.upperBound..<slash]) ?? 0
    let step = Double(text[text.index(after: slash)...]) ?? 1
    return Array(stride(from: from, through: to + 1e-9, by: step))
  }

  /// The line as the component prints it.
  private func body(of entry: Entry) -> String {
    let stamp = entry.instant.rfc3339
    let date = stamp.prefix(10)
    let time = stamp.dropFirst(11).prefix(8)
    let fraction = stamp.dropFirst(20).prefix(3)
    let message = entry.message
    switch entry.component {
    case "patroni": return "\(date) \(time),\(fraction) \(entry.level ?? "INFO"): \(message)"
    case "postgres": return "\(date) \(time).\(fraction) UTC [\(entry.process)] \(entry.level ?? "LOG"):  \(message)"
    case "pgbouncer": return "\(date) \(time).\(fraction) UTC [1] \(entry.level ?? "LOG") \(message)"
    case "haproxy": return "<133>May 12 \(time) haproxy[8]: \(message)"
    case "haproxy-stderr": return "[\(entry.level ?? "WARNING")]  (8) : \(message)"
    case "monitor": return "[\(time)] \(message)"
    case "app": return "\(date) \(time).\(fraction) \(entry.level ?? "INFO") \(message)"
    case "etcd33": return "\(date) \(time).\(fraction)000 \(entry.level ?? "I") | \(message)"
    case "etcd": return etcdLine(message, level: entry.level ?? "info", stamp: stamp)
    default: return message
    }
  }

  /// A JSON record; what stands in braces after the words are its further keys.
  private func etcdLine(_ message: String, level: String, stamp: String) -> String {
    let parts = message.split(separator: "{", maxSplits: 1).map(String.init)
    let words = parts[0].trimmingCharacters(in: [" "])
    let keys = parts.count > 1 ? ",\(parts[1])" : "}"
    return #"{"level":"\#(level)","ts":"\#(stamp)","caller":"raft/raft.go:1","msg":"\#(words)"\#(keys)"#
  }

  /// The line with what a runtime or collector puts around it, and the file that it stands in.
  private func framed(_ line: String, _ entry: Entry) -> (file: String, text: String) {
    let outer = entry.instant.rfc3339.dropLast() + "000"
    guard entry.source != "-" else {
      return (scenario.value("framing") == "journald" ? "journal.log" : "compose.log", line)
    }
    switch scenario.value("framing") {
    case "files": return ("\(entry.source).log", line)
    case "no names": return ("all.log", line)
    case "kubectl": return ("kubectl.log", "[pod/\(entry.source)/postgres] \(outer)000Z \(line)")
    case "timestamps": return ("compose.log", "\(entry.source)  | \(outer)000Z \(line)")
    case "journald":
      let isBare = ["haproxy", "systemd", "kernel"].contains(entry.component)
      let text = isBare ? entry.message : line
      return ("journal.log", "\(outer)+00:00 \(entry.source) \(program(entry.component)): \(text)")
    default: return ("compose.log", "\(entry.source)  | \(line)")
    }
  }

  private func program(_ component: String) -> String {
    switch component {
    case "patroni", "postgres": (scenario.value("unit") ?? "patroni") + "[812]"
    case "haproxy", "haproxy-stderr": "haproxy[8]"
    case "pgbouncer": "pgbouncer[9]"
    case "etcd", "etcd33": "etcd[10]"
    case "systemd": "systemd[1]"
    case "monitor": "monitor[77]"
    default: component
    }
  }
}
