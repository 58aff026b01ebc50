import Model

extension MetricsPage {
  package init(_ state: LiveState, tallies: [(name: String, tally: AlertSender.Tally)]) {
    self.init()
    addCounts(state)
    addSources(state)
    addCluster(state)
    addIncidents(state)
    addDelivery(tallies)
  }

  private mutating func addCounts(_ state: LiveState) {
    counter("failscope_lines_total", "Lines read.", [([:], Double(state.lines))])
    counter("failscope_bytes_total", "Bytes read.", [([:], Double(state.bytes))])
    counter("failscope_events_total", "Events recognised.", [([:], Double(state.events))])
    gauge("failscope_unrecognised_lines", "Lines that no parser recognised.", Double(state.unrecognizedLines))
    if let latest = state.latest, let now = state.now {
      gauge("failscope_lag_seconds", "Age of the latest line in seconds.", now.seconds(since: latest))
    }
    gauge("failscope_held_events", "Events in memory.", Double(state.bufferedEvents))
    gauge("failscope_analysis_seconds", "Duration of the last analysis in seconds.", state.passDuration)
  }

  private mutating func gauge(_ name: String, _ help: String, _ value: Double) {
    let sample: Sample = ([:], value)
    gauge(name, help, [sample])
  }

  private mutating func addSources(_ state: LiveState) {
    gauge(
      "failscope_source_silent_seconds",
      "Time since the last line of sources that fell silent.",
      state.silent.map { (["source": $0.name], $0.seconds.rounded()) }
    )
    gauge(
      "failscope_source_unreadable",
      "1 for files that cannot be read.",
      state.unreadableFiles.map { (["source": $0.path], 1) }
    )
  }

  private mutating func addCluster(_ state: LiveState) {
    guard let report = state.report else { return }
    let cluster = report.cluster
    gauge(
      "failscope_leader",
      "1 for the leader, 0 for other members.",
      cluster.members.map { (["member": $0.name], $0.name == cluster.primaryAtEnd ? 1 : 0) }
    )
    if let timeline = cluster.timelineAtEnd {
      gauge("failscope_timeline", "Timeline of the leader.", Double(timeline))
    }
    gauge(
      "failscope_verdict",
      "1 for the current state of the cluster.",
      VerdictStatus.allCases.map { (["status": $0.rawValue], $0 == state.status ? 1 : 0) }
    )
  }

  private mutating func addIncidents(_ state: LiveState) {
    let current = state.incidents.filter { !$0.isWithdrawn }.map(\.incident)
    let archived = state.archive.entries
    let counts =
      (current.map { [$0.kind.rawValue, $0.status.rawValue] }
      + archived.map { [$0.kind.rawValue, IncidentStatus.resolved.rawValue] })
      .reduce(into: [:]) { $0[$1, default: 0.0] += 1 }
    let outage =
      archived.reduce(0) { $0 + $1.outage }
      + current.reduce(0) { $0 + Self.seconds(of: $1.impact, until: state.latest) }
    gauge(
      "failscope_incidents",
      "Incidents by kind and status.",
      counts.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { words, count in
        (["kind": words[0], "status": words[1]], count)
      }
    )
    gauge("failscope_write_outage_seconds", "Total duration of write outages in seconds.", outage)
    let isOut = state.open.contains { $0.incident.status == .ongoing }
    gauge("failscope_writes_failing", "1 while writes fail.", isOut ? 1 : 0)
  }

  private static func seconds(of impact: Impact, until now: Instant?) -> Double {
    impact.writeOutages.reduce(0) { sum, window in
      sum + (window.statedDuration ?? now.map { max(0, $0.seconds(since: window.from)) } ?? 0)
    }
  }

  private mutating func addDelivery(_ tallies: [(name: String, tally: AlertSender.Tally)]) {
    func samples(_ value: (AlertSender.Tally) -> Int) -> [Sample] {
      tallies.enumerated().map { index, entry in
        (["to": entry.name, "number": String(index + 1)], Double(value(entry.tally)))
      }
    }
    guard !tallies.isEmpty else { return }
    gauge("failscope_delivery_waiting", "Notifications waiting.", samples(\.waiting))
    counter("failscope_delivered_total", "Notifications delivered.", samples(\.delivered))
    counter(
      "failscope_delivery_failed_total",
      "Notifications that the receiver refused, or that were given up.",
      samples(\.failed)
    )
    counter("failscope_delivery_dropped_total", "Notifications dropped from a full queue.", samples(\.dropped))
  }
}
