import Model
import Live
import Dispatch
import Reading
import Synchronization

/// Keeps a file for each incident, so that the next run knows it and delivers what still waits.
///
/// Files are written on a queue of their own: a disk that hangs must delay no alert for long.
final class IncidentStore: Sendable {
  /// What is remembered of an incident that is over and told; its file has the rest.
  private struct Evicted {
    var startedAt: Instant
    var reported: ReportedIncident?
  }

  private struct Content {
    /// The incidents that may still change, and those whose files are not written yet.
    var records: [String: IncidentRecord] = [:]
    /// The others.
    var evicted: [String: Evicted] = [:]
    /// Whether nobody needs the records of the last run any more.
    var isReleased = false
    /// How often incidents have changed since their files were written, by id.
    var changed: [String: Int] = [:]
    var isScheduled = false
    /// Whether the last write failed.
    var isFailing = false

    /// If there are more than so many incidents that are over, shelves the one that began first, and returns it.
    mutating func evictOldest(beyond count: Int) -> TrackedIncident? {
      let over = records.values.filter(\.isDone)
      guard over.count > count else { return nil }
      let oldest = over.min { $0.incident.incident.startedAt < $1.incident.incident.startedAt }
      if let oldest { evict(oldest) }
      return oldest?.incident
    }

    /// Shelves an incident that is over and told, unless the records of the last run are still needed.
    mutating func evict(_ id: String) {
      if isReleased, let record = records[id], record.isDone { evict(record) }
    }

    /// Keeps only what decides about an incident's future.
    private mutating func evict(_ record: IncidentRecord) {
      let id = record.incident.id
      evicted[id] = Evicted(startedAt: record.incident.incident.startedAt, reported: record.reported)
      records[id] = nil
    }

    mutating func deleteOldest(limit: Int) {
      let surplus = records.count + evicted.count - limit
      guard surplus > 0 else { return }
      for (id, _) in evicted.sorted(by: { $0.value.startedAt < $1.value.startedAt }).prefix(surplus) {
        evicted[id] = nil
        changed[id, default: 0] += 1
      }
    }
  }

  /// Closed incidents beyond this number are forgotten, the oldest first.
  private static let limit = 1000
  /// An alert waits at most so many milliseconds for the disk.
  private static let longestWait = 2000

  private let folder: String
  private let warn: @Sendable (String) -> Void
  private let content = Mutex(Content())
  private let queue = DispatchQueue(label: "incidents")

  /// The earliest incidents of the last run, about which nothing can be new.
  let archive: IncidentArchive

  /// Reads the files of the last run; sets aside those that cannot be read, and complains about them.
  ///
  /// Of the incidents that are over, the latest `recent` stay unpacked.
  init(folder: StateFolder, recent: Int, warn: @escaping @Sendable (String) -> Void) {
    self.folder = folder.incidents
    self.warn = warn
    var archive = IncidentArchive()
    for name in (try? FileContents.names(inFolder: folder.incidents)) ?? [] where name.hasSuffix(".json") {
      let path = "\(folder.incidents)/\(name)"
      do {
        let record = try IncidentRecord(try FileContents.decompressed(path))
        let old = content.withLock { content in
          content.records[record.incident.id] = record
          return content.evictOldest(beyond: recent)
        }
        if let old, !old.isWithdrawn { archive.add(old.incident) }
      } catch {
        System.move(path, to: path + ".unreadable")
        warn("\(path) cannot be read, and is now \(name).unreadable. Its incident may be told again.")
      }
    }
    self.archive = archive
  }

  /// What the last run has left, until `release` is called; in the order in which the incidents began.
  var records: [IncidentRecord] {
    content.withLock { $0.records.values.sorted { $0.incident.incident.startedAt < $1.incident.incident.startedAt } }
  }

  /// Lets go of the incidents that are over, now and later: their files have them.
  func release() {
    content.withLock { content in
      content.isReleased = true
      for id in content.records.keys where content.changed[id] == nil { content.evict(id) }
    }
  }

  /// Notes an incident and what was told about it.
  func note(_ incident: TrackedIncident, reported: ReportedIncident?) {
    change(incident.id) { record in
      record = record ?? IncidentRecord(incident)
      record?.incident = incident
      record?.reported = reported
    }
  }

  /// Notes which notices about an incident still wait for a receiver.
  func persist(_ notices: [Alert], for receiver: String, about id: String) {
    // Of an incident that has no record in memory, no notice waits.
    if notices.isEmpty, content.withLock({ $0.records[id] == nil }) { return }
    let reported = content.withLock { $0.evicted[id]?.reported }
    change(id) { record in
      if record == nil, let notice = notices.first {
        record = IncidentRecord(notice.notice.incident)
        record?.reported = reported
      }
      record?.waiting[receiver] = notices.isEmpty ? nil : notices
    }
  }

  /// Waits until an incident's file is up to date, but not for long.
  func waitUntilWritten(_ id: String) async {
    for _ in 0..<Self.longestWait / 5 where content.withLock({ $0.changed[id] != nil }) {
      try? await Task.sleep(for: .milliseconds(5))
    }
  }

  /// Writes all files; gives up after some seconds if the disk hangs.
  func finish() {
    let done = DispatchSemaphore(value: 0)
    queue.async { [self] in
      write()
      done.signal()
    }
    _ = done.wait(timeout: .now() + 5)
  }

  private func change(_ id: String, _ body: (inout IncidentRecord?) -> Void) {
    let mustSchedule = content.withLock { content in
      body(&content.records[id])
      content.evicted[id] = nil
      content.changed[id, default: 0] += 1
      defer { content.isScheduled = true }
      return !content.isScheduled
    }
    if mustSchedule { queue.asyncAfter(deadline: .now() + .milliseconds(20)) { [self] in write() } }
  }

  private func write() {
    let records = content.withLock { content in
      content.isScheduled = false
      content.deleteOldest(limit: Self.limit)
      return content.changed.map { (id: $0.key, changes: $0.value, record: content.records[$0.key]) }
    }
    for (id, changes, record) in records {
      let failure = write(record, id)
      let isNewFailure = content.withLock { content in
        // It may have changed again meanwhile.
        if content.changed[id] == changes {
          content.changed[id] = nil
          if failure == nil { content.evict(id) }
        }
        defer { content.isFailing = failure != nil }
        return failure != nil && !content.isFailing
      }
      if isNewFailure, let failure { warn("\(folder): \(failure). After a restart, incidents may be told again.") }
    }
  }

  /// Writes or deletes an incident's file; returns why that failed.
  private func write(_ record: IncidentRecord?, _ id: String) -> String? {
    let path = "\(folder)/\(ReportDirectory.fileName(id)).json"
    guard let record else {
      System.delete(path)
      return nil
    }
    do {
      try System.keepFile(path, with: try record.bytes)
      return nil
    } catch {
      return "\(error)"
    }
  }
}
