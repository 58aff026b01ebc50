import Model

extension FindingDetectors {

  var stuckRecoveries: [Finding] {
    facts.log.directory.members.compactMap { member in
      pausedReplay(on: member) ?? stuckStart(of: member) ?? stuckRestore(on: member)
    }
  }

  /// Replay is paused: for a setting, or at the recovery target.
  private func pausedReplay(on member: String) -> Finding? {
    guard let pause = facts.episode(.pausedReplay, of: member), facts.tracks.isOpen(pause) else { return nil }
    let line = pause.last
    let why =
      line.reason == .parameters
      ? "because a setting is lower than on the primary" : "at the recovery target and waits for a command to continue"
    return facts.finding(.recoveryStuck, .critical, member: member, confidence: 0.8, by: [line]) {
      "Replay on \(member) is paused \(why)."
    }
  }

  /// The server has been starting for minutes when the log ends, without progress in redo.
  private func stuckStart(of member: String) -> Finding? {
    guard let span = facts.tracks.servers[member]?.changes.last, span.state == .starting, let began = span.began,
      facts.window.contains(span.from)
    else { return nil }
    guard let last = facts.tracks.standstill(of: member, in: span) else { return nil }
    return facts.finding(.recoveryStuck, .critical, member: member, confidence: 0.8, by: [began, last]) {
      "Recovery on \(member) had not finished after \(Int(last.at.seconds(since: span.from))) s."
    }
  }

  /// A cluster that is restored from a backup does not get through recovery.
  private func stuckRestore(on member: String) -> Finding? {
    guard facts.kind == .bootstrapFailure else { return nil }
    guard let wait = facts.episode(.waitForRestore, of: member), wait.seconds >= Timing.longestRecovery else {
      return nil
    }
    return facts.finding(.recoveryStuck, .critical, member: member, confidence: 0.8, by: wait.evidence) {
      "Recovery on \(member) had not finished \(Int(wait.seconds)) s after its bootstrap."
    }
  }
}
