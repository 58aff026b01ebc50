import Algorithms
import Model

/// The lines of the cluster's own parts, from which all later stages are built.
struct OwnLines: Sendable {
  private(set) var chronology: Chronology
  let sources: [Source]
  let directory: MemberDirectory
  let topology: Topology
  /// The sources of which no line counts.
  let leftOut: Set<SourceID>

  init(of all: Chronology, sources: [Source], configured: [ConfiguredCluster], known: KnownParts) {
    let site = PlacedSite(all.events, sources: sources, configured: configured, known: known)
    (self.sources, directory, topology, leftOut) = (sources, site.directory, Topology(site), site.leftOutSources)
    chronology = all
    let probes: Set<Int> = ProbeLogins.arrivals(in: site.lines)
    chronology.events.removeAll { !site.counts($0.event) || probes.contains($0.event.arrival) }
    // Another service's lines show neither that the cluster's log goes on, nor that it is complete.
    for source in leftOut {
      if chronology.sightings.indices.contains(source.index) { chronology.sightings[source.index] = [] }
      if chronology.spoken.indices.contains(source.index) { chronology.spoken[source.index] = [] }
    }
  }

  /// The same with only some of its events.
  func keeping(_ events: [TimedEvent]) -> OwnLines {
    var part = self
    part.chronology.events = events
    return part
  }
}
