import Model

/// The stored state of an incident, with its undelivered alerts.
package struct IncidentRecord: Codable, Sendable {
  /// The format and its version.
  static let schema = "failscope.state/1"

  var schema = Self.schema
  package var incident: TrackedIncident
  /// Nil if no alert was sent.
  var reported: ReportedIncident?
  /// Undelivered alerts by receiver.
  var waiting: [String: [Alert]] = [:]

  /// The receivers that were told; nil in the state of 0.1.0.
  var receivers: [String]?

  private enum CodingKeys: String, CodingKey {
    case schema
    case incident
    case reported = "told"
    case waiting
    case receivers
  }

  var isDone: Bool { incident.isClosed && waiting.isEmpty }

  /// Throws `DecodingError` for another version or a damaged file.
  static func read(_ bytes: [UInt8]) throws -> IncidentRecord {
    let record = try IncidentRecord(json: bytes)
    guard record.schema == schema else {
      throw DecodingError.dataCorrupted(.init(codingPath: [], debugDescription: "format \(record.schema)"))
    }
    return record
  }
}
