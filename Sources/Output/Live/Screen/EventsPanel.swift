import Model
import Reporting

/// The latest events, the newest at the bottom.
struct EventsPanel {
  let screen: LiveScreen

  /// Exactly `count` lines, or none if there is no room for a heading and one event.
  func lines(_ count: Int) -> [ScreenLine] {
    guard count >= 2 else { return [] }
    let events = screen.view.events(of: screen.state)
    var result = [heading(events.count)]
    let chosen = events.count - 1 - screen.view.distance
    let isPaused = screen.view.frozen != nil
    let hasDetail = isPaused && screen.view.isExpanded && events.indices.contains(chosen)
    let detail = hasDetail ? detail(events[chosen], upTo: max(1, count / 2)) : []
    let room = max(1, count - 1 - detail.count)
    let end = max(min(events.count, chosen + 1 + room / 3), min(events.count, room))
    let visible = isPaused ? end : events.count
    for index in max(0, visible - room)..<visible {
      let isChosen = isPaused && index == chosen
      result.append(line(events[index], isChosen: isChosen))
      if isChosen { result += detail }
    }
    while result.count < count { result.append(screen.line()) }
    return result
  }

  private func heading(_ count: Int) -> ScreenLine {
    let only = screen.view.component.map { "only \($0), " } ?? ""
    let unrecognized = screen.state.unrecognizedLines
    let rest = unrecognized > 0 ? ", \(unrecognized) not recognised" : ""
    return screen.heading("LINES", "\(only)\(count) shown, \(screen.state.lines) lines read\(rest)")
  }

  private func line(_ event: LiveEvent, isChosen: Bool) -> ScreenLine {
    let style: Style = isChosen ? .selected : event.isRoutine ? .faint : .plain
    let time = event.at.timeOfDay.prefix(isWide ? 12 : 8)
    var line = screen.line("\(time) ", isChosen ? .selected : .faint)
    line.add(event.member ?? event.source, column: placeWidth, style)
    if isWide { line.add(event.event.kind.rawValue, column: 24, style) }
    line.add(Self.message(of: event), style)
    return line
  }

  /// Whether there is room for milliseconds and the kind of event.
  private var isWide: Bool { screen.size.columns >= 100 }
  private var placeWidth: Int { isWide ? 14 : 9 }

  /// Log levels as components print them before the message.
  private static let levels = [
    " INFO: ", " WARNING: ", " ERROR: ", " CRITICAL: ", " LOG:  ", " ERROR:  ", " FATAL:  ", " PANIC:  ", "] LOG ",
    "] WARNING ", "] ERROR ",
  ]
  /// How the prefixes of syslog and HAProxy begin and end.
  private static let prefixes = [("<", "]: "), ("[NOTICE]", " : "), ("[WARNING]", " : "), ("[ALERT]", " : ")]

  /// The line without its time and level, since the screen shows the time itself.
  private static func message(of event: LiveEvent) -> String {
    let text = event.event.text
    // PgBouncer names the connection before the message, which would leave no room for it.
    if event.event[.pointer] != nil, let peer = event.event[.peer], let found = text.firstRange(of: "@\(peer) ") {
      return String(text[found.upperBound...])
    }
    // In etcd's records, the message stands behind time, logger and caller.
    if text.hasPrefix("{"), let key = text.firstRange(of: #""msg":"#) { return String(text[key.upperBound...]) }
    let beginning = text.prefix(72)
    for (start, end) in prefixes where beginning.hasPrefix(start) {
      if let found = beginning.firstRange(of: end) { return String(text[found.upperBound...]) }
    }
    guard let level = levels.lazy.compactMap({ beginning.firstRange(of: $0) }).first else { return text }
    return String(text[level.upperBound...].drop { $0 == " " })
  }

  /// The whole line of the selected event, and the fields that the parser found in it.
  private func detail(_ chosen: LiveEvent, upTo limit: Int) -> [ScreenLine] {
    let event = chosen.event
    let head = "\(chosen.source):\(event.line)  \(event.component.name)  \(event.message)  \(chosen.at.zonedText)"
    let width = screen.size.columns - 4
    let fields = event.fields.all.map { "\($0.field.rawValue)=\($0.value)" }.joined(separator: "  ")
    let parts =
      [head] + visible(event.text, wrappedTo: width) + (fields.isEmpty ? [] : visible(fields, wrappedTo: width))
    return parts.prefix(limit).map { part in
      var line = screen.line("   │ ", .faint)
      line.add(part)
      return line
    }
  }
}
