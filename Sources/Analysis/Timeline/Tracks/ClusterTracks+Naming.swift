import Model

/// What names an incident, whichever lines follow.
extension ClusterTracks {
  /// The heartbeats of all leaders, in time order.
  package var heartbeatsOfLeaders: [Occurrence] {
    log.occurrences.of(.agentHeartbeat).filter { [.leader, .standbyLeader].contains($0.statedRole) && $0.hasTime }
  }

  /// Other sources may correct the line's zone and clock, but not what it prints.
  package func incidentID(after line: Occurrence) -> String {
    let printed: Stamp? = line.event.stamp ?? line.event.outer
    return Incident.identifier(after: printed?.milliseconds ?? line.at.milliseconds, in: log.name(of: line.source))
  }
}
