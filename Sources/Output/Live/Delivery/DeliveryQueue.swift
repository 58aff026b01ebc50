import Model

/// The undelivered alerts of one receiver, in order for each incident.
///
/// A newer alert replaces one that was not tried yet, but an incident's opening is always sent before its end. An alert
/// that was tried never changes, because the receiver may have it and deduplicates by key.
struct DeliveryQueue: Sendable {
  private struct Item: Sendable {
    var alert: Alert
    /// Uptime before which it is not tried.
    var due: Double
  }

  /// The alerts of one incident; never empty.
  private struct Entry: Sendable {
    var items: [Item]
    var backoff: Backoff
    /// Uptime of the first attempt at the first alert; nil before that.
    var triedAt: Double?
    var retryAt = -Double.infinity
    var isBusy = false

    var due: Double { max(items[0].due, retryAt) }
    var first: Alert { items[0].alert }
  }

  /// The most incidents with queued alerts.
  private let limit: Int
  private let backoff: Backoff
  private var entries: [String: Entry] = [:]
  /// The number of alerts dropped because the queue was full.
  private(set) var dropped = 0

  init(limit: Int = 1000, backoff: Backoff = Backoff()) {
    self.limit = limit
    self.backoff = backoff
  }

  var count: Int { entries.values.reduce(0) { $0 + $1.items.count } }

  func notices(about id: String) -> [Alert] { entries[id]?.items.map(\.alert) ?? [] }

  var nextDue: Double? { entries.values.lazy.filter { !$0.isBusy }.map(\.due).min() }

  func triedAt(_ id: String) -> Double? { entries[id]?.triedAt }

  mutating func add(_ new: Alert, due: Double) {
    var entry = entries[new.id] ?? Entry(items: [], backoff: backoff)
    let fixed = entry.triedAt == nil ? 0 : 1
    var waiting = Array(entry.items.dropFirst(fixed))
    // The incident has reopened, so its unsent end is obsolete.
    if !new.isOver { waiting.removeAll { $0.alert.isOver } }
    if let last = waiting.last, last.alert.isOver == new.isOver {
      waiting[waiting.count - 1].alert = new
      waiting[waiting.count - 1].alert.notice.action = last.alert.notice.action
    } else {
      waiting.append(Item(alert: new, due: due))
    }
    // An incident that was withdrawn before its opening was sent needs no alert.
    if fixed == 0, new.isWithdrawn, waiting.first?.alert.isOpening == true { waiting = [] }
    entry.items = entry.items.prefix(fixed) + waiting
    entries[new.id] = entry.items.isEmpty ? nil : entry
    if entries.count > limit { dropOldest(except: new.id) }
  }

  /// The next alert that is due; it stays queued until `finish` is called.
  mutating func next(at now: Double) -> Alert? {
    let due = entries.filter { !$0.value.isBusy && $0.value.due <= now }.min { $0.value.due < $1.value.due }
    guard let (id, entry) = due else { return nil }
    entries[id]?.isBusy = true
    entries[id]?.triedAt = entry.triedAt ?? now
    return entry.first
  }

  mutating func finish(_ id: String) {
    let rest = Array(entries[id]?.items.dropFirst() ?? [])
    entries[id] = rest.isEmpty ? nil : Entry(items: rest, backoff: backoff)
  }

  /// Schedules another attempt in at most `longest` seconds.
  mutating func retry(_ id: String, at now: Double, longest: Double = .infinity) {
    let pause = entries[id]?.backoff.next() ?? 0
    entries[id]?.retryAt = now + min(pause, longest)
    entries[id]?.isBusy = false
  }

  mutating func cancelBackoff() {
    for id in entries.keys { entries[id]?.retryAt = -.infinity }
  }

  /// Makes everything due.
  mutating func flush() {
    cancelBackoff()
    for (id, entry) in entries {
      entries[id]?.items = entry.items.map { Item(alert: $0.alert, due: -.infinity) }
    }
  }

  /// Drops the oldest closed incident whose opening is still queued, or else the oldest of all.
  private mutating func dropOldest(except new: String) {
    let old = entries.filter { $0.key != new && !$0.value.isBusy }
    let unknown = old.filter { $0.value.first.isOpening && $0.value.items.last?.alert.isOver == true }
    let candidates = unknown.isEmpty ? old : unknown
    let oldest = candidates.min { $0.value.first.incident.startedAt < $1.value.first.incident.startedAt }
    guard let oldest else { return }
    dropped += oldest.value.items.count
    entries[oldest.key] = nil
  }
}
