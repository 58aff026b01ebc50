import Algorithms
package import Model

extension Observations {
  private typealias Lane = ClusterTimeline.Lane
  private typealias Span = ClusterTimeline.Span

  /// What the tracks show, for people and other programs.
  package func timeline(named name: String?, writes: WritesTrack) -> ClusterTimeline {
    func broken(_ link: Link, _ value: String) -> [Span] {
      writes.breaks.filter { $0.link == link }.flatMap { spans(value, in: $0.window, by: [$0.by], $0.basis) }
    }
    let stops = tracks.routes.stops(of: .pooler).flatMap { stop -> [Span] in
      guard stop.kind == .stop, let window = stop.blocking, tracks.poolers.members[stop.by.source] == nil else {
        return []
      }
      return spans("down", in: window, by: [stop.by], stop.by.kind == .poolerStopping ? .shown : .presumed(.silence))
    }
    let closed = tracks.routes.withoutServer.flatMap { spans("no_server", in: $0.window, by: [$0.by]) }
    let lock = tracks.manager.hasLock ? tracks.lock : nil
    let holders = spans(of: lock, but: .held(by: Unnamed.successor), named: \.holder)
    let withoutQuorum = tracks.store.withoutQuorum.flatMap { span in
      let isLogged = [.dcsQuorumLost, .dcsLeaderLost, .dcsTimedOut].contains(span.by.kind)
      return spans("no_quorum", in: span.window, by: [span.by], isLogged ? .shown : .presumed(.others))
    }
    let ofCluster = [
      Lane(.writes, failures(in: writes).over(work(in: writes))),
      Lane(.pooler, stops.over(broken(.pooler, "failing"))),
      Lane(.route, closed.over(broken(.route, "no_server"))),
      Lane(.lock, holders), Lane(.dcs, withoutQuorum),
    ]
    let ofDCS = tracks.store.members.tracks.map {
      Lane(.dcsMember, of: $0, $1.flatMap { spans(of: $0, named: \.rawValue) })
    }
    return ClusterTimeline(
      name: name,
      lanes: ofCluster + lanesOfProxies + ofDCS
        + log.directory.members.flatMap { lanes(of: $0, doWritesWork: writes.atEnd == .work) }
    )
  }

  /// Each of several proxies, with the times in which it was stopped or had no server for writes.
  private var lanesOfProxies: [Lane] {
    let proxies: [Entrance] = log.topology.own(.proxy)
    guard proxies.count > 1, log.lastAt.isDated else { return [] }
    return proxies.map { proxy in
      let own: [RouteClosure] = tracks.routes.closures.filter { $0.entrance == proxy.id && !$0.isIdle }
      let stops: [Span] = own.filter { $0.backend == nil }.flatMap { spans("down", in: $0.window, by: $0.evidence) }
      let empty: [Span] = own.filter { $0.backend != nil }.flatMap {
        spans("no_server", in: $0.window, by: $0.evidence)
      }
      // A proxy logs nothing while nothing changes.
      let lines: [Occurrence] = proxy.sources.compactMap { log.edges(of: $0).first }
      let since: Instant = lines.first.flatMap { $0.kind == .proxyStarting ? $0.at : nil } ?? log.firstAt
      let running: [Span] = spans("running", in: Window(from: since, to: nil), by: lines, .presumed(.lastLine))
      return Lane(.proxy, of: proxy.id.name, stops.over(empty).over(running))
    }
  }

  private func lanes(of member: String, doWritesWork: Bool) -> [Lane] {
    let server = Lane(.server, of: member, spans(of: tracks.servers[member]?.track, but: .unknown, named: \.name))
    let agent = Lane(.agent, of: member, spans(of: tracks.agents[member]?.track, named: \.rawValue))
    let streams = spans(of: tracks.replication[member]?.track, but: .idle, named: \.rawValue)
    let commits = spans(of: tracks.synchrony[member], but: .off, named: \.rawValue)
    let cuts = tracks.store.unreachable(for: member, in: .always).flatMap {
      spans("unreachable", in: $0.window, by: [$0.by])
    }
    let end = MemberAtEnd(member, in: conditions)
    // A killed server logs nothing, so that it runs on is presumed only while writes work and its agent is heard.
    let isWatched = doWritesWork && silences.silence(of: member) == nil && end.contact == nil
    let lastServer = end.server.flatMap { $0.state == .down || $0.basis == .shown || isWatched ? $0 : nil }
    // A program that dies logs no end of its state, so these spans are cut to the time in which the program ran.
    let replication = Lane(.replication, of: member, parts(of: streams, while: server, is: ServerState.recovery.name))
    return [
      ending(server, in: lastServer), ending(agent, in: end.agent), ending(Lane(.start, of: member, []), in: end.start),
      ending(replication, in: end.replication),
      Lane(.synchrony, of: member, parts(of: commits, while: server, is: ServerState.primary.name)),
      Lane(.dcs, of: member, parts(of: cuts, while: agent, is: AgentState.running.rawValue)),
    ]
  }

  /// Adds the end state to a lane: a shown state covers the lane's spans, and a presumed state only fills gaps.
  private func ending<Value: RawRepresentable<String>>(_ lane: Lane, in last: StateSpan<Value>?) -> Lane {
    guard let last, last.basis != .presumed(.outdated), log.lastAt.isDated,
      lane.spans.last.map({ $0.value != last.state.rawValue || $0.to < log.lastAt }) ?? true
    else { return lane }
    var end = spans(of: last, named: \.rawValue)
    // Pasted text has no time, but stands for the end.
    if end.isEmpty {
      end = [Span(from: log.lastAt, to: log.lastAt, value: last.state.rawValue, evidence: places(of: [last.began]))]
      end[0].basis = .presumed(.lastLine)
    }
    return Lane(lane.subject, of: lane.member, last.basis == .shown ? end.over(lane.spans) : lane.spans.over(end))
  }

