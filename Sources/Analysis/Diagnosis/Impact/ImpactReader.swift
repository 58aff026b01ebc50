import Algorithms
import Model

/// Measures what an incident did to clients; their own lines are worth more than those of proxies and servers.
struct ImpactReader {
  let facts: IncidentFacts

  func impact(present: Present?) -> Impact {
    let writes = facts.draft.outages.filter(\.at.isDated).map(window)
    let reads = windows(facts.readOutages)
    let (failedWrites, failedReads) = (failures(facts.writeOutages), failures(facts.readOutages))
    let others = failures(facts.draft.outages.flatMap(\.errors), since: facts.start)
    // A total does not say how many attempts failed.
    let isCounted = facts.hasClients && !facts.writeOutages.contains { $0.failures.first?.shows(.goodTotal) == true }
    let errors = failedWrites.merging(failedReads, uniquingKeysWith: +).merging(others, uniquingKeysWith: +).map {
      ErrorCount(text: $0, count: $1)
    }
    let dualPrimary = dualPrimary
    var lostWrites = LostWritesReader.worst(in: facts, present: present)
    // Other clients may have written to the second primary.
    if lostWrites.scope != nil, [.proven, .possible].contains(dualPrimary) { lostWrites.scope = .loggedClients }
    return Impact(
      writeOutage: writes.longest,
      otherWriteOutages: writes.allButLongest,
      readOutage: reads.longest,
      otherReadOutages: reads.allButLongest,
      readOnlyWindow: readOnlyWindow,
      routingOutage: routingOutage,
      failedWrites: isCounted ? failedWrites.values.reduce(0, +) : nil,
      failedReads: facts.hasClients ? failedReads.values.reduce(0, +) : nil,
      errors: errors.sorted { ($1.count, $0.text) < ($0.count, $1.text) },
      lostWrites: lostWrites,
      dualPrimary: dualPrimary
    )
  }

  // MARK: - Outages

  /// `shownUntil` is the end of the evidence for an outage without an end; nil stands for the end of the log.
  private func windows(_ outages: [ClientOutage], shownUntil: Instant? = nil) -> [ImpactWindow] {
    outages.filter(\.window.from.isDated).map { outage in
      let earliest = outage.lastGood?.earliest ?? outage.window.from
      let latest = outage.lastGood?.latest ?? outage.window.from
      // Without a success before it, the client may have failed or waited for any time.
      let isOpen = outage.lastGood == nil
      let minimum =
        isOpen
        ? outage.window.seconds
        : (outage.heardUntil ?? outage.firstGood?.earliest).map { max(0, $0.seconds(since: latest) - outage.rhythm) }
      let maximum =
        isOpen ? nil : outage.firstGood?.latest.seconds(since: earliest - (outage.isWithoutParser ? outage.rhythm : 0))
      let proven =
        outage.failures.last.flatMap { outage.isWithoutParser && !$0.hasTime ? max(latest, $0.at) : nil } ?? shownUntil
        ?? facts.log.lastAt
      // A client that logs seldom may have written for another whole interval.
      let unlogged = outage.rhythm > Slack.step ? outage.rhythm : 0
      return window(outage.window, minimum ?? max(0, proven.seconds(since: latest) - unlogged), maximum, by: .client)
    }
  }

  private func window(_ span: Window, _ minimum: Double, _ maximum: Double?, by observer: Observer) -> ImpactWindow {
    ImpactWindow(
      from: span.from,
      to: span.to,
      duration: span.seconds,
      minimum: minimum.roundedToMilliseconds,
      maximum: maximum?.roundedToMilliseconds,
      observedBy: observer
    )
  }

  func window(of outage: WriteOutage) -> ImpactWindow {
    if let client = outage.client, client.window == outage.window,
      let seen = windows([client], shownUntil: outage.shownUntil(in: facts.observations.openOutages)).first
    {
      return seen
    }
    guard let client = outage.client, !client.isWithoutParser, client.lastGood != nil else {
      let (open, observer) = (facts.observations.openOutages, observer(of: outage))
      // A client that logs only its errors may have failed for longer than they show.
      let longest = observer == .client ? nil : facts.observations.proofsOfWork(around: outage).longestSeconds
      return window(outage.window, outage.certainSeconds(in: open), longest, by: observer)
    }
    return window(outage.window, max(0, (outage.window.seconds ?? 0) - client.rhythm), nil, by: .client)
  }

