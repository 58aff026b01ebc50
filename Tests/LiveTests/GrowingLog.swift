import Foundation
@testable import Live
import Model
import TestSupport

/// A real log from `Tests/Chaos`, as it stood at any moment while it was written.
struct GrowingLog {
  private static let folder = Repository.root.appendingPathComponent("Tests/Chaos")
  static let names = ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []).filter {
    $0.hasPrefix("seed-")
  }.sorted()

  /// A line without a time has that of the line before it.
  private var lines: [(at: Instant, text: String)] = []

  init(_ name: String) throws {
    var now = Instant(milliseconds: 0)
    for line in try runTool(["gzip", "-dc", "\(Self.folder.path)/\(name)/compose.log.gz"]).output.split(separator: "\n")
    {
      let stamp = line.drop { $0 != "|" }.prefix(60).drop { $0 != "2" }.prefix(19).map { $0 == " " ? "T" : $0 }
      now = Instant(rfc3339: String(stamp) + "Z") ?? now
      lines.append((now, String(line)))
    }
  }

  /// Every few seconds from the first incident on.
  func moments(in whole: Report) -> [Instant] {
    guard let first = whole.incidents.first?.startedAt, let last = whole.input.lastAt else { return [] }
    return stride(from: 0, through: last.seconds(since: first), by: 7).map { first + $0 }
  }

  /// What `tail` makes of the lines up to an instant, or of all.
  func state(upTo end: Instant? = nil) -> LiveState {
    var run = LiveRun()
    run.feed(Array(lines.filter { $0.at <= end ?? $0.at }.map { $0.text + "\n" }.joined().utf8))
    run.finish()
    return run.analysis.state
  }

  /// The same with three messages of a member's PostgreSQL; nil if that logs to files, and so cannot print them here.
  func adding(_ message: String, to member: String, at start: Instant) -> GrowingLog? {
    guard let beat = lines.first(where: { $0.text.contains("I am (\(member))") }) else { return nil }
    let prefix = beat.text.prefix { $0 != "|" } + "| "
    guard lines.contains(where: { $0.text.hasPrefix(prefix) && $0.text.contains("ready to accept") }),
      let place = lines.lastIndex(where: { $0.text.hasPrefix(prefix) && $0.at <= start })
    else { return nil }
    let hasOuterTime = beat.text.dropFirst(prefix.count + 10).hasPrefix("T")
    let added = (0..<3).map { number in
      let at = start + Double(number) / 2
      let time = at.rfc3339.dropLast().replacing("T", with: " ")
      return (at: at, text: "\(prefix)\(hasOuterTime ? at.rfc3339 + " " : "")\(time) UTC [\(9000 + number)] \(message)")
    }
    var log = self
    log.lines.insert(contentsOf: added, at: place + 1)
    return log
  }
}
