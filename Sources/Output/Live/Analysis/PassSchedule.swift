/// Limits analysis passes to a share of the time, however many lines arrive.
struct PassSchedule: Sendable {
  /// Uptime at which the next pass should begin; nil if there are no new events.
  private(set) var due: Double?

  private let options: LiveOptions
  private var earliest = -Double.infinity
  private(set) var isPassRunning = false
  /// Whether a notable event arrived during the pass; nil if no event arrived.
  private var pending: Bool?

  init(_ options: LiveOptions) {
    self.options = options
  }

  /// Call for new events; `isNotable` is false if all of them are routine.
  mutating func note(isNotable: Bool, uptime: Double) {
    guard !isPassRunning else {
      pending = (pending ?? false) || isNotable
      return
    }
    let wanted = isNotable ? uptime : uptime + options.routineInterval
    due = min(due ?? .infinity, max(wanted, earliest))
  }

  mutating func begin(uptime: Double) {
    isPassRunning = true
    due = nil
    pending = nil
    earliest = uptime + options.interval
  }

  mutating func end(took seconds: Double, uptime: Double) {
    isPassRunning = false
    earliest = max(earliest, uptime + seconds * options.pause)
    if let isNotable = pending.take() { note(isNotable: isNotable, uptime: uptime) }
  }
}