  /// Whose lines show an outage if no client's do.
  private func observer(of outage: WriteOutage) -> Observer {
    if outage.breaks.isEmpty, !outage.errors.isEmpty || outage.client != nil { return .client }
    if outage.breaks.allSatisfy({ [.route, .pooler].contains($0.link) }) { return .proxy }
    if facts.refusal != nil || facts.newPrimary.flatMap({ facts.tracks.servers[$0] })?.hasServerLog == true {
      return .server
    }
    if facts.hasAgents { return .cluster }
    return facts.tracks.proxies.transitions.isEmpty && facts.tracks.servers.values.contains(where: \.hasServerLog)
      ? .server : .proxy
  }

  // MARK: - What clients met

  /// From the first to the last write that a server refused because it was in recovery.
  private var readOnlyWindow: ImpactWindow? {
    guard let refused = facts.refusedWrites else { return nil }
    let (first, last, isClient) = (refused.first, refused.last, Sign.failedWrite.fits(refused.first))
    let minimum = max(0, last.earliest.seconds(since: first.latest))
    let maximum = last.latest.seconds(since: first.earliest)
    return window(Window(from: first.at, to: last.at), minimum, maximum, by: isClient ? .client : .server)
  }

  private var routingOutage: ImpactWindow? {
    let spans = facts.draft.all(.routing).map(\.window)
    guard let span = spans.max(by: { ($0.seconds ?? .infinity) < ($1.seconds ?? .infinity) }) else { return nil }
    let minimum = span.seconds.map { max(0, $0 - Slack.stamp) } ?? facts.log.lastAt.seconds(since: span.from)
    return window(span, minimum, span.seconds.map { $0 + Slack.stamp }, by: .proxy)
  }

  /// The number of failed operations by error, with the lines that were folded into others.
  private func failures(_ outages: [ClientOutage]) -> [String: Int] {
    outages.map(\.window.from).min().map { failures(outages.flatMap(\.failures), since: $0) } ?? [:]
  }

  private func failures(_ lines: [Occurrence], since start: Instant) -> [String: Int] {
    var counts: [String: Int] = [:]
    var previous: [SourceID: String] = [:]
    for line in lines where !facts.tracks.shows(.failedConnection, line) && !line.shows(.goodTotal) {
      let error = line[.error] ?? line.value(of: .saysFailure) ?? "unknown"
      let before = previous.updateValue(error, forKey: line.source)
      counts[error, default: 0] += 1
      // A run that began earlier holds failures of other incidents.
      guard let run = line.folded, line.latest - Double(run.milliseconds) / 1000 >= start else { continue }
      // Lines are folded whatever their error is.
      counts[before == error ? error : "unknown", default: 0] += run.count
    }
    return counts
  }

  private var dualPrimary: DualPrimaryVerdict {
    let strays = facts.draft.all(.strayPrimary)
    // The lock alone shows no primary, as its holder may lead a standby cluster.
    let isShown = strays.compactMap(\.evidence.last).contains {
      !Sign.lockRead.fits($0) || facts.conditions.writableLeader(at: $0.at) != nil
    }
    if isShown { return .proven }
    let verdict = DualPrimaryReader(changes: facts.changes).verdict(
      on: facts.draft.changes,
      overlap: facts.overlap,
      during: facts.draft.course
    )
    return strays.isEmpty || verdict == .proven ? verdict : .possible
  }
}

extension [ImpactWindow] {
  var longest: ImpactWindow? { self.max { ($0.duration ?? .infinity) < ($1.duration ?? .infinity) } }

  var allButLongest: [ImpactWindow] {
    let longest = self.longest
    return filter { $0 != longest }
  }
}

extension IncidentFacts {
  /// The writes that servers in recovery refused, by the lines of servers or clients.
  var refusedWrites: Episode? {
    let span = Window(from: start - Slack.step, to: draft.serviceEnd ?? window.to)

    // Servers print milliseconds and clients whole seconds, so the servers' lines are preferred.
    return episode(.readOnlyWrite, in: span) ?? episode(.failedWrite, in: span)?.because(.readOnly)
  }
}
