import Dispatch
import Platform

/// Packs a bundle for each incident from the lines in the journal.
package struct BundleFolder {
  let path: String
  /// The folder of `journal`.
  let lines: String
  let journal: LineJournal
  /// Options with which the lines are read, such as time zones.
  let options: [String]
  let warn: @Sendable (String) -> Void
  /// Uptime at which each incident is packed, by id.
  private(set) var due: [String: Double] = [:]
  private let queue = DispatchQueue(label: "bundles")

  /// Seconds to wait after a change, so that the lines about it have arrived.
  private static let delay = 60.0
  /// In seconds.
  private static let timeout = 600

  /// Each change postpones the incident's bundle.
  package mutating func note(_ incident: TrackedIncident, uptime: Double) {
    due[incident.id] = incident.isWithdrawn ? nil : uptime + Self.delay
  }

  /// Packs the bundles that are due, in the background.
  package mutating func pack(uptime: Double) {
    for id in due.filter({ $0.value <= uptime }).keys.sorted() {
      due[id] = nil
      queue.async { [self] in pack(id) }
    }
  }

  /// Packs all pending bundles, and waits up to a minute for them.
  package mutating func finish() {
    pack(uptime: .infinity)
    queue.wait(seconds: 60) {}
  }

  private func pack(_ id: String) {
    guard journal.waitUntilWritten() else { return warn("\(path): the disk does not respond.") }
    let target = "\(path)/\(ReportDirectory.fileName(id)).tar.zst"
    do {
      var folder = try ScratchFolder()
      try JournalReader(folder: lines).export { try folder.append($1, to: "logs/\($0)") }
      let end = ShortProgram.run(
        "/proc/self/exe",
        ["bundle", "--output", target] + options + ["\(folder.path)/logs"],
        seconds: Self.timeout
      )
      if !end.isSuccess { warn("\(target) was not written: \(end.output)") }
    } catch {
      warn("\(target) was not written: \(error).")
    }
  }
}
