import Algorithms
import Diagnosis
import Model

/// Makes one band of each component's tracks and phases: where several cover a time, the most telling one shows.
struct BandPainter {
  private typealias Layer = [Chart.Piece]

  let states: ClusterTimeline
  let incidents: [Incident]
  let report: Report

  var bands: [Chart.Band] {
    let members: [Chart.Band] = (states.members + incidents.compactMap(\.newPrimary)).distinct.sorted().map { member in
      Self.band(Unnamed.name(member) ?? "server", layers(of: member))
    }
    return [clients, pooler].compacted() + proxies + members + [store].compacted()
  }

  var outages: [Chart.Piece] {
    incidents.flatMap(\.impact.writeOutages).filter(\.from.isDated).map { outage in
      let end: Instant = outage.to ?? report.input.lastAt ?? outage.from
      let labels: [String] = ["no writes, \(outage.lengthText)", "no writes"]
      return Chart.Piece(from: outage.from, to: end, labels: labels, style: .critical, isOpen: outage.to == nil)
    }
  }

  private var clients: Chart.Band {
    let track: Layer = layer(.writes) { $0 == "work" ? (["writes work", "work"], .good) : (["no writes"], .critical) }
    // The state of the servers does not show that clients get through.
    let possible: Layer = track.filter { $0.isPresumed && $0.style == .good }.map {
      Chart.Piece(from: $0.from, to: $0.to, labels: ["writes possible", "possible"], style: .plain, isPresumed: true)
    }
    return Self.band("clients", [outages, possible, track])
  }

  /// A proxy or pooler that carries a client's writes works, although it logs nothing.
  private var carriedWrites: Layer {
    layer(.writes) { $0 == "work" ? (["routes"], .plain) : nil }
  }

  /// Nil unless it was the cause of an outage.
  private var pooler: Chart.Band? {
    let stops: Layer = stops(by: .poolerRestart) + layer(.pooler) { $0 == "down" ? (["down"], .critical) : nil }
    return stops.isEmpty ? nil : Self.band("PgBouncer", [stops, carriedWrites])
  }

  /// Each of several proxies has its own band.
  private var proxies: [Chart.Band] {
    let names: [String] = states.lanes.filter { $0.subject == .proxy }.compactMap(\.member)
    guard !names.isEmpty else { return [onlyProxy].compactMap(\.self) }
    let early: Layer = layer(.readOnlyWindow) { _, _ in (["to a read-only server", "read-only"], .warning) }
    return names.map { name in
      let closed: Layer = layer(.proxy, of: name) {
        $0 == "running" ? nil : ([$0 == "down" ? "down" : "no server"], .critical)
      }
      return Self.band(name, [closed, early, layer(.proxy, of: name) { $0 == "running" ? (["runs"], .plain) : nil }])
    }
  }

  private var onlyProxy: Chart.Band? {
    guard report.input.sources.contains(where: { $0.components.contains("haproxy") }) else { return nil }
    let empty: Layer = layer(.route) { _ in (["no server"], .critical) }
    let early: Layer = layer(.readOnlyWindow) { _, _ in (["to a read-only server", "read-only"], .warning) }
    // A proxy that logs a change of its servers during an incident would have logged the loss of the last one, too.
    let watching: Layer = incidents.flatMap { incident -> Layer in
      let isHeard: Bool = incident.timeline.contains { $0.hasTime && $0.isOf(.proxyServerUp, .proxyServerDown) }
      guard isHeard else { return [] }
      let end: Instant = (incident.status == .resolved ? incident.endedAt : report.input.lastAt) ?? incident.startedAt
      return [Chart.Piece(from: incident.startedAt - 1, to: end, labels: ["routes"], style: .plain)]
    }
    return Self.band("HAProxy", [stops(by: .proxyRestart), empty, early, watching, carriedWrites])
  }

  /// The outages that the stop of the proxy or the pooler has caused; a killed one logs neither edge.
  private func stops(by cause: RootCauseCode) -> Layer {
    let starts = Set(incidents.flatMap(\.outageAccounts).filter { $0.cause.code == cause }.map(\.from))
    return outages.filter { starts.contains($0.from) }.map {
      Chart.Piece(from: $0.from, to: $0.to, labels: ["down"], style: .critical, isPresumed: true)
    }
  }