  private func failures(in writes: WritesTrack) -> [Span] {
    writes.outages.flatMap { outage in
      let end = outage.window.to == nil ? writes.last : nil
      let witnessed = Window(from: outage.at, to: end?.basis == .presumed(.outdated) ? end?.from : outage.window.to)
      let seen = outage.client.map { client in
        let lines = [client.lastGood ?? client.failures.first, client.failures.last ?? client.firstGood]
        let until =
          client.firstGood == nil && end?.basis != .shown ? client.failures.last?.at ?? outage.at : witnessed.to
        return spans("fail", in: Window(from: outage.at, to: until), by: lines)
      }
      let broken = outage.breaks.filter { $0.basis == .shown }.flatMap { spans("fail", in: $0.window, by: [$0.by]) }
      let shown = (seen ?? broken).compactMap { $0.clamped(from: outage.at, to: witnessed.to ?? log.lastAt) }
      let lines = [outage.breaks.first?.by, outage.client?.lastGood, outage.client?.failures.first, end?.began]
      var whole = Span(from: outage.at, to: outage.window.to ?? log.lastAt, value: "fail", evidence: places(of: lines))
      whole.basis = .presumed(end?.basis.inference ?? .links)
      let links = outage.breaks.map(\.link).distinct
      return Lane(.writes, shown.filter { $0.from < $0.to }).spans.over(outage.at.isDated ? [whole] : []).map { span in
        var span = span
        span.links = links
        return span
      }
    }
  }

  /// The spans in which writes work: while clients succeed, or, without clients, while a primary is shown.
  private func work(in writes: WritesTrack) -> [Span] {
    let (successes, pause) = (tracks.clients.writesSucceeded, tracks.clients.longestPause)
    let track = Track(
      successes,
      in: tracks.coverage.reach,
      lifetime: { _ in .bridges(pause) },
      claim: { _ in .found(Writes.work) }
    )
    let ending = spans(of: writes.atEnd == .work ? writes.last : nil, named: \.rawValue)
    let primaries = log.directory.members.filter { !tracks.leadership.outsiders.contains($0) }.flatMap { member in
      (tracks.servers[member]?.track.provenSpans ?? []).filter { span in
        span.state.isWritable && !tracks.clients.hasLines(in: span.window)
          && (writes.last != nil || span.to ?? log.lastAt < log.lastAt - tracks.timing.ttl)
      }
    }
    let presumed = primaries.sorted { $0.from < $1.from }.flatMap {
      spans(of: $0.meaning(Writes.work, .presumed(.links)), named: \.rawValue)
    }
    return spans(of: track, named: \.rawValue).over(ending).over(presumed)
  }

  private func spans<State>(of span: StateSpan<State>?, named name: (State) -> String?) -> [Span] {
    guard let span, span.basis != .presumed(.outdated) else { return [] }
    return spans(name(span.state), in: span.window, by: [span.began, span.latest], span.basis)
  }

  private func places(of lines: [Occurrence?]) -> [ClusterTimeline.Place] {
    lines.compactMap(\.self).distinct.ends.compactMap { line in
      log.sources[line.source].map {
        ClusterTimeline.Place($0, path: log.files.path(of: line.event), line: line.event.line)
      }
    }
  }

  private func parts(of spans: [Span], while lane: Lane, is value: String) -> [Span] {
    spans.flatMap { span in
      lane.spans[lane.spans.partitioningIndex { $0.to >= span.from }...].prefix { $0.from <= span.to }
        .compactMap { $0.value == value ? span.clamped(from: $0.from, to: $0.to) : nil }
    }
  }

  private func spans<State>(of track: Track<State>?, but hidden: State? = nil, named name: (State) -> String?) -> [Span]
  {
    (track?.provenSpans ?? []).filter { $0.state != hidden }.flatMap { spans(of: $0, named: name) }
  }

  /// The spans of a value in a window, less the gaps of the log; none if only lines without a time show the value.
  private func spans(_ value: String?, in window: Window, by evidence: [Occurrence?], _ basis: Basis = .shown) -> [Span]
  {
    guard evidence.compactMap(\.self).contains(where: tracks.coverage.hasTime) else { return [] }
    var whole = Span(from: window.from, to: window.to ?? log.lastAt, value: value, evidence: places(of: evidence))
    whole.basis = basis
    let gaps = tracks.coverage.gaps[tracks.coverage.gaps.partitioningIndex { $0.upperBound > whole.from }...].prefix {
      $0.lowerBound < whole.to
    }
    return zip([whole.from] + gaps.map(\.upperBound), gaps.map(\.lowerBound) + [whole.to]).compactMap(whole.clamped)
  }
}

extension LockState {
  fileprivate var holder: String? { if case .held(let member) = self { member } else { nil } }
}

extension ServerState {
  fileprivate var name: String {
    switch self {
    case .primary: "primary"
    case .recovery, .promoting: "standby"
    case .starting, .resetting: "starting"
    case .stopping: "stopping"
    case .down: "down"
    case .unknown: "unknown"
    }
  }
}

extension [ClusterTimeline.Span] {
  /// These spans, and the parts of weaker ones that lie between them; both are in time order.
  fileprivate func over(_ weaker: Self) -> Self {
    var all = self
    for span in weaker {
      let covers = self[partitioningIndex { $0.to > span.from }...].prefix { $0.from < span.to }
      let parts = zip([span.from] + covers.map(\.to), covers.map(\.from) + [span.to]).compactMap(span.clamped)
      all += parts.filter { covers.isEmpty || $0.from < $0.to }
    }
    return all.sorted { ($0.from, $0.to) < ($1.from, $1.to) }
  }
}
