import Model

extension Window {
  /// The time until the primary of a stack that starts can have passed the checks of proxies and the retries of poolers.
  init?(firstStartIn occurrences: Occurrences, sources: [Source]) {
    let creation = occurrences.contains(.bootstrapFailed) ? nil : occurrences.first(.bootstrapStarted)?.at
    let start = occurrences.first(.bootstrapSucceeded)?.at ?? occurrences.firstLeadAfterUp(sources) ?? creation
    guard let led = start ?? occurrences.startBeforeMembersLogs(sources) ?? occurrences.startBeforeFirstRow,
      !occurrences.of(.agentHeartbeat, in: .upTo(led - Slack.report)).contains(where: \.namesLeader)
    else { return nil }
    self = .upTo(led + ProxyTime.checks + ProxyTime.poolerAttempt)
  }
}

extension Occurrences {
  /// When a member first leads in a Compose log that begins with the stack's start; without a leader, the DCS's start.
  fileprivate func firstLeadAfterUp(_ sources: [Source]) -> Instant? {
    guard let begin = first(.dcsStarting), [.compose, .composeTimestamps].contains(sources[begin.source]?.framing),
      all.upTo(begin.at - Slack.report).allSatisfy({ $0.role == .client })
    else { return nil }
    let soon = Window.upTo(begin.at + Horizon.series)
    let led = of(.leaderAcquired, .agentHeartbeat, in: soon).first {
      $0.kind == .leaderAcquired || $0.statedRole == .leader
    }
    let starts = of(.agentServerDown, .serverStartRequested, .serverStarting, member: led?.member, in: soon)
    let hasStartedBeforeLead = (starts.first?.index ?? .max) < (led?.index ?? .max)
    return hasStartedBeforeLead ? (led ?? begin).at : nil
  }

  /// After `--tail`, the members' lines about the stack's start are gone, while a quiet DCS or proxy still has its own.
  fileprivate func startBeforeMembersLogs(_ sources: [Source]) -> Instant? {
    guard let begin = first(.dcsStarting, .proxyStarting), begin.hasTime, sources[begin.source]?.isOfCompose == true,
      all.upTo(begin.at - Slack.report).allSatisfy({ $0.role == .client })
    else { return nil }
    let firstLines: [Instant] = members.compactMap { list(ofMember: $0).first(where: \.isWrittenByMember)?.at }
    return firstLines.contains { $0 > begin.at + PatroniDefaults.lateRound } ? begin.at : nil
  }

  /// A client whose first write makes row 1 has waited for a new cluster until then.
  fileprivate var startBeforeFirstRow: Instant? {
    guard let write = first(.clientWriteSucceeded), write.integer(.rowID) == 1 else { return nil }
    return write.at - ProxyTime.reconnection
  }
}

extension Occurrence {
  fileprivate var namesLeader: Bool { statedRole == .leader || self[.leader] != nil }
}
