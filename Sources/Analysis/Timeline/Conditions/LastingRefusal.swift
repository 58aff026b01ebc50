import Algorithms
import Model

/// Clients that are turned away again and again up to the end of the log, which the leader's heartbeats do not show.
extension Conditions {
  /// A clause that names the program that refuses clients, and until when; nil if there is none.
  var lastingRefusal: String? {
    poolerRefusal ?? poolerWithoutServer ?? unresolvedServer ?? proxyRefusal ?? addressFailure ?? addressFault
      ?? missingAddress ?? standbyRefusal ?? alternatingFailures
  }

  /// Earlier failures say nothing about the end of the log.
  private var recently: Window { Window(from: log.lastAt - Horizon.lately, to: nil) }

  /// The last of several failures within a minute, if no client has written since.
  private func lastOfSeveral(_ failures: [Occurrence]) -> Occurrence? {
    guard let last = failures.last, last.index > tracks.clients.writesSucceeded.last?.index ?? -1 else { return nil }
    return failures.within(Window(from: last.at - Horizon.series, to: nil)).count < 3 ? nil : last
  }

  /// The last of several failures of a pooler, unless the pooler has since reached a server or has stopped failing.
  private func lastOfPooler(_ failures: [Occurrence]) -> Occurrence? {
    guard let last = lastOfSeveral(failures) else { return nil }
    let isConnected = tracks.poolers.serverConnected.last.map { $0.index > last.index } ?? false
    return !isHeard(after: last) || (tracks.goesOn(failures) && !isConnected) ? last : nil
  }

  /// A pooler's refusals for a reason that affects all clients, which a wrong password does not.
  var poolerRefusal: String? {
    let reasons: [Reason] = [.tooMany, .waitTimeout, .loginTimeout, .serverLogin]
    let refusals = tracks.poolers.clientsFailed.within(recently).filter { reasons.contains($0.reason ?? .other) }
    guard let last = lastOfPooler(refusals) else { return nil }
    let whose = tracks.poolers.lacksDatabase(last) ? " of the missing database \(last[.database] ?? "")" : ""
    return "\(log.name(of: last.source)) sent clients\(whose) away until \(last.at.timeOfDay)"
  }

  var poolerWithoutServer: String? {
    let failures = tracks.poolers.failedAttempts.within(recently).map(\.by)
    guard let last = lastOfPooler(failures), tracks.goesOn(failures),
      tracks.poolers.serverConnected.last.map({ $0.index < last.index }) ?? true
    else { return nil }
    let database = last[.database].map { " of the database \($0)" } ?? ""
    return "\(log.name(of: last.source)) still could not connect to the server\(database) at \(last.at.timeOfDay)"
  }

  /// The failed attempts of the only pooler since it last reached a server, if they go on in all of its pools.
  var attemptsOfStrandedPooler: [Occurrence]? {
    guard tracks.poolers.sources.count == 1, !mayPoolerBeIdle, poolerWithoutServer ?? unresolvedServer != nil else {
      return nil
    }
    let lookups = log.occurrences.of(.faultNameUnresolved, in: recently).filter { $0.role == .pooler }
    let reached = tracks.poolers.failedAttempts.last(where: \.hadLoggedIn)?.by.index ?? -1
    let attempts = tracks.poolers.failedAttempts.within(recently).map(\.by) + lookups
    let failures = attempts.filter { $0.index >= reached }.sorted { $0.index < $1.index }
    let failing = Set(failures.compactMap { $0[.database] }.filter { ServiceName($0).use != .reads })
    let used = Set(tracks.poolers.serverConnected.compactMap { $0[.database] })
    return !used.isEmpty && used.isSubset(of: failing) ? lastRun(of: failures) : nil
  }

  /// Whether a pooler sends no client away, and clients have another proxy that they can use without it.
  private var mayPoolerBeIdle: Bool {
    log.topology.own(.proxy).count > 1 && tracks.poolers.clientsFailed.within(recently).isEmpty
  }

  /// The failures since the last pause in them, and since a client's last write.
  private func lastRun(of failures: [Occurrence]) -> [Occurrence]? {
    Array(failures.after(index: tracks.clients.writesSucceeded.last?.index ?? -1)).runs().last
  }

  /// Failed lookups of the leader's name, the only sign of a stopped container in a pooler log without connections.
  var unresolvedServer: String? {
    let leader = tracks.leadership.terms.last?.member
    let failures = log.occurrences.of(.faultNameUnresolved, in: recently).filter {
      $0.role == .pooler && $0[.host].flatMap(log.directory.canonical) ?? leader == leader
    }
    guard let last = lastOfPooler(failures), tracks.goesOn(failures), let host = last[.host] else { return nil }
    return "\(log.name(of: last.source)) still could not resolve \(host.prefix(200)) at \(last.at.timeOfDay)"
  }

