import Model

/// What one receiver still has to be told, in order for each incident.
///
/// A newer notice takes the place of one that was not tried yet, except that the beginning of an incident is always told
/// before its end. A notice that was tried stays as it is: the receiver may have it, and knows it again by its key.
struct DeliveryQueue: Sendable {
  private struct Item: Sendable {
    var alert: Alert
    /// Not to be tried before this uptime, in seconds.
    var due: Double
  }

  /// The notices about one incident; there is at least one.
  private struct Entry: Sendable {
    var items: [Item]
    var backoff: Backoff
    /// When the first one was first tried; nil if it was not.
    var triedAt: Double?
    /// Not to be tried again before this uptime.
    var retryAt = -Double.infinity
    var isBusy = false

    var due: Double { max(items.first?.due ?? .infinity, retryAt) }
  }

  private let limit: Int
  private let backoff: Backoff
  private var entries: [String: Entry] = [:]
  /// The number of notices that were dropped because too many incidents were waiting.
  private(set) var dropped = 0

  init(limit: Int, backoff: Backoff = Backoff()) {
    self.limit = limit
    self.backoff = backoff
  }

  /// The number of notices.
  var count: Int { entries.values.reduce(0) { $0 + $1.items.count } }

  /// The notices about an incident that wait.
  func notices(about id: String) -> [Alert] { entries[id]?.items.map(\.alert) ?? [] }

  /// When the next notice is due; nil if none waits.
  var nextDue: Double? { entries.values.lazy.filter { !$0.isBusy }.map(\.due).min() }

  /// When the first notice about an incident was first tried.
  func triedAt(_ id: String) -> Double? { entries[id]?.triedAt }

  /// Adds a notice, not to be tried before an uptime.
  mutating func add(_ new: Alert, due: Double) {
    var entry = entries[new.id] ?? Entry(items: [], backoff: backoff)
    let fixed = entry.triedAt == nil ? 0 : 1
    var waiting = Array(entry.items.dropFirst(fixed))
    // An end that was not told is none if the incident goes on.
    if !new.isOver { waiting.removeAll { $0.alert.isOver } }
    if let last = waiting.last, last.alert.isOver == new.isOver {
      waiting[waiting.count - 1].alert = new.replacing(last.alert)
    } else {
      waiting.append(Item(alert: new, due: due))
    }
    // What turned out to be no incident before anybody was told of it wakes nobody.
    if fixed == 0, new.isWithdrawn, waiting.first?.alert.isOpening == true { waiting = [] }
    entry.items = entry.items.prefix(fixed) + waiting
    entries[new.id] = entry.items.isEmpty ? nil : entry
    if entries.count > limit { dropOldest(except: new.id) }
  }

  /// The next notice to try, which stays in the queue; nil if none is due.
  mutating func next(at now: Double) -> Alert? {
    let due = entries.filter { !$0.value.isBusy && $0.value.due <= now }.min { $0.value.due < $1.value.due }
    guard let (id, waiting) = due else { return nil }
    var entry = waiting
    entry.isBusy = true
    entry.triedAt = entry.triedAt ?? now
    entries[id] = entry
    return entry.items.first?.alert
  }

  /// The first notice of an incident is done with.
  mutating func finish(_ id: String) {
    let rest = Array(entries[id]?.items.dropFirst() ?? [])
    entries[id] = rest.isEmpty ? nil : Entry(items: rest, backoff: backoff)
  }

  /// The first notice of an incident failed, and is tried again after a pause of at most `longest` seconds.
  mutating func retry(_ id: String, at now: Double, longest: Double = .infinity) {
    let pause = entries[id]?.backoff.next() ?? 0
    entries[id]?.retryAt = now + min(pause, longest)
    entries[id]?.isBusy = false
  }

  /// The receiver answers: nothing waits any more because of a failed attempt.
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

  /// Drops the oldest incident that is over and of which the receiver knows nothing, otherwise the oldest.
  private mutating func dropOldest(except new: String) {
    let old = entries.filter { $0.key != new && !$0.value.isBusy }
    let unknown = old.filter { _, entry in
      entry.items.first?.alert.isOpening == true && entry.items.last?.alert.isOver == true
    }
    let oldest = (unknown.isEmpty ? old : unknown).min { left, right in
      guard let first = left.value.items.first, let second = right.value.items.first else { return false }
      return first.alert.incident.startedAt < second.alert.incident.startedAt
    }
    guard let oldest else { return }
    dropped += oldest.value.items.count
    entries[oldest.key] = nil
  }
}
