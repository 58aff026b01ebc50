import Diagnosis
import Model
import Reading

extension ReportMaterial {
  /// The members whose agents have logged.
  var writers: Set<String> { Set(classified.events.lazy.filter { $0.role == .agent }.compactMap { $0[.name] }) }

  /// Returns the complaint; nil if the cluster is within the limit.
  mutating func dropLinesOfTooManyMembers() -> String? {
    let count = writers.count
    guard count > MemberDirectory.most else { return nil }
    (classified.events, classified.readings) = ([], [])
    unread += 1
    complaints.append(
      "A cluster of \(count) members is not analyzed, as the limit is \(MemberDirectory.most); give the logs of fewer."
    )
    return complaints.last
  }

  /// The counts of some sources, numbered by their position, without any lines; the others count as empty.
  func counts(of ids: [SourceID], where isOwn: (SourceID) -> Bool = { _ in true }) -> ReportMaterial {
    var part = self
    part.sources = ids.map { sources[$0.index] }
    part.classified.tallies = ids.map {
      isOwn($0) && $0.index < classified.tallies.count ? classified.tallies[$0.index] : SourceTally()
    }
    (part.classified.events, part.classified.readings) = ([], [])
    return part
  }

  /// The lines of each group of sources.
  func split(into groups: [Set<Int>]) -> [MaterialGroup] {
    var places: [SourceID: (group: Int, source: SourceID)] = [:]
    var parts = groups.enumerated().map { group, numbers in
      let own = Set(numbers.map(SourceID.init))
      let ids = [SourceID](own, of: sources.count)
      for (position, id) in ids.enumerated() where own.contains(id) { places[id] = (group, SourceID(position)) }
      return MaterialGroup(material: counts(of: ids, where: own.contains), ids: ids, own: own)
    }
    for event in classified.events {
      guard let place = places[event.source] else { continue }
      parts[place.group].material.classified.events.append(event.placed(in: place.source, arrival: event.arrival))
    }
    for var reading in classified.readings {
      guard let place = places[reading.source] else { continue }
      reading.source = place.source
      parts[place.group].material.classified.readings.append(reading)
    }
    return parts
  }
}

/// One of several separate logs, with its sources numbered anew.
struct MaterialGroup {
  var material: ReportMaterial
  /// The numbers of its sources among all.
  let ids: [SourceID]
  let own: Set<SourceID>

  /// Its result with the sources numbered as among all.
  func renumbered(_ result: AnalysisResult) -> AnalysisResult {
    var result = result
    for index in result.events.indices {
      let event = result.events[index].event
      result.events[index].event = event.placed(in: ids[event.source.index], arrival: event.arrival)
    }
    let entries = result.sourceReports.entries.map { (ids[$0.key.index], $0.value) }
    result.sourceReports.entries = Dictionary(uniqueKeysWithValues: entries.filter { own.contains($0.0) })
    return result
  }
}
