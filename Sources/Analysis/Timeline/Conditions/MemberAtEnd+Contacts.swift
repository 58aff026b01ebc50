import Algorithms
import Model

/// What a member's last attempts to reach others, and theirs to reach it, have shown.
extension MemberAtEnd {
  /// Whether its last attempt to follow got no connection to the upstream, or no answer on it.
  package var cannotConnect: Bool {
    let kinds: [EventKind] = [
      .replicationConnectFailed, .replicationBroken, .replicationReceiverStopped, .rewindImpossible,
    ]
    let last = occurrences.of(kinds, member: member).last { line in
      guard line.kind == .rewindImpossible else {
        return line.role == .server && (line.kind == .replicationConnectFailed || line.reason == .timeout)
      }
      return line.reason == .unreachable && !line.isRewindRuledOut && log.lastAt < line.at + tracks.timing.ttl
    }
    return (last?.index ?? -1) > (lastAnswer?.index ?? -1) && rewindObstacle == nil
  }

  /// Whether its stream broke after the leader's last line, so that the leader may have died.
  package var hasJustLostLeader: Bool {
    guard let leader = term?.member, let heard = occurrences.last(of: leader, where: \.isWrittenByMember),
      let loss = occurrences.last(.replicationBroken, member: member)
    else { return false }
    return loss.index > heard.index
  }

  /// The last line that shows a connection to the upstream, as even an error about a slot or a timeline does.
  private var lastAnswer: Occurrence? {
    let kinds: [EventKind] = [
      .replicationStreaming, .replicationSlotChanged, .replicationWALMissing, .replicationAhead, .timelineDiverged,
      .timelineOfLeader,
    ]
    return occurrences.of(kinds, member: member).last { $0.role == .server || $0.kind == .timelineOfLeader }
  }

  package var rewindObstacle: RewindObstacle? {
    guard let last = occurrences.last(.rewindFailed, .rewindImpossible, member: member),
      last.index > occurrences.last(.rewindSucceeded, .cloneStarted, member: member)?.index ?? -1,
      tracks.replication[member]?.lastingStream(after: last.at) == nil
    else { return nil }
    let attempt = Window(from: last.at - Slack.step, to: last.at + Slack.stamp)
    let lines = occurrences.of(.rewindFailed, .rewindImpossible, member: member, in: attempt)
    if let error = lines.first(where: { $0.shows(.rewindRefused) })?[.error] { return .error(error) }
    // Patroni logs `Exception when working with leader` in every round, with the reason only in a traceback.
    let lately = Window(from: log.lastAt - tracks.timing.ttl, to: nil)
    let failures = occurrences.of(.rewindImpossible, member: member, in: lately).filter { $0.reason == .unreachable }
    guard let first = failures.first, failures.last == last else { return nil }
    let isAnswered = occurrences.contains(.timelineDiverged, member: member, in: Window(from: first.at, to: last.at))
    let isRefused = tracks.leadership.terms.last.map {
      occurrences.contains(.faultAuthentication, member: $0.member, in: attempt)
    }
    return isAnswered || isRefused == true ? .login : nil
  }

  /// Whether others found its name or its address gone after its last line; a frozen host keeps both.
  var isOffNetwork: Bool {
    let own = occurrences.last(of: member, where: \.isWrittenByMember)?.index ?? -1
    return occurrences.of(.candidatePeerUnreachable, .replicationConnectFailed).after(index: own).contains { line in
      [.dns, .noRoute].contains(line.reason)
        && (line[.member] ?? line[.host]).flatMap(log.directory.canonical) == member
    }
  }

  /// The loss of the DCS member on this member's host, if neither that DCS member nor the agent there answers since.
  var lossOfHost: Occurrence? {
    let lately = Window(from: log.lastAt - tracks.timing.ttl, to: nil)
    guard let loss = tracks.store.lostMembers.first(where: { $0.name == member })?.by,
      case let probes = occurrences.of(.dcsPeerLost, in: lately),
      let probe = probes.last(where: { $0[.peer] == loss[.peer] && $0[.error] != nil }),
      probe.shows(.dcsSilentHost)
    else { return nil }
    let contact = occurrences.of(.candidatePeerUnreachable, .candidatePeerAnswered).after(index: loss.index).last {
      $0[.member].flatMap(log.directory.canonical) == member
    }
    return contact?.kind == .candidatePeerUnreachable ? loss : nil
  }
}

extension Conditions {
  /// The host and the port of the last request to the DCS that failed.
  package var failedStoreAddress: (host: String, port: String)? {
    log.occurrences.of(.dcsUnreachable).reversed().lazy.compactMap { line in
      line[.host].flatMap { host in line[.port].map { (host, $0) } }
    }.first
  }

  /// The instances of systemd's template units on a host; a host without a log is assumed to run those of the others.
  package func units(on host: String) -> Set<String> {
    let named = log.occurrences.of(.runtimeExited, .runtimeStateChanged).suffix(200).compactMap { line in
      line.event.unit.flatMap {
        $0.contains("@") ? (log.name(of: line.source), $0.replacing(".service", with: "")) : nil
      }
    }
    let all = named + log.sources.flatMap { source in source.units.map { (source.name, $0) } }
    let own = all.filter { $0.0 == host || log.directory.canonical($0.0) == host }
    return Set((own.isEmpty && !log.isHeard(host) ? all : own).map(\.1))
  }
}
