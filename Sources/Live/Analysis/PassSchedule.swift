/// Decides when the next look begins.
///
/// Looks are limited to a share of the time, however many lines arrive.
struct PassSchedule: Sendable {
  /// When the next look should begin, as uptime in seconds; nil if there is nothing new.
  private(set) var due: Double?

  private let options: LiveOptions
  private var earliest = -Double.infinity
  private(set) var isPassRunning = false
  /// Whether events that arrived during a look include more than routine; nil if none arrived.
  private var pending: Bool?

  init(_ options: LiveOptions) {
    self.options = options
  }

  /// New events have arrived; `isNews` if they include more than routine.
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
    if let pending { note(isNotable: pending, uptime: uptime) }
    pending = nil
  }
}
