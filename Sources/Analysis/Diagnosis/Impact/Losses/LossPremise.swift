package import Model

/// What "No client lost a confirmed write" needs besides its proof; the manual's table has the same rows.
enum LossPremise: String, CaseIterable {
  case commitsWereFlushed = "Commits were flushed before they were confirmed"
  case oldPrimaryCannotCommit = "The old primary cannot commit any more"
  case walWasReadToEnd = "Its WAL was read to the end"
}

/// What shows that the present primary has all commits of the earlier one.
enum LossProof {
  case samePrimary(String, in: Window)
  case cleanHandover(LeadershipChange)
  case synchronousStandby(LeadershipChange)
  /// The old primary's WAL, in which no commit was found beyond the fork.
  case emptyWAL(DivergedWAL, LeadershipChange)
}

/// The only place that rules out a loss for all clients.
struct LossPremises: ReadsObservations {
  /// Why a premise is false, or is not known to hold.
  private struct FailedPremise {
    let sentence: String
    var lines: [Occurrence] = []
  }

  let facts: IncidentFacts
  /// Nil unless `check` has asked the cluster.
  let present: Present?

  var observations: Observations { facts.observations }

  /// `none` with the explanation if all premises hold; else `possible`, with the reason.
  func verdict(on proof: LossProof, by lines: [Occurrence] = [], _ explanation: String) -> LostWrites {
    if let doubt = LossPremise.allCases.compactMap({ self.doubt(about: $0, of: proof) }).first {
      let (reason, evidence) = (Unnamed.capitalised(doubt.sentence), doubt.lines.map(tracks.evidence))
      return LostWrites(verdict: .possible, explanation: reason, evidence: evidence)
    }
    let sentences = Unnamed.capitalised(explanation) + (isFlushAssumed(by: proof) ? LostWrites.flushAssumption : "")
    var lost = LostWrites(verdict: .none, lower: 0, upper: 0, explanation: sentences)
    (lost.scope, lost.evidence) = (.allClients, lines.map(tracks.evidence))
    return lost
  }

  private func doubt(about premise: LossPremise, of proof: LossProof) -> FailedPremise? {
    switch premise {
    case .commitsWereFlushed: unflushedCommits(despite: proof)
    case .oldPrimaryCannotCommit: laterCommits(despite: proof)
    case .walWasReadToEnd: unreadWAL(despite: proof)
    }
  }

  // MARK: - Commits were flushed before they were confirmed

  /// Whether the proof needs `synchronous_commit`, which only `check` reads.
  private func isFlushAssumed(by proof: LossProof) -> Bool {
    guard present == nil else { return false }
    return switch proof {
    case .cleanHandover, .emptyWAL: false
    case .samePrimary(let primary, let window): changes.uncleanStop(of: primary, in: window) != nil
    case .synchronousStandby: true
    }
  }

  private func unflushedCommits(despite proof: LossProof) -> FailedPremise? {
    switch proof {
    case .cleanHandover: return nil
    case .samePrimary(let primary, let window):
      guard let crash = changes.uncleanStop(of: primary, in: window) else { return nil }
      return earlyConfirmation(by: primary, upTo: crash.at, needing: .localFlush, to: "its disk")
    case .synchronousStandby(let change):
      return earlyConfirmation(by: change.oldPrimary, upTo: change.acquiredAt, needing: .standby, to: change.newPrimary)
    case .emptyWAL(_, let change):
      if changes.isShutDownCleanly(change.oldPrimary, after: min(facts.start, change.faultAt)) { return nil }
      return earlyConfirmation(by: change.oldPrimary, upTo: change.acquiredAt, needing: .localFlush, to: "its disk")
    }
  }

  private func earlyConfirmation(
    by primary: String,
    upTo end: Instant,
    needing wait: CommitSettings.Wait,
    to place: String
  )
    -> FailedPremise?
  {
    let logged = loggedSetting(of: primary, upTo: end, below: wait)
    guard let cause = logged?.clause ?? askedSetting(of: primary, below: wait) ?? configuredSetting(below: wait) else {
      return nil
    }
    let sentence = "\(primary) may have confirmed commits that never reached \(place): \(cause)."
    return FailedPremise(sentence: sentence, lines: logged.map { [$0.line] } ?? [])
  }