  private func layers(of member: String) -> [Layer] {
    var second: Layer = layer(.dualPrimary, of: member) { _, _ in (["second primary", "primary"], .critical) }
    let isProven: Bool = incidents.contains { $0.impact.dualPrimary == .proven }
    for index in second.indices { second[index].isPresumed = !isProven }
    let unmanaged: Layer = layer(.unmanagedPrimary, of: member) { phase, incident in
      let hangs: Bool = incident.phases.contains { $0.name == .stall && $0.member == phase.member }
      return (["primary, " + (hangs ? "Patroni hangs" : "without Patroni"), "primary"], .warning)
    }
    let server: Layer = layer(.server, of: member) { value in
      switch value {
      case "standby": nil
      case "primary": (["primary"], .good)
      case "running": (["runs"], .plain)
      case "starting", "stopping": ([value], .warning)
      default: ([value], .critical)
      }
    }
    let stream: Layer = layer(.replication, of: member) { value in
      if value == "diverged" { return (["diverged"], .critical) }
      return value == "broken" ? (["standby, no stream", "no stream"], .warning) : nil
    }
    let lostAgent: Layer = layer(.agent, of: member) { value in
      ["silent": "silent", "stopped": "down"][value].map { ([$0], .critical) }
    }
    let absence: Layer = layer(.redundancyLost, of: member) { _, _ in (["out of service", "out"], .critical) }
    let standby: Layer = layer(.server, of: member) { $0 == "standby" ? (["standby"], .plain) : nil }
    // A member is out of service until it streams, also once it runs as a standby.
    let idle: Layer = absence.compactMap { phase in
      guard let run = standby.first(where: { $0.from > phase.from && $0.from < phase.to }) else { return nil }
      return Chart.Piece(
        from: run.from,
        to: phase.to,
        labels: ["standby, no stream", "no stream"],
        style: .warning,
        isPresumed: true
      )
    }
    return [
      second, unmanaged, layer(.start, of: member) { _ in (["does not start", "down"], .critical) }, server,
      layer(.promotion, of: member) { _, _ in (["being promoted", "promoting"], .warning) }, stream,
      lostAgent, idle, standby, absence,
      layer(.agent, of: member) { $0 == "running" ? (["runs"], .plain) : nil },
    ]
  }

  /// Nil for a cluster without a DCS.
  private var store: Chart.Band? {
    let hasLock: Bool = report.input.sources.contains { $0.components.contains("patroni") }
    let members: [ClusterTimeline.Lane] = states.lanes.filter { $0.subject == .dcsMember }
    guard hasLock || !members.isEmpty else { return nil }
    let failure: Layer = layer(.dcs) { ([words(of: $0), "fails"], .critical) }
    let losses: [Layer] = members.map { lane in
      layer(.dcsMember, of: lane.member) {
        $0 == "down" ? (["\(lane.member ?? "a member") down", "down"], .warning) : nil
      }
    }
    let lock: Layer = layer(.lock) { $0.isEmpty ? (["lock free", "free"], .warning) : (["lock: \($0)", $0], .plain) }
    let running: [Layer] = members.map { lane in
      layer(.dcsMember, of: lane.member) { $0 == "running" ? (["runs"], .plain) : nil }
    }
    return Self.band(report.store.label("DCS"), [failure] + losses + [lock] + running)
  }

  // MARK: - Layers

  /// `look` returns nil for the values that the layer leaves out; a free lock has the empty value.
  private func layer(
    _ subject: ClusterTimeline.Subject,
    of member: String? = nil,
    look: (String) -> ([String], Style)?
  ) -> Layer {
    let spans: [ClusterTimeline.Span] = states.lanes.first { $0.subject == subject && $0.member == member }?.spans ?? []
    return spans.compactMap { span in
      guard let (labels, style) = look(span.value ?? "") else { return nil }
      var piece = Chart.Piece(
        from: span.from,
        to: span.to,
        labels: labels,
        style: style,
        isPresumed: span.basis != .shown
      )
      piece.link = span.evidence.first.map { HTMLText.address(source: $0.source, line: $0.line, at: span.from) }
      return piece
    }
  }

  private func layer(_ name: PhaseName, of member: String? = nil, look: (Phase, Incident) -> ([String], Style)) -> Layer
  {
    incidents.flatMap { incident in
      incident.bars.filter { $0.phase.name == name && (member == nil || $0.phase.member == member) }.map { bar in
        let (labels, style) = look(bar.phase, incident)
        return Chart.Piece(from: bar.phase.from, to: bar.end, labels: labels, style: style)
      }
    }
  }

  /// Each layer fills only the times that those before it have left.
  private static func band(_ name: String, _ layers: [Layer]) -> Chart.Band {
    var covered = RangeSet<Instant>()
    var pieces: Layer = []
    for piece in layers.joined() where piece.from < piece.to {
      let overlapping = covered.ranges[covered.ranges.partitioningIndex { $0.upperBound > piece.from }...]
        .prefix { $0.lowerBound < piece.to }
      for free in RangeSet(piece.from..<piece.to).subtracting(RangeSet(overlapping)).ranges {
        var part: Chart.Piece = piece
        (part.from, part.to) = (free.lowerBound, free.upperBound)
        pieces.append(part)
      }
      covered.insert(contentsOf: piece.from..<piece.to)
    }
    return Chart.Band(name: name, pieces: joined(pieces.sorted { $0.from < $1.from }))
  }

  /// Pieces of one state that touch become one, which is presumed only if all of them are.
  private static func joined(_ pieces: Layer) -> Layer {
    var result: Layer = []
    for piece in pieces {
      guard let last = result.last, last.labels == piece.labels, piece.from.seconds(since: last.to) < 0.001 else {
        result.append(piece)
        continue
      }
      result[result.count - 1].to = piece.to
      result[result.count - 1].isPresumed = last.isPresumed && piece.isPresumed
    }
    return result
  }
}
