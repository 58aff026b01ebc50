import Live
import Dispatch

/// Packs a bundle for each incident from the lines that were kept.
struct BundleFolder {
  let path: String
  /// The folder of `journal`.
  let lines: String
  let journal: LineJournal
  /// Options with which the lines are read, such as time zones.
  let options: [String]
  let warn: @Sendable (String) -> Void
  /// The incidents to pack, by id, and when; as uptime in seconds.
  private(set) var due: [String: Double] = [:]
  private let queue = DispatchQueue(label: "bundles")

  /// So many seconds after a change, the lines about it have arrived.
  private static let delay = 60.0
  /// How long packing may take, in seconds.
  private static let timeout = 600

  /// An incident has changed; its bundle is packed again a minute after the last change.
  mutating func note(_ incident: TrackedIncident, uptime: Double) {
    due[incident.id] = incident.isWithdrawn ? nil : uptime + Self.delay
  }

  /// Begins to pack what is due.
  mutating func pack(uptime: Double) {
    for id in due.filter({ $0.value <= uptime }).keys.sorted() {
      due[id] = nil
      queue.async { [self] in pack(id) }
    }
  }

  /// Packs everything that was noted, and waits for it.
  mutating func finish() {
    pack(uptime: .infinity)
    let done = DispatchSemaphore(value: 0)
    queue.async { done.signal() }
    _ = done.wait(timeout: .now() + 60)
  }

  private func pack(_ id: String) {
    let written = DispatchSemaphore(value: 0)
    journal.afterWriting { written.signal() }
    guard written.wait(timeout: .now() + 30) == .success else { return warn("\(path): the disk does not respond.") }
    let target = "\(path)/\(ReportDirectory.fileName(id)).tar.zst"
    do {
      var folder = try ScratchFolder()
      try JournalExport(JournalReader(folder: lines)).write { try folder.append($1, to: "logs/\($0)") }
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