  private func loggedSetting(of primary: String, upTo end: Instant, below needed: CommitSettings.Wait)
    -> (clause: String, line: Occurrence)?
  {
    if needed == .localFlush, let (value, line) = changes.lastChange(of: "fsync", on: primary, upTo: end),
      CommitSettings.Wait(value) == .nothing
    {
      return ("fsync was off", line)
    }
    guard let (value, line) = changes.lastChange(of: "synchronous_commit", on: primary, upTo: end) else {
      return nil
    }
    let wait = CommitSettings.Wait(value)
    return wait < needed ? ("synchronous_commit was \(wait.word)", line) : nil
  }

  /// The configuration files have these settings only if they are off.
  private func configuredSetting(below needed: CommitSettings.Wait) -> String? {
    let names = ["synchronous_commit"] + (needed == .localFlush ? ["fsync"] : [])
    let setting = log.configuration.settings.first { names.contains($0.setting) }
    return setting.map { "\($0.setting) is off in the configuration" }
  }

  /// The leader's settings count, too: members share most of them, and the old primary may not answer.
  private func askedSetting(of primary: String, below needed: CommitSettings.Wait) -> String? {
    guard let present else { return nil }
    let answers = [primary, present.leader].compactMap { present.member($0)?.commitSettings }
    let all = answers + [present.member(primary)?.wal?.commitSettings].compactMap(\.self)
    if let wait = all.map(\.wait).min(), wait < needed { return "synchronous_commit is \(wait.word)" }
    if let wait = all.map(\.waitOfRoles).min(), wait < needed {
      return "synchronous_commit is \(wait.word) for a role or database"
    }
    // A synchronous standby has the commit, whatever becomes of the primary's disk.
    if needed == .localFlush, all.contains(where: { !$0.usesFsync }) { return "fsync is off" }
    return answers.isEmpty ? "no server could be queried for synchronous_commit" : nil
  }

  // MARK: - The old primary cannot commit any more

  private func laterCommits(despite proof: LossProof) -> FailedPremise? {
    switch proof {
    case .samePrimary: return nil
    case .cleanHandover(let change), .emptyWAL(_, let change): return runningPrimary(after: change)
    case .synchronousStandby(let change):
      // Its commits would wait for the standby for ever, but a session can turn that wait off.
      let request = changes.smartShutdown(of: change.oldPrimary, lastingPast: change.acquiredAt)
      let sentence = "\(change.oldPrimary) was in a smart shutdown, in which open sessions can still commit."
      return runningPrimary(after: change) ?? request.map { FailedPremise(sentence: sentence, lines: [$0]) }
    }
  }

  private func runningPrimary(after change: LeadershipChange) -> FailedPremise? {
    let old = change.oldPrimary
    // Otherwise its present state belongs to a later incident.
    let hasLedSince = tracks.leadership.terms.after(change.acquiredAt).contains { $0.member == old }
    let hasRejoined = tracks.replication[old]?.lastingStream(after: change.acquiredAt) != nil
    guard present?.member(old)?.condition == .primary, !hasLedSince, !hasRejoined else { return nil }
    return FailedPremise(sentence: "\(old) still runs as a primary, so it may still take writes.")
  }

  // MARK: - Its WAL was read to the end

  private func unreadWAL(despite proof: LossProof) -> FailedPremise? {
    switch proof {
    case .samePrimary, .synchronousStandby: return nil
    case .cleanHandover(let change):
      let sentence = "\(change.oldPrimary) may not have sent all its WAL: it reached wal_sender_shutdown_timeout."
      return changes.abandonedStream(in: change).map { FailedPremise(sentence: sentence, lines: [$0]) }
    case .emptyWAL(let wal, _): return wal.uncountedText.map { FailedPremise(sentence: $0) }
    }
  }
}

extension CommitSettings.Wait {
  fileprivate var word: String {
    switch self {
    case .nothing: "off"
    case .localFlush: "local"
    case .standby: "on"
    }
  }
}

extension LostWrites {
  fileprivate static let flushAssumption = " This assumes that synchronous_commit was on."

  /// Whether the verdict `none` rests on a setting that no line shows.
  package var assumesFlushedCommits: Bool { explanation.contains(Self.flushAssumption) }
}
