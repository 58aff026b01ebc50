import Algorithms
import Model

/// The findings that keep a cluster from an all-clear, besides those on single members, which its end state has.
struct ReservationFinder: ReadsObservations {
  static let meanings: Glossary = """
    at_risk: Writes work, but the next fault may stop them
      Something that a failover needs is missing at the end of the log, or an outage is near.
      Why it happens: A standby is cut off, a member of the DCS is lost, the cluster is paused, or archiving is stuck.
      In the logs: The finding cites the line since which it has been so.
      What to do next: Repair what it names, and check with `patronictl list` that every standby streams.
      See degraded, inspect_cluster
    open_question: The log shows a problem, but not its end or its impact
      No incident explains it, and no later line shows that all is well.
      Why it happens: The log ends too early, a member has fallen silent, or the deciding log is missing.
      In the logs: The finding cites the last line about it.
      What to do next: Look at the cluster as it is now, or analyze later lines.
      See inspect_cluster, collect_more_logs
    partial_view: The log may not show the whole cluster
      What it shows may be true of one part only.
      Why it happens: An input could not be read, a member logs nothing, or the members disagree about who leads.
      In the logs: The finding says which of these it is.
      What to do next: Analyze the logs of all members of one cluster, for the same minutes.
      See collect_more_logs, missing_source
    """

  let observations: Observations
  let end: EndState
  let writes: WritesTrack
  let incidents: [IncidentFacts]
  /// Those outside the incidents.
  let findings: [Finding]
  /// Why the input as a whole proves nothing.
  let doubt: String?

  var leader: String? { Unnamed.name(tracks.leadership.terms.last?.member) }

  var all: [Finding] {
    // No answer shows these.
    guard end.present == nil else {
      return [lostSynchrony, recreation, failingDisk, crashLoop, lockedOutRole, failingClient].compactMap(\.self)
    }
    let routes = RouteNotes(observations: observations)
    guard end.isAtWork else {
      // Beside an outage, such a question would only distract.
      let questions: [Finding] = incidents.isEmpty ? listed + routes.questions : []
      return questions + [routes.doubleAddress, undatedFailover].compactMap(\.self)
    }
    // A client that writes shows that its way is open.
    let doubts: [Finding] =
      end.writes?.basis == .shown ? [] : routes.questions + [routes.idleBackend, routes.uncheckedBackend].compacted()
    let present =
      [
        namesakes, finding(.partialView, by: nil, doubt), failingPod, unfinishedCopy,
        finding(.partialView, by: tracks.lock.changes.last?.latest, conditions.disagreement),
        unmanagedLeader, weakDCS, lostSynchrony,
        routes.doubleAddress,
        recreation, failingDisk, crashLoop, refusedReplication ?? lockedOutRole,
        failingContact, failingClient ?? abandonedClient, undatedFailover,
        unknownWarning,
      ].compactMap(\.self) + routes.spareLosses + doubts
    // Past trouble matters only if no incident tells it.
    return incidents.isEmpty ? listed + present + [pastStall].compacted() : present
  }

  /// Those that ask about trouble which has ended.
  var past: [Finding] {
    [pastStall, abandonedClient, undatedFailover].compactMap(\.self).filter { finding in
      finding.evidence.last?.at.map { log.lastAt > $0 + Horizon.series } ?? true
    }
  }

  func finding(_ code: FindingCode, by line: Occurrence?, _ clause: String?) -> Finding? {
    clause.map {
      Finding(code, member: Unnamed.name(line?.member), by: line.map { [tracks.evidence($0)] } ?? [], $0)
    }
  }

  private var unknownWarning: Finding? {
    guard let line = tracks.openUnknownWarning else { return nil }
    let place: String = Unnamed.name(line.member).map { " on " + $0 } ?? ""
    return finding(.openQuestion, by: line, "Patroni\(place) logs a warning that no parser knows")
  }

  private var namesakes: Finding? {
    guard let leader, let beats = tracks.agents[leader]?.namesakes,
      case let names = beats.map({ log.name(of: $0.source) }).distinct.sorted(), names.count > 1
    else { return nil }
    return finding(
      .partialView,
      by: beats.last,
      "\(listText(names)) each lead under the name \(leader): if they are of one cluster, there are two primaries, and each needs a name of its own"
    )
  }

