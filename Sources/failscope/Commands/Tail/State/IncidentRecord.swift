import Model
import Live

/// What the next run has to know about an incident, and what receivers still have to be told.
struct IncidentRecord: Codable, Sendable {
  /// The format and its version.
  static let schema = "failscope.state/1"

  var schema = Self.schema
  var incident: TrackedIncident
  /// What receivers were told; nil if nothing was.
  var reported: ReportedIncident?
  /// The notices that still have to be delivered, by receiver.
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

  /// Whether the incident is over, and everybody was told.
  var isDone: Bool { incident.isClosed && waiting.isEmpty }

  /// Reads a file of another run.
  ///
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
