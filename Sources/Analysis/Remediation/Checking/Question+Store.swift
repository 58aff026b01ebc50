import Model

// What Patroni says about the DCS.

extension ObservedCluster {
  /// Seconds since Patroni last reached the DCS, below which it counts as connected: the default `ttl` and one loop.
  private static let longestSilence = 40.0

  /// Whether Patroni has reached the DCS lately; versions before 2.1.5 do not say so.
  func isStoreSeen(by member: ObservedMember) -> Bool? {
    guard let agent = member.agent else { return nil }
    // Patroni reads the DCS for each answer to `GET /cluster`.
    if member.isReadingStore { return true }
    guard let seen = agent.storeSeen, let now = askedAt else { return nil }
    return now.seconds(since: seen) <= Self.longestSilence
  }

}

extension Question {
  var storeNotQueried: RemedyAnswer { notQueried("\(cluster.store) itself", tell: "Check the health of its members.") }

  var storeCommands: [String] {
    let looks = ["endpoint health", "curl -sS", "nc -", " list", CommandBlock.check]
    return remedy.commands.filter { command in !command.hasPrefix("#") && looks.contains { command.contains($0) } }
  }
}
