import Model

extension IncidentFacts {
  /// The kernel reports a task only when it has hung for two minutes.
  var onset: Window {
    Window(
      from: start - tracks.timing.ttl * 2,
      to: min(
        start + RuntimeTime.hungTask,
        (draft.serviceEnd ?? start + RuntimeTime.hungTask) + tracks.timing.ttl
      )
    )
  }
}

extension RootCauseReader {
  private static let hostWords: [Reason: String] = [
    .machinePaused: "had been paused", .frozenDisk: "had its file systems frozen for a snapshot",
    .slowDisk: "was waiting for its storage",
    .lockup: "had a CPU that was stuck", .memoryPressure: "was short of memory", .clockStep: "had its clock set",
    .upgrade: "ran unattended upgrades",
  ]

  /// Adds what the host of the member, or of the DCS, logged; such a line shows only that both happened together.
  func withHostEvents(_ cause: RootCause) -> RootCause {
    guard let events = facts.episode(.hostEvent, in: facts.onset), facts.change?.isPlanned != true else { return cause }
    let own = facts.draft.has(.leaderWithoutStore) ? events : events.on(facts.subject)
    var cause = cause
    for case let reason? in own?.reasons.prefix(2) ?? [] {
      guard let line = own?.because(reason)?.first, let words = Self.hostWords[reason],
        !cause.evidence.contains(facts.tracks.evidence(line))
      else { continue }
      cause.explanation += " At the same time, \(line.member ?? facts.log.name(of: line.source)) \(words)."
      cause.evidence.append(facts.tracks.evidence(line))
    }
    return cause
  }
}
