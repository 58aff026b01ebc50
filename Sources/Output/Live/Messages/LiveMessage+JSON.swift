public import Model
import Reporting

extension LiveMessage {
  /// The message as a JSON object, with `null` for what is not known; `report` has the plan.
  public func json(in report: Report?) -> JSONValue {
    switch self {
    case .event(let event): event.json
    case .phase(let notice): notice.json
    case .incident(let notice): notice.json(in: report)
    }
  }
}

extension LiveEvent {
  fileprivate var json: JSONValue {
    [
      "type": "event",
      "revision": .integer(revision),
      "at": .string(at.rfc3339),
      "source": .string(source),
      "line": .integer(event.line),
      "member": .text(member),
      "component": .string(event.component.name),
      "role": .string(event.component.role.rawValue),
      "kind": .string(event.kind.rawValue),
      "message": .string(event.message),
      "level": event.level.map { .string($0.name) } ?? .null,
      "fields": .object(event.fields.all.map { JSONMember($0.field.rawValue, .string($0.value)) }),
      "text": .string(event.text),
    ]
  }
}

extension PhaseNotice {
  fileprivate var json: JSONValue {
    [
      "type": "phase",
      "incident": .string(incidentID),
      "revision": .integer(revision),
      "state": phase.to == nil ? "running" : "ended",
      "name": .string(phase.name.rawValue),
      "member": .text(phase.member),
      "from": .string(phase.from.rfc3339),
      "to": .instant(phase.to),
      "duration_s": phase.duration.map(JSONValue.number) ?? .null,
      "uncertainty_s": .number(phase.uncertainty),
      "explanation": .string(phase.explanation),
    ]
  }
}

extension IncidentNotice {
  fileprivate func json(in report: Report?) -> JSONValue {
    let subject = incident.incident
    let advice = report?.advice(for: subject) ?? []
    return [
      "type": "incident",
      "action": .string(action.rawValue),
      "id": .string(incident.id),
      "revision": .integer(incident.revision),
      "withdrawn": .boolean(incident.isWithdrawn),
      "merged_into": .text(incident.mergedInto),
      "report_id": .string(subject.id),
      "key": .text(subject.key),
      "kind": .string(subject.kind.rawValue),
      "status": .string(subject.status.rawValue),
      "severity": .string(subject.severity.rawValue),
      "title": .string(subject.title),
      "summary": .string(subject.summary),
      "started_at": .string(subject.startedAt.rfc3339),
      "ended_at": .instant(subject.endedAt),
      "root_cause": .string(subject.rootCause.code.rawValue),
      "root_cause_member": .text(subject.rootCause.member),
      "confidence": .number(subject.rootCause.confidence),
      "old_primary": .text(subject.oldPrimary),
      "new_primary": .text(subject.newPrimary),
      "write_outage_s": subject.impact.writeOutage?.statedDuration.map(JSONValue.number) ?? .null,
      "total_write_outage_s": subject.impact.secondsWithoutWrites.map(JSONValue.number) ?? .null,
      "lost_writes": .string(subject.impact.lostWrites.verdict.rawValue),
      "findings": .array(subject.findings.map { .string($0.code.rawValue) }),
      "remedies": .array(advice.map { .string($0.code.rawValue) }),
      "commands": .array((advice.first?.commands ?? []).map(JSONValue.string)),
    ]
  }
}

extension JSONValue {
  fileprivate static func text(_ text: String?) -> JSONValue { text.map(JSONValue.string) ?? .null }

  fileprivate static func instant(_ instant: Instant?) -> JSONValue { text(instant?.rfc3339) }
}
