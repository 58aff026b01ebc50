import Model
import Reporting

extension LiveMessage {
  /// The message as one line that is safe to print.
  public var line: String {
    switch self {
    case .event(let event): event.line
    case .phase(let notice): notice.line
    case .incident(let notice): notice.line
    }
  }
}

extension LiveEvent {
  /// `2025-08-10T21:57:43.740Z  pg2:42  patroni  leader.acquired  promoted self to leader …`.
  fileprivate var line: String {
    let correction = revision > 0 ? "(corrected) " : ""
    let place = visible("\(source):\(event.line)").padded(to: 14)
    let component = visible(event.component.name).padded(to: 10)
    let time = event.stamp == nil && !at.hasDay ? "-" : at.shown
    return
      "\(time.padded(to: 24))  \(place)  \(component)  \(event.kind.rawValue.padded(to: 24))  \(correction)\(visible(event.text))"
  }
}

extension PhaseNotice {
  /// `2025-08-10T21:57:43.597Z  PHASE ENDED     detection pg1: 20.0 s`.
  fileprivate var line: String {
    let name = visible(phase.label)
    guard let end = phase.to else { return "\(phase.from.shown)  PHASE BEGAN     \(name)" }
    let length = phase.duration.map { ": \(durationText($0))" } ?? ""
    return "\(end.shown)  PHASE ENDED     \(name)\(length)"
  }
}

extension IncidentNotice {
  fileprivate var line: String {
    let at = (action == .closed ? incident.incident.endedAt : nil) ?? incident.incident.startedAt
    let verb = incident.isWithdrawn ? "withdrawn" : action.rawValue
    return "\(at.shown)  INCIDENT \(verb.uppercased())  \(incident.id) r\(incident.revision)  \(state)"
  }

  /// The incident in a line.
  ///
  /// Many revisions do not change it.
  public var state: String {
    let subject = incident.incident
    let cause =
      subject.rootCause.code == .unknown ? "cause not known" : "cause \(words(of: subject.rootCause.code.rawValue))"
    return "\(subject.severity.rawValue), \(subject.status.rawValue): \(visible(subject.title)); \(cause)"
  }
}

extension Instant {
  /// Without a date if the log has none.
  fileprivate var shown: String { hasDay ? zonedText : timeOfDay }
}
