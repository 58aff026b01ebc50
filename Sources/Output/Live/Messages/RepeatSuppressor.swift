import Model

/// Suppresses repeated lines, so that an outage of an hour is not printed as thousands of equal errors.
package struct RepeatSuppressor {
  /// When a message was last printed, and how often it was suppressed since.
  private struct Printed {
    var at: Instant
    var suppressed = 0
  }

  /// By source, component and message.
  private var printed: [[String]: Printed] = [:]
  /// The last printed state of each incident.
  private var states: [String: String] = [:]

  /// Seconds of log time during which a repeated message is only counted.
  private static let pause = 60.0
  /// Upper bound on remembered messages; after a reset, some lines are printed again.
  private static let limit = 1_000

  package init() {}

  /// The message as a line; nil if it repeats a recent one.
  package mutating func line(of message: LiveMessage) -> String? {
    switch message {
    case .phase: message.line
    case .incident(let notice): hasChanged(notice) ? message.line : nil
    case .event(let event): repeatSuffix(on: event).map { message.line + $0 }
    }
  }

  private mutating func hasChanged(_ notice: IncidentNotice) -> Bool {
    if states.count >= Self.limit { states.removeAll() }
    return states.updateValue(notice.state, forKey: notice.incident.id) != notice.state || notice.action != .revised
  }

  /// How many equal events were suppressed since the last one; nil if this one is to be suppressed, too.
  private mutating func repeatSuffix(on event: LiveEvent) -> String? {
    let message = [event.source, event.event.component.name, event.event.message]
    if let last = printed[message], abs(event.at.seconds(since: last.at)) < Self.pause {
      printed[message]?.suppressed += 1
      return nil
    }
    if printed.count >= Self.limit { printed.removeAll() }
    let last = printed.updateValue(Printed(at: event.at), forKey: message)
    return last.map { $0.suppressed > 0 ? "  (×\($0.suppressed + 1) since \($0.at.timeOfDay))" : "" } ?? ""
  }
}
