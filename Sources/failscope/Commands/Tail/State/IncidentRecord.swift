import Model
import Live

/// The stored state of an incident, with its undelivered alerts.
struct IncidentRecord: Codable, Sendable {
  /// The format and its version.
  static let schema = "failscope.state/1"

  var schema = Self.schema
  var incident: TrackedIncident
  /// Nil if no alert was sent.
  var reported: ReportedIncident?
  /// Undelivered alerts by receiver.
  var waiting: [String: [Alert]] = [:]

  private enum CodingKeys: String, CodingKey {
    case schema
    case incident
    case reported = "told"
    case waiting
  }

  init(_ incident: TrackedIncident) {
    self.incident = incident
  }

  var isDone: Bool { incident.isClosed && waiting.isEmpty }

  /// Throws `DecodingError` for another version or a damaged file.
  init(_ bytes: [UInt8]) throws {
    self = try Self(json: bytes)
    guard schema == Self.schema else {
      throw DecodingError.dataCorrupted(.init(codingPath: [], debugDescription: "format \(schema)"))
    }
  }

  var bytes: [UInt8] {
    get throws { Array((try JSONValue(encoding: self).line + "\n").utf8) }
  }
}