  /// What holds whether or not writes are shown to work.
  private var listed: [Finding] {
    let listing = conditions.listing
    guard end.doWritesWork || listing?.lacksLeader != true && listing?.outage == nil else { return [] }
    var found = [
      finding(.atRisk, by: listing?.troubles.first?.by ?? listing?.pause ?? listing?.lastRow, listing?.reservation)
    ]
    if let listing, let listed = listing.leader, let leader, listed != leader,
      listing.isOfOneCluster || listing.has(leader)
    {
      let clause = "\(leader) leads in the log, and \(listed) in the listing: the change is not in the log"
      found.append(finding(.partialView, by: listing.lastRow, clause))
    }
    if !end.isAtWork, let out = end.members.first(where: { [.diverged, .startFailed].contains($0.state) }) {
      let lines = out.start?.evidence ?? out.replication?.evidence ?? []
      found.append(
        Finding(.openQuestion, member: Unnamed.name(out.name), by: lines, "\(out.name) is out of service at its end")
      )
    }
    return found.compactMap(\.self)
  }

  // MARK: - The way of clients

  /// A client whose failures prove no outage, and reach the end of the log.
  var failingClient: Finding? {
    let lasting = writes.unexplained.last { end.present == nil ? writes.isUnended($0) : tracks.keepsFailing($0) }
    guard var question = lasting.flatMap(notes.question) else {
      guard end.present == nil, let line = conditions.untimedClientFailure else { return nil }
      return Finding(
        .openQuestion,
        by: [line],
        "the log of the client \(line.source) ends in failures, and does not say when"
      )
    }
    // The first screen shows warnings even if its title is about something else.
    question.severity = .warning
    return question
  }

  /// A client that had written, and whose log ends in failures long before the others' do.
  private var abandonedClient: Finding? {
    let last = writes.outages.last?.client?.failures.last
    return writes.unexplained.last { $0.last == last && !writes.isUnended($0) }.flatMap(notes.question)
  }

  private var notes: ClientNotes { ClientNotes(observations: observations, writes: writes) }

  private var undatedFailover: Finding? {
    conditions.undatedFailover.map {
      Finding(.openQuestion, by: [$0.by], "the proxy shows a failover from \($0.old) to \($0.new), without its time")
    }
  }

  // MARK: - The lead

  private var unmanagedLeader: Finding? {
    guard let last = conditions.primaryWithoutLock else {
      let pause = tracks.maintenance.changes.last?.began
      return conditions.isPaused
        ? finding(.atRisk, by: pause, "the cluster is paused: no standby takes over automatically") : nil
    }
    if last.reason == .paused, let member = last.member, let leader, leader != member {
      return finding(
        .atRisk,
        by: last,
        "\(member) runs as primary without the leader lock, and \(leader) may be a primary, too"
      )
    }
    return finding(.atRisk, by: last, "\(last.member ?? "the primary") stays primary without a renewed leader lock")
  }

  /// Requests that have not failed for long enough to call a member cut off; one failure of one standby is no news.
  private var failingContact: Finding? {
    guard tracks.store.unreachable.contains(where: { $0.window.to == nil }) else { return nil }
    let cutOff = conditions.storeAtEnd.cutOff
    let names = end.members.filter {
      cutOff.contains($0.name) && $0.agent == nil && ($0.dcs == nil || $0.part == .leader)
    }.map(\.name)
    guard names.count > 1 || names.first == leader || findings.contains(where: { $0.code == .dcsUnreachable }),
      let cut = tracks.store.unreachable.first(where: { $0.window.to == nil && names.contains($0.member) })
    else { return nil }
    return finding(
      .atRisk,
      by: cut.by,
      "the requests of \(listText(names.sorted())) to the DCS have failed since \(cut.window.from.timeOfDay)"
    )
  }

  /// If the log ends soon after the loss of one member, the whole cluster may have been stopped.
  private var weakDCS: Finding? {
    guard let end = log.edges().last?.at else { return nil }
    if let loss = tracks.store.withoutQuorum.last, loss.window.to == nil,
      !conditions.isLockKept(after: loss.window.from)
    {
      return finding(.atRisk, by: loss.by, "the DCS has lost its quorum: until it is back, no member can become leader")
    }
    let isOnlyMember = tracks.store.singleMember != nil
    let stillLost = tracks.store.lostMembers.filter { tracks.coverage.isComplete(after: $0.by) }
    let lost = stillLost.filter {
      tracks.store.lostMembers.count > 1 || isOnlyMember || end.seconds(since: $0.by.at) >= StoreTime.lossNoticed
        || tracks.shows(.exit, $0.by) && conditions.isLockKept(after: $0.by.latest)
    }
    guard let first = lost.first else { return nil }
    if isOnlyMember, !conditions.hasStoreMajority {
      return finding(
        .atRisk,
        by: first.by,
        "\(first.name), the only member of the DCS, is missing: nobody can lead without it"
      )
    }
    let clause =
      lost.count > 1 && !conditions.hasStoreMajority
      ? "\(listText(lost.map(\.name))), members of the DCS, are missing: without a majority of them, nobody can lead"
      : "\(first.name), a member of the DCS, is missing: losing another one may stop the cluster"
    return finding(.atRisk, by: first.by, clause)
  }
}
