import Model

/// What tells the alerts of one incident apart for a receiver.
///
/// It is stored as `critical`, or as `critical/2` after two escalations.
struct AlertLevel: Hashable, Sendable, Codable {
  var severity: Severity
  /// How often the incident has become worse since the first alert.
  var escalation: Int

  init(_ severity: Severity, escalation: Int) { (self.severity, self.escalation) = (severity, escalation) }

  init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    let parts = try container.decode(String.self).split(separator: "/").map(String.init)
    guard let severity = parts.first.flatMap(Severity.init(rawValue:)),
      let escalation = parts.count > 1 ? UInt16(parts[1]) : 0
    else { throw DecodingError.dataCorruptedError(in: container, debugDescription: "no severity") }
    self.init(severity, escalation: Int(escalation))
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(severity.rawValue + (escalation > 0 ? "/\(escalation)" : ""))
  }
}
