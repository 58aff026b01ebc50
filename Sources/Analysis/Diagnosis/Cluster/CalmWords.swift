import Algorithms
import Model

extension Observations {
  /// The last switchover that found no candidate, which is what whoever reads a calm log after it asks about.
  var refusedHandover: (sentence: String, evidence: [Evidence])? {
    guard let refusal = tracks.episode(.refusedHandover)?.last else { return nil }
    let round = Window(from: refusal.at - Slack.step, to: refusal.at)
    let lines = [Sign.unfitPeer, .excludedCandidate, .silentPeer].compactMap {
      tracks.episode($0, of: refusal.member, in: round)
    }
    .flatMap { found in found.named(.member).compactMap { found.about($0)?.last } }
    .uniqued { $0[.member] }.prefix(3)
    let why = lines.isEmpty ? "no member could take over" : lines.map(obstacle).joined(separator: "; ")
    let what = refusal.action == .switchover ? "A switchover" : "A change of leader"
    let when = refusal.at.isDated ? " at \(refusal.at.timeOfDay.prefix(8))" : ""
    return (
      "\(what) was refused\(when): \(why).",
      (lines.map { tracks.primaryAnswer(behind: $0) ?? $0 } + [refusal]).map { tracks.evidence($0) }
    )
  }

  private func obstacle(_ line: Occurrence) -> String {
    let member = line[.member] ?? "the candidate"
    if tracks.shows(.silentPeer, line) { return "Patroni on \(member) did not answer" }
    if tracks.primaryAnswer(behind: line) != nil {
      return "the address of \(member) answered as a primary, which Patroni takes for lag"
    }
    return switch line.reason {
    case .lag: "\(member) lagged too far behind"
    case .tag: "\(member) was tagged nofailover"
    case .notAllowed: "\(member) was tagged nofailover, or not registered"
    case .watchdog: "\(member) had no working watchdog"
    case .timeline: "\(member) was on an older timeline"
    case .sync: "\(member) was not a synchronous standby"
    case .noPosition: "\(member) did not report its WAL position"
    default: "\(member) was not fit to lead"
    }
  }

  /// What a log without an incident shows of its leader, and where it has holes, as a clause.
  var calm: String {
    let leader = Unnamed.name(tracks.leadership.terms.last?.member)
    if let gap = (tracks.coverage.gaps + tracks.clients.gaps).max(by: { $0.seconds < $1.seconds }) {
      let span = "from \(gap.lowerBound.timeOfDay) to \(gap.upperBound.timeOfDay)"
      return "The log shows no incident, and the primary is working; there are no lines \(span)"
    }
    let isMoment = log.lastAt.seconds(since: log.firstAt) < Slack.stamp
    if isMoment, let leader {
      return "\(leader) was working as the leader at this moment; the log shows no other time"
    }
    let since = tracks.leadership.terms.last.flatMap { $0.beginning == .acquired ? $0.from.timeOfDay : nil }
    let starts = log.directory.members.filter(log.isHeard).map(silences.lateStart)
    let heard = starts.contains(nil) || tracks.startup != nil ? nil : starts.compactMap(\.self).min()
    let span =
      since.map { "has been the leader since \($0)" } ?? heard.map {
        "has been the leader since at least \($0.timeOfDay)"
      } ?? "was the leader throughout"
    let promoted = conditions.promotion(after: .standbyLeader).map {
      "has been a primary since its standby cluster was promoted at \($0.at.timeOfDay)"
    }
    let founded = tracks.last(.founding).flatMap { line in
      line.member == leader && !conditions.isStandbyCluster(at: log.lastAt)
        ? "created a new, empty cluster at \(line.at.timeOfDay.prefix(8))" : nil
    }
    let proof =
      leader.map { "\($0) \(promoted ?? (since == nil ? founded : nil) ?? span)" }
      ?? "writes work at the end of the log"
    let early = log.directory.members.lazy.compactMap { member in
      self.silences.earlyEnd(of: member).map { "; the log of \(member) ends at \($0.timeOfDay)" }
    }.first
    let idle = tracks.clients.writesSucceeded.last.flatMap { last in
      let isSilent =
        tracks.coverage.silence(after: last) > max(tracks.clients.longestPause, Horizon.trouble)
      return isSilent ? "; no client has logged a write since \(last.at.timeOfDay)" : nil
    }
    return "No incident: \(proof)\(early ?? idle ?? "")\(conditions.pastBackOff ?? "")\(rebuild ?? "")"
  }

  /// The last rebuild of a standby, which is no incident if it was ordered.
  private var rebuild: String? {
    guard let copy = tracks.rebuilds.last, copy.at.isDated else { return nil }
    return "; \(Unnamed.name(copy.member) ?? "a standby") was rebuilt (reinit) at \(copy.at.timeOfDay.prefix(8))"
  }
}