  var proxyRefusal: String? {
    sessionsRefusedByProxy?.last.map {
      "\(log.name(of: $0.source)) could not connect clients to a server of \($0[.backend] ?? "") until \($0.at.timeOfDay)"
    }
  }

  /// The sessions for writes that got no server since the last one that did, if that goes on.
  var sessionsRefusedByProxy: [Occurrence]? {
    let sessions = log.occurrences.of(.proxySessionEnded, in: recently)
    let refused = sessions.filter { $0.reason != nil }
    let failed = Dictionary(grouping: refused) { $0[.backend] }
    let leader = tracks.leadership.terms.last?.member
    let served = failed.isEmpty ? [] : sessions.filter(\.isServed)
    // Sessions are logged at their end, so one that was served may have begun before the trouble.
    let lastServed = Dictionary(served.map { ($0[.backend], $0.sessionStart) }, uniquingKeysWith: max)
    let byLeader = served.filter { leader != nil && $0[.server].flatMap(log.directory.canonical) == leader }
    let lastByLeader = byLeader.map(\.sessionStart).max()
    let unserved = failed.flatMap { backend, failures -> [Occurrence] in
      guard let backend, !log.topology.servesReads(backend) else { return [] }
      let latest = [lastServed[backend], lastByLeader].compactMap(\.self).max()
      return failures.filter { failure in latest.map { failure.sessionStart >= $0 } ?? true }
    }.sorted { $0.index < $1.index }
    guard let last = lastOfSeveral(unserved) else { return nil }
    func logEndsWithFailure() -> Bool { !isHeard(after: last) && tracks.coverage.silence(after: last) < Slack.report }
    guard tracks.goesOn(unserved) || logEndsWithFailure(), !tracks.proxies.isReopened(after: last) else { return nil }
    return lastRun(of: unserved)
  }

  private var addressFailure: String? {
    let failures = log.occurrences.of(.faultOther, in: recently).filter { $0.reason == .noAddress }
    guard let last = lastOfSeveral(failures), tracks.goesOn(failures) else { return nil }
    return "the virtual IP address could not be moved until \(last.at.timeOfDay)"
  }

  /// keepalived's `(VI_1) Entering FAULT STATE` on the leader, unless any node, which may run a proxy, is MASTER.
  private var addressFault: String? {
    guard let leader = tracks.leadership.terms.last?.member,
      let fault = log.occurrences.of(.faultOther, member: leader).last(where: { $0.reason == .addressFault }),
      fault.index > tracks.clients.writesSucceeded.last?.index ?? -1
    else { return nil }
    let lines = log.occurrences.of(.runtimeAddress, .faultOther).filter { $0.state != nil || $0.reason == fault.reason }
    // Each instance has its own state, and one for the replicas' address is always in the FAULT state on the leader.
    let latest = Dictionary(lines.map { (["\($0.source.index)", $0[.value]], $0) }) { _, later in later }.values
    guard latest.contains(fault), !latest.contains(where: { $0.state == .master }) else { return nil }
    return "keepalived on \(leader) has been in the FAULT state since \(fault.at.timeOfDay), and no line shows that "
      + "another node has the virtual IP address"
  }

  /// vip-manager reports every ten seconds; a second one on the same node may keep an address for the replicas.
  private var missingAddress: String? {
    guard let term = tracks.leadership.terms.last, term.ended == nil else { return nil }
    let recent = Window(from: max(term.from, log.lastAt - Horizon.series), to: nil)
    let lines = log.occurrences.of(.runtimeAddress, member: term.member, in: recent)
    guard lines.allSatisfy({ [.absent, .down].contains($0.state) }), let last = lastOfSeveral(lines),
      tracks.goesOn(lines)
    else { return nil }
    return "the leader \(term.member) did not have the virtual IP address at \(last.at.timeOfDay)"
  }

  private var standbyRefusal: String? {
    let refusals = log.occurrences.of(.serverRefusedWrite, in: recently)
    guard let last = lastOfSeveral(refusals), let member = last.member, tracks.servers[member]?.finalState == .recovery,
      tracks.goesOn(refusals),
      tracks.proxies.firstDown(of: member, in: Window(from: last.at - Slack.stamp, to: nil)) == nil
    else { return nil }
    return "writes went to the standby \(member), which refused them, until \(last.at.timeOfDay)"
  }

  /// Writes that fail between successes, as when only some of the routes lead to the primary.
  private var alternatingFailures: String? {
    let recent = tracks.clients.outages.of(.write, overlapping: Window(from: log.lastAt - Horizon.series, to: nil))
    let failures = recent.compactMap { $0.failures.last { !$0.isStatementError } }
    guard failures.count >= 5, tracks.goesOn(failures), let last = failures.last else { return nil }
    return "some of the clients' writes failed until \(last.at.timeOfDay)"
  }
}
