public import Model

/// The incidents as a batch of CloudEvents 1.0 (`application/cloudevents-batch+json`).
///
/// The data of each event is the incident as in the JSON report. Throws `EncodingError` for a number that JSON cannot hold.
public func cloudEvents(_ report: Report) throws -> String {
  let events: [JSONValue] = try report.incidents.map { incident in
    [
      "specversion": "1.0",
      "id": .string("\(incident.id).\(incident.status.rawValue)"),
      "source": .string("urn:failscope:cluster:\(percentEncoded(report.cluster.name ?? "unknown"))"),
      "type": .string("io.failscope.incident.\(incident.status.rawValue)"),
      "subject": .string(incident.id),
      "time": .string(incident.startedAt.rfc3339),
      "datacontenttype": "application/json",
      "dataschema": "urn:failscope:incident:1",
      "data": try JSONValue(encoding: incident),
    ]
  }
  return JSONValue.array(events).text
}
