public import Model

/// The incidents as traces in OTLP's JSON form (`opentelemetry-proto`, `trace/v1/trace.proto`), for Jaeger and Tempo.
///
/// Each incident is a trace. Its phases and the waits of the write outage are spans below the incident's own span, which has
/// the timeline as its events. Spans that are ongoing end with the log. Ids are derived from the incident's id, so that
/// the same report gives the same trace.
public func openTelemetryTrace(_ report: Report) -> String {
  let end = report.input.lastAt ?? report.incidents.compactMap(\.endedAt).max()
  let spans = report.withStoreName.incidents.flatMap {
    IncidentTrace(incident: $0, logEnd: end ?? $0.startedAt, store: report.store).spans
  }
  let resource: [JSONValue] = [
    attribute("service.name", report.cluster.name ?? "postgresql-cluster"),
    attribute("telemetry.sdk.name", report.generator.name),
  ]
  let scope: JSONValue = ["name": .string(report.generator.name), "version": .string(report.generator.version)]
  let scopeSpans: JSONValue = ["scope": scope, "spans": .array(spans)]
  let resourceSpans: JSONValue = ["resource": ["attributes": .array(resource)], "scopeSpans": [scopeSpans]]
  let value: JSONValue = ["resourceSpans": [resourceSpans]]
  return value.text
}

private func attribute(_ key: String, _ text: String) -> JSONValue {
  ["key": .string(key), "value": ["stringValue": .visible(text, limit: 4000)]]
}

private func attribute(_ key: String, _ number: Double) -> JSONValue {
  ["key": .string(key), "value": ["doubleValue": .number(number)]]
}

private func nanoseconds(_ instant: Instant) -> JSONValue { .string("\(max(0, instant.milliseconds))000000") }

private struct IncidentTrace {
  let incident: Incident
  let logEnd: Instant
  let store: StoreName

  var spans: [JSONValue] {
    [root] + incident.phases.enumerated().map(phase) + incident.downtime.enumerated().map(segment)
  }

  private var root: JSONValue {
    let attributes = [
      attribute("failscope.incident.id", incident.id),
      attribute("failscope.incident.kind", incident.kind.rawValue),
      attribute("failscope.incident.status", incident.status.rawValue),
      attribute("failscope.root_cause", incident.rootCause.code.rawValue),
      attribute("failscope.root_cause.confidence", incident.rootCause.confidence),
      attribute("failscope.old_primary", incident.oldPrimary ?? ""),
      attribute("failscope.new_primary", incident.newPrimary ?? ""),
    ]
    let isPlanned = incident.severity == .info
    let more = [
      JSONMember("events", .array(incident.timeline.map(event))),
      JSONMember("status", ["code": isPlanned ? 1 : 2, "message": .visible(incident.summary, limit: 2000)]),
    ]
    return span(nil, incident.title, from: incident.startedAt, to: incident.endedAt, attributes, more: more)
  }

  private func phase(_ index: Int, _ phase: Phase) -> JSONValue {
    let attributes = [
      attribute("failscope.phase", phase.name.rawValue),
      attribute("failscope.member", phase.member ?? ""),
      attribute("failscope.uncertainty_s", phase.uncertainty),
      attribute("failscope.explanation", phase.explanation),
    ]
    return span("phase|\(index)", store.label(phase.label), from: phase.from, to: phase.to, attributes)
  }

  private func segment(_ index: Int, _ segment: DowntimeSegment) -> JSONValue {
    let name = "no writes: waiting for \(segment.waitingFor)"
    let attributes = [attribute("failscope.explanation", segment.explanation)]
    return span("segment|\(index)", name, from: segment.from, to: segment.to, attributes)
  }

  private func event(_ entry: TimelineEntry) -> JSONValue {
    [
      "timeUnixNano": nanoseconds(entry.at),
      "name": .visible(entry.summary, limit: 500),
      "attributes": [
        attribute("failscope.event", entry.kind),
        attribute("failscope.source", entry.evidence.place),
        attribute("failscope.line", entry.evidence.text),
      ],
    ]
  }

  /// `part` identifies a child span; nil for the incident's root span.
  private func span(
    _ part: String?,
    _ name: String,
    from: Instant,
    to: Instant?,
    _ attributes: [JSONValue],
    more: [JSONMember] = []
  ) -> JSONValue {
    let incidentID = stableDigest(incident.id)
    let members: [JSONMember?] = [
      JSONMember("traceId", .string(stableDigest("1|" + incident.id) + stableDigest("2|" + incident.id))),
      JSONMember("spanId", .string(part.map { stableDigest("\(incident.id)|\($0)") } ?? incidentID)),
      part.map { _ in JSONMember("parentSpanId", .string(incidentID)) },
      JSONMember("name", .visible(name, limit: 500)),
      JSONMember("kind", 1),
      JSONMember("startTimeUnixNano", nanoseconds(from)),
      JSONMember("endTimeUnixNano", nanoseconds(max(from, to ?? logEnd))),
      JSONMember("attributes", .array(attributes)),
    ]
    return .object(members.compactMap { $0 } + more)
  }
}
