package import Model

/// Names that lines give in passing, and that only commands need.
extension IdentifiedLog {
  private static let searchedLines = 20

  /// The cluster's name in the members' answers and in Patroni's keys, if they agree; a DCS may serve other clusters, too.
  package var mentionedScope: String? {
    let answers = occurrences.of(.candidatePeerAnswered).filter { $0[.value] == nil || $0[.value] == $0[.member] }
    let keys = occurrences.of(.dcsUnreachable).suffix(Self.searchedLines).compactMap { line -> String? in
      guard line.role == .agent, let parts = line.text.after("/service/")?.split(separator: "/"), parts.count > 1,
        ["leader", "members", "?recurs"].contains(where: { parts[1].hasPrefix($0) })
      else { return nil }
      return String(parts[0])
    }
    return Set(answers.compactMap { $0[.scope] } + keys).only
  }

  package var mentionedProxyFile: String? {
    Set(occurrences.of(.faultConfiguration).filter { $0.role == .proxy }.compactMap { $0[.path] }).only
  }

  /// The proxy or pooler that a client last failed to reach, by a name of its Compose network.
  package func unreachableEntrance(_ program: ComponentRole) -> String? {
    let failures = occurrences.of(.clientConnectFailed, .clientWriteFailed, .clientFailed).suffix(Self.searchedLines)
    let hosts = failures.compactMap { $0.text.after("host name \"") ?? $0.text.after("server at \"") }
    guard let host = hosts.last.map({ String($0.prefix { $0 != "\"" }) }), !host.contains("."),
      directory.canonical(host) == nil
    else { return nil }
    let isLogged = sources.contains { MemberPlace.service($0.name) == host || $0.name == host }
    let part: SitePart? = topology.partsByHost[host]
    guard part?.placement != .foreign else { return nil }
    let role =
      part.map { $0.kind == .pooler ? .pooler : .proxy } ?? ServiceName(host).entrance ?? (isLogged ? .proxy : nil)
    return role == program ? host : nil
  }

  /// The hosts whose journals or files have the lines of members.
  package var memberHosts: [String] {
    directory.members.compactMap { member -> String? in
      guard let source = directory.source(of: member).flatMap({ sources[$0] }) else { return nil }
      return source.origin?[.host] ?? (source.framing.isOfHost && source.name != "localhost" ? source.name : nil)
    }.distinct
  }
}

extension String {
  fileprivate func after(_ words: String) -> Substring? { firstRange(of: words).map { self[$0.upperBound...] } }
}
