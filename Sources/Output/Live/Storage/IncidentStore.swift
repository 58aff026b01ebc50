import Model
import Dispatch
import Platform
import Reading
import Synchronization

/// Stores a file for each incident, so that the next run can resume it and deliver its queued alerts.
///
/// It writes on its own queue, so that a hanging disk delays alerts only briefly.
package final class IncidentStore: Sendable {
  /// What stays in memory of a closed incident whose alerts are delivered.
  private struct Evicted {
    var startedAt: Instant
    var reported: ReportedIncident?
  }

  private struct Content {
    /// The incidents that may still change, and those whose files are not written yet.
    var records: [String: IncidentRecord] = [:]
    var evicted: [String: Evicted] = [:]
    /// Whether the records of the last run have been restored and may be evicted.
    var isReleased = false
    /// How often incidents have changed since their files were written, by id.
    var changed: [String: Int] = [:]
    var isScheduled = false
    /// Whether the last write failed.
    var isFailing = false

    /// Evicts and returns the oldest finished incident if there are more than `count`.
    mutating func evictOldest(beyond count: Int) -> TrackedIncident? {
      let over = records.values.filter(\.isDone)
      guard over.count > count else { return nil }
      let oldest = over.min { $0.incident.incident.startedAt < $1.incident.incident.startedAt }
      if let oldest { evict(oldest) }
      return oldest?.incident
    }

    mutating func evict(_ id: String) {
      if isReleased, let record = records[id], record.isDone { evict(record) }
    }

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

  /// Closed incidents beyond this number are deleted, the oldest first.
  private static let limit = 1000
  /// Milliseconds that an alert waits for the disk at most.
  private static let longestWait = 2000

  private let folder: String
  private let warn: @Sendable (String) -> Void
  private let content = Mutex(Content())
  private let queue = DispatchQueue(label: "incidents")

  /// The oldest closed incidents of the last run.
  package let archive: IncidentArchive

  /// Loads the files of the last run; renames unreadable ones and warns about them.
  ///
  /// The latest `recent` closed incidents stay uncompressed.
  init(folder: StateFolder, recent: Int, warn: @escaping @Sendable (String) -> Void) {
    self.folder = folder.incidents
    self.warn = warn
    var archive = IncidentArchive()
    for name in (try? FileContents.names(inFolder: folder.incidents)) ?? [] where name.hasSuffix(".json") {
      let path = "\(folder.incidents)/\(name)"
      do {
        let record = try IncidentRecord.read(try FileContents.decompressed(path))
        let old = content.withLock { content in
          content.records[record.incident.id] = record
          return content.evictOldest(beyond: recent)
        }
        if let old, !old.isWithdrawn { archive.add(old.incident) }
      } catch {
        System.move(path, to: path + ".unreadable")
        warn("\(path) cannot be read, and is now \(name).unreadable. Its incident may be reported again.")
      }
    }
    self.archive = archive
  }

  /// The last run's records, ordered by start; complete only until `release` is called.
  package var records: [IncidentRecord] {
    content.withLock { $0.records.values.sorted { $0.incident.incident.startedAt < $1.incident.incident.startedAt } }
  }

  /// Allows finished incidents to be evicted from memory, since their files have them.
  package func release() {
    content.withLock { content in
      content.isReleased = true
      for id in content.records.keys where content.changed[id] == nil { content.evict(id) }
    }
  }

  func note(_ incident: TrackedIncident, reported: ReportedIncident?, to receivers: [String]) {
    change(incident.id) { record in
      record = record ?? IncidentRecord(incident: incident)
      record?.incident = incident
      record?.reported = reported
      record?.receivers = receivers
    }
  }

  /// Stores an incident's undelivered alerts for one receiver.
  func persist(_ notices: [Alert], for receiver: String, about id: String) {
    // An evicted incident has no queued alerts to clear.
    if notices.isEmpty, content.withLock({ $0.records[id] == nil }) { return }
    let reported = content.withLock { $0.evicted[id]?.reported }
    change(id) { record in
      if record == nil, let notice = notices.first {
        record = IncidentRecord(incident: notice.notice.incident, reported: reported)
      }
      record?.waiting[receiver] = notices.isEmpty ? nil : notices
    }
  }

  /// Gives up after `longestWait`.
  func waitUntilWritten(_ id: String) async {
    for _ in 0..<Self.longestWait / 5 where content.withLock({ $0.changed[id] != nil }) {
      try? await Task.sleep(for: .milliseconds(5))
    }
  }

  /// Writes all files; gives up after five seconds if the disk hangs.
  func finish() { queue.wait(seconds: 5) { [self] in write() } }

  private func change(_ id: String, _ body: (inout IncidentRecord?) -> Void) {
    let mustSchedule = content.withLock { content in
      body(&content.records[id])
      content.evicted[id] = nil
      content.changed[id, default: 0] += 1
      return !exchange(&content.isScheduled, with: true)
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
      if isNewFailure, let failure { warn("\(folder): \(failure). After a restart, incidents may be reported again.") }
    }
  }

  /// Writes or deletes an incident's file; returns the error, if any.
  private func write(_ record: IncidentRecord?, _ id: String) -> String? {
    let path = "\(folder)/\(ReportDirectory.fileName(id)).json"
    guard let record else {
      System.delete(path)
      return nil
    }
    do {
      try System.keepFile(path, with: Array((try JSONValue(encoding: record).line + "\n").utf8))
      return nil
    } catch {
      return "\(error)"
    }
  }
}
