public import Model
import Reading

/// Closed incidents that can no longer change, compressed until a full report is needed.
public struct IncidentArchive: Sendable {
  /// A compressed incident, with the fields that the metrics need.
  public struct Entry: Sendable {
    public let startedAt: Instant
    public let kind: IncidentKind
    /// How long writes failed, in seconds.
    public let outage: Double
    private let compressedJSON: [UInt8]

    fileprivate init?(_ incident: Incident) {
      guard let json = try? Model.json(incident) else { return nil }
      startedAt = incident.startedAt
      kind = incident.kind
      outage = incident.impact.secondsWithoutWrites ?? 0
      compressedJSON = Zstandard.compressed(Array(json.utf8), level: 3)
    }

    fileprivate var incident: Incident? { try? Incident(json: FileContents.decompressed(compressedJSON)) }
  }

  /// In the order in which the incidents began.
  public private(set) var entries: [Entry] = []

  public init() {}

  public mutating func add(_ incident: Incident) {
    guard let entry = Entry(incident) else { return }
    let place = entries.lastIndex { $0.startedAt <= entry.startedAt }.map { $0 + 1 } ?? 0
    entries.insert(entry, at: place)
  }

  /// Drops the oldest incidents beyond `count`.
  public mutating func shorten(to count: Int) {
    entries.removeFirst(max(0, entries.count - count))
  }

  public var incidents: [Incident] { entries.compactMap(\.incident) }
}
