public import Model

/// The downtime of a cluster in a month of UTC, or in all months.
public struct Availability: Codable, Hashable, Sendable {
  public var cluster: String
  /// As in `2026-11`; nil for all.
  public var month: String?
  public var incidents: Int, planned: Int
  /// Incidents whose outage has no known length or end, so that the downtime is a lower bound.
  public var unmeasured: Int
  /// In seconds.
  public var covered: Double, downtime: Double, plannedDowntime: Double
  /// The share of the covered time without unplanned downtime; nil if none is covered.
  public var availability: Double?

  private enum CodingKeys: String, CodingKey {
    case cluster, month, incidents, planned, unmeasured, availability
    case covered = "covered_s"
    case downtime = "downtime_s"
    case plannedDowntime = "planned_downtime_s"
  }

  init(of record: ClusterRecord, in month: Range<Int64>? = nil) {
    func seconds(_ times: RangeSet<Int64>) -> Double {
      (month.map { times.intersection(RangeSet($0)) } ?? times).seconds
    }
    func outages(planned: Bool) -> RangeSet<Int64> {
      RangeSet(record.incidents.filter { $0.isPlanned == planned }.flatMap { record.outages(of: $0).ranges })
    }
    let begun = record.incidents.filter { month?.contains(record.start(of: $0).milliseconds) ?? true }
    let (failed, switched) = (outages(planned: false), outages(planned: true))
    (cluster, self.month) = (record.name, month.map { Self.month(at: $0.lowerBound) })
    (incidents, planned, unmeasured) = (
      begun.count { !$0.isPlanned }, begun.count(where: \.isPlanned), begun.count { $0.isDowntimeOpen && !$0.isPlanned }
    )
    (covered, downtime, plannedDowntime) = (
      seconds(record.covered.union(failed).union(switched)), seconds(failed), seconds(switched.subtracting(failed))
    )
    availability = covered > 0 ? 1 - downtime / covered : nil
  }

  static func byMonth(of record: ClusterRecord) -> [Availability] {
    func start(at time: Int64) -> Int64 { Instant(rfc3339: month(at: time) + "-01T00:00:00Z")?.milliseconds ?? time }
    let times = record.covered.union(
      RangeSet(
        record.incidents.flatMap {
          record.outages(of: $0).ranges + [
            ClusterRecord.span(record.start(of: $0), record.start(of: $0).advanced(bySeconds: 0.001))
          ]
        }
      )
    )
    var months: [Range<Int64>] = []
    for range in times.ranges {
      while case let first = max(start(at: range.lowerBound), months.last?.upperBound ?? 0), first < range.upperBound {
        months.append(first..<start(at: first + 32 * 86_400_000))
      }
    }
    return months.map { Availability(of: record, in: $0) }
  }

  private static func month(at time: Int64) -> String { String(Instant(milliseconds: time).rfc3339.prefix(7)) }
}

/// One row of the list of incidents.
public struct ListedIncident: Codable, Hashable, Sendable {
  public var id: String, cluster: String, title: String
  public var startedAt: Instant?
  public var kind: IncidentKind
  public var cause: RootCauseCode
  public var planned: Bool
  /// Nil if the logs do not show it.
  public var downtime: Double?

  private enum CodingKeys: String, CodingKey {
    case id, cluster, title, kind, cause, planned
    case startedAt = "started_at"
    case downtime = "downtime_s"
  }

  init(_ incident: Incident, in record: ClusterRecord) {
    (id, cluster, title, kind, cause, planned) = (
      incident.id, record.name, incident.title, incident.kind, incident.rootCause.code, incident.isPlanned
    )
    startedAt = incident.startedAt.isDated ? incident.startedAt : nil
    downtime = incident.isDowntimeOpen && incident.outages.isEmpty ? nil : record.outages(of: incident).seconds
  }
}

extension Incident {
  fileprivate var isPlanned: Bool { kind == .switchover }
}

extension RangeSet<Int64> {
  fileprivate var seconds: Double { Double(ranges.reduce(0) { $0 + $1.count }) / 1000 }
}
