import Algorithms
import Model

/// A proxy that has lost a member logs nothing more about it, as when the member comes back at another address.
extension Observations {
  /// The rounds in which a standby was at work while a proxy could not reach it.
  ///
  /// Only a backend for standbys that has the member would mark it UP.
  func roundsUnseenByProxy(of member: String) -> [RiskSign] {
    guard let agent = agents[member] else { return [] }
    let lines = proxyLines(about: member)
    let untimed = proxies.untimed.checks.filter { isAbout(member, $0) }
    let backends = Set((lines.map(\.event) + untimed).compactMap { $0[.backend] })
    guard backends.contains(where: { proxies.readBackends.contains($0) || ProxyHistory.isForReads($0) }) else {
      return []
    }
    let contacts = proxyContacts(with: member)
    let losses = lines.filter(\.event.losesServer).map { ($0, contacts.after(index: $0.index).first?.at) }
    var spans = losses.uniqued(on: \.1).map { (evidence($0), Window(from: $0.at, to: $1 ?? coverage.end(of: $0))) }
    if let last = untimed.last, let start = agent.starts.last {
      // Without times, only a proxy that has not reached the member in any backend can be shown to miss it.
      let isUpElsewhere = Dictionary(grouping: untimed) { $0[.backend] }.contains { $1.last?.kind == .proxyServerUp }
      // If the member is gone again, the last DOWN may be about that.
      let isMissed = last.losesServer && !isUpElsewhere && agent.track.last == .running && !hasFallenSilent(member)
      spans = isMissed ? [(untimedEvidence(last), Window(from: start.at, to: nil))] : []
    }
    // The line that marks it UP may have been cut out.
    spans.removeAll { _, span in
      coverage.routine.isSearchResult || coverage.hasCut(in: span)
    }
    return spans.flatMap { loss, span in
      agent.heartbeats.within(span).filter { $0.statedRole == .replica }.map {
        RiskSign(risk: Risk(.route, of: member), line: $0, origin: loss)
      }
    }
  }

  /// The lines in which a proxy gets an answer from a member, or starts and looks it up anew.
  func proxyContacts(with member: String) -> [Occurrence] {
    (proxyLines(about: member).filter { !$0.event.losesServer } + proxies.starts).sorted { $0.index < $1.index }
  }

  /// The members whose names did not resolve at the last start of a proxy, and that it has not mentioned since.
  package func unresolvedMembers(ofProxy node: String) -> [String] {
    let lines = chronology.events.map(\.event).filter { $0.role == .proxy && name(of: $0.source) == node }.sorted {
      $0.arrival < $1.arrival
    }
    return directory.members.filter { member in
      guard
        let last = lines.lastIndex(where: { isAbout(member, $0) || $0[.host].flatMap(directory.canonical) == member }),
        lines[last].kind == .faultNameUnresolved
      else { return false }
      let afterStart = lines[last...].drop { $0.kind != .proxyStarting }.drop { $0.kind == .proxyStarting }
      return lines[last].level == .warning && !afterStart.contains { $0.kind == .proxyStarting }
        && !lines[(last + 1)...].contains { $0[.server] == lines[last][.server] }
    }
  }

  private func proxyLines(about member: String) -> [Occurrence] {
    proxies.transitions.filter { $0.member == member }.map(\.by)
  }

  private func isAbout(_ member: String, _ line: Event) -> Bool { line[.server].flatMap(directory.canonical) == member }
}

extension Event {
  /// Whether a server is DOWN without having accepted the check's connection, and not by anybody's wish.
  fileprivate var losesServer: Bool {
    kind == .proxyServerDown && !isAnsweredCheck && !shows(.checkAsked) && reason != .maintenance
  }
}
