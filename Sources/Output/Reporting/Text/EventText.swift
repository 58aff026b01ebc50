package import Diagnosis
package import Model

/// Prints events as lines with aligned columns.
package struct EventText {
  private let sources: [String]
  private let redactor: Redactor
  private var widths = (place: 0, component: 0, kind: 0)

  package init(events: [TimedEvent], sources: [Source], redactor: Redactor) {
    self.redactor = redactor
    self.sources = sources.map { visible($0.name) }
    for event in events.lazy.map(\.event) {
      widths.place = max(widths.place, Self.place(of: event, self.sources).count)
      widths.component = max(widths.component, event.component.name.count)
      widths.kind = max(widths.kind, event.kind.rawValue.count)
    }
    widths.place = min(widths.place, 40)
  }

  /// Such as `2025-08-10T21:57:43.740Z  pg2:57  patroni  leader.acquired  2025-08-10 21:57:43,740 INFO: promoted …`.
  package func line(_ timed: TimedEvent) -> String {
    let event = timed.event
    return [
      timed.at.zonedText,
      Self.place(of: event, sources).padded(to: widths.place),
      visible(event.component.name).padded(to: widths.component),
      event.kind.rawValue.padded(to: widths.kind),
      visible(redactor.redacted(event).text),
    ]
    .joined(separator: "  ")
  }

  private static func place(of event: Event, _ sources: [String]) -> String {
    let name = sources.indices.contains(event.source.index) ? sources[event.source.index] : "?"
    return "\(name):\(event.line)"
  }
}

extension TimedEvent {
  /// The event as a JSON object with the same keys for every event; unknown values are null.
  package func json(source: String, member: String?, redactor: Redactor) -> JSONValue {
    let event = redactor.redacted(event)
    let fields = event.fields.all.map { JSONMember($0.field.rawValue, .string($0.value)) }
    return .object([
      JSONMember("at", .string(at.rfc3339)),
      JSONMember("uncertainty_s", .number(uncertainty)),
      JSONMember("source", .string(source)),
      JSONMember("line", .integer(event.line)),
      JSONMember("member", member.map(JSONValue.string) ?? .null),
      JSONMember("component", .string(event.component.name)),
      JSONMember("role", .string(event.component.role.rawValue)),
      JSONMember("kind", .string(event.kind.rawValue)),
      JSONMember("message", .string(event.message)),
      JSONMember("level", event.level.map { .string($0.name) } ?? .null),
      JSONMember("pid", event.processID.map(JSONValue.integer) ?? .null),
      JSONMember("fields", .object(fields)),
      JSONMember("text", .string(event.text)),
    ])
  }
}
