public import Model

/// The incidents as events of PagerDuty's Events API v2, one JSON object per line.
///
/// An incident triggers an alert until it is resolved, and then resolves the alert with the same `dedup_key`, which is its
/// id. `routing_key` is the placeholder `ROUTING_KEY`, since a report has no secrets.
/// Throws `EncodingError` for a number that JSON cannot hold.
public func pagerDuty(_ report: Report) throws -> String {
  try report.withStoreName.incidents.map { try $0.pagerDutyEvent(in: report).line + "\n" }.joined()
}

extension Incident {
  /// The API's limits in characters.
  private static let maxSummaryLength = 1024
  private static let maxKeyLength = 255

  /// The incident as one event of PagerDuty's Events API v2.
  ///
  /// `routingKey` is the integration's key. `isOver` resolves the alert; without it, the incident's status decides. Throws
  /// `EncodingError` for a number that JSON cannot hold.
  public func pagerDutyEvent(
    in report: Report,
    routingKey: String = "ROUTING_KEY",
    isOver: Bool? = nil
  ) throws -> JSONValue {
    [
      "routing_key": .string(routingKey),
      "event_action": isOver ?? (status == .resolved) ? "resolve" : "trigger",
      "dedup_key": .visible(id, limit: Self.maxKeyLength - 1),
      "client": .string("\(report.generator.name) \(report.generator.version)"),
      "payload": [
        "summary": .visible(title, limit: Self.maxSummaryLength - 1),
        "source": .visible(report.cluster.name ?? newPrimary ?? oldPrimary ?? "unknown", limit: 200),
        // PagerDuty uses the same severity names.
        "severity": .string(severity.rawValue),
        "timestamp": .string((startedAt.isDated ? startedAt : report.input.lastAt ?? startedAt).rfc3339),
        "component": .visible(rootCause.component ?? "unknown", limit: 200),
        "group": .visible(report.cluster.name ?? "unknown", limit: 200),
        "class": .string(kind.rawValue),
        "custom_details": try pagerDutyDetails(in: report),
      ],
    ]
  }

  /// The key facts for the responder.
  ///
  /// The whole report could exceed the API's limit of 512 kB.
  private func pagerDutyDetails(in report: Report) throws -> JSONValue {
    let steps = status == .resolved ? remediation.filter { $0.urgency == .now } : report.shownSteps
    return [
      "summary": .visible(summary, limit: 4000),
      "status": .string(status.rawValue),
      "root_cause": .visible(rootCause.headline(naming: \.rawValue), limit: 400),
      "write_outage_s": impact.writeOutage?.statedDuration.map { .number($0) } ?? .null,
      "total_write_outage_s": impact.secondsWithoutWrites.map { .number($0) } ?? .null,
      "failed_writes": impact.failedWrites.map { .integer($0) } ?? .null,
      "lost_writes": .string(impact.lostWrites.verdict.rawValue),
      "milestones": try JSONValue(encoding: milestones),
      "findings": .array(findings.prefix(30).map { .string($0.code.rawValue) }),
      "instructions": .array(
        Array(steps.prefix(8)).briefs.map { step in
          ["instruction": .visible(step.instruction, limit: 1000), "plain_command": step.commandValue]
        }
      ),
    ]
  }
}
