import Model

/// The members that a proxy has lost according to its log, for `check` when the proxy has no statistics.
extension Conditions {
  package func membersLost(byProxy node: String) -> [String] {
    (unresolvedMembers(ofProxy: node) + log.directory.members.filter { isDownForReads($0, in: node) }).distinct
  }

  /// Whether a backend for standbys has had no connection to a member that has long been a standby again.
  private func isDownForReads(_ member: String, in node: String) -> Bool {
    let changes = tracks.proxies.transitions.filter { $0.member == member && log.name(of: $0.by.source) == node }
    guard let last = changes.last, !last.isUp, last.by[.status]?.hasPrefix("Layer4") == true,
      changes.last(where: { !$0.isForWrites })?.isUp == false,
      tracks.proxies.starts.after(index: last.by.index).isEmpty,
      let back = tracks.agents[member]?.firstRound(after: last.at), back.statedRole == .replica
    else { return false }
    return log.lastAt >= back.at + Horizon.trouble
  }

  /// The members whose names did not resolve at the last start of a proxy, and that it has not mentioned since.
  private func unresolvedMembers(ofProxy node: String) -> [String] {
    let lines = log.chronology.events.map(\.event).filter { $0.role == .proxy && log.name(of: $0.source) == node }
      .sorted { $0.arrival < $1.arrival }
    return log.directory.members.filter { member in
      func isMember(_ name: String?) -> Bool { name.flatMap(log.directory.canonical) == member }
      guard let last = lines.lastIndex(where: { isMember($0[.server]) || isMember($0[.host]) }),
        lines[last].kind == .faultNameUnresolved
      else { return false }
      let afterStart = lines[last...].drop { $0.kind != .proxyStarting }.drop { $0.kind == .proxyStarting }
      return lines[last].level == .warning && !afterStart.contains { $0.kind == .proxyStarting }
        && !lines[(last + 1)...].contains { $0[.server] == lines[last][.server] }
    }
  }

}
