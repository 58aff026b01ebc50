import Diagnosis
public import Model
import Remediation

/// The answers about one incident, in words; an empty one has nothing to tell.
enum Answers {
  /// More outages of one incident are counted, and not told one by one.
  static let mostOutages = 4

  /// The root cause, or that of each outage, and a takeover that has no place in the timeline.
  static func cause(of incident: Incident) -> String {
    var sentences =
      incident.tellsCauseByOutage
      ? toldAccounts(of: incident).map {
        "At \(incident.timeText($0.from)): \($0.cause.conclusion ?? $0.cause.explanation)"
      }
      : [incident.rootCause.explanation]
    if let new = incident.newPrimary, let old = incident.oldPrimary, new != old,
      incident.milestones.leaderElectedAt == nil
    {
      sentences.append("The moment when \(new) took over is not logged.")
    }
    return sentences.joined(separator: " ")
  }

  static func toldAccounts(of incident: Incident) -> ArraySlice<OutageAccount> {
    incident.outageAccounts.filter(\.cause.isTelling).prefix(mostOutages)
  }

  /// From when to when clients could not write.
  static func clients(of incident: Incident, in report: Report, besideTimeline: Bool = false) -> String {
    let impact = incident.impact
    guard let window = impact.writeOutage else {
      let proxy = impact.routingOutage == nil ? "" : "The proxy had no server to send clients to. "
      if impact.failedWrites != nil { return proxy + withoutOutage(incident) }
      if !impact.errors.isEmpty { return proxy + "A client got an error; the log does not show for how long." }
      let doubt = incident.isFailing(in: report) ? "" : ", so it is not known whether writes failed"
      let isGiven = report.input.sources.contains { $0.client != nil }
      return proxy + "No client's log \(isGiven ? "shows writes at that time" : "was given")\(doubt)."
    }
    let start = incident.timeText(window.from)
    let span = window.to.map(incident.timeText).map { end in
      if window.isOpenAtStart {
        let isFirstLine = window.from.seconds(since: report.input.firstAt ?? window.from) < 1
        return isFirstLine ? "from the beginning of the log to \(end)" : "from \(start) or earlier to \(end)"
      }
      if window.isStartVague { return "from some time after \(start) to \(end)" }
      if window.isEndVague { return "from \(start) to \(end) or later; then the logs have a gap" }
      let span = start == end ? "at \(start)" : "from \(start) to \(end)"
      if window.isLowerBound {
        return start == end ? "for an unknown time around \(start)" : "\(span), perhaps longer"
      }
      return start == end ? "for less than a second \(span)" : span
    }
    let others = impact.otherWriteOutages.map(\.from)
    let failed =
      impact.failedWrites.map { $0 > 0 ? "; \(countText($0, "write")) failed\(others.isEmpty ? "" : " in all")" : "" }
      ?? ""
    let which = others.count == 1 ? "another outage" : "\(others.count) other outages, the first"
    let areInTimeline = besideTimeline && others.count < mostOutages
    let more =
      (areInTimeline ? nil : others.min()).map { " The log also shows \(which) at \(incident.timeText($0))." } ?? ""
    let isVague = window.isStartVague(inLogUpTo: report.input.lastAt)
    let soFar =
      window.minimum.flatMap { $0 >= 1 ? ", \(isVague ? "at least " : "")\(durationText($0)) so far" : nil } ?? ""
    // A proxy notices late, and its lines may have no times.
    let since = isVague ? "some time after \(start)" : start + (window.observedBy == .proxy ? " or earlier" : "")
    guard let span = span ?? (incident.isFailing(in: report) ? "since \(since)\(soFar)" : nil) else {
      let stopped = window.stopWords(inLogUpTo: report.input.lastAt)
      return
        "Writes \(stopped) \(start) (\(window.observedBy.label))\(failed); no line shows them working again.\(more)"
    }
    return "No writes \(span) (\(window.observedBy.label))\(failed).\(more)"
  }

  /// The logged clients could always write, but other clients may have hit the errors that the servers logged.
  private static func withoutOutage(_ incident: Incident) -> String {
    let harms: Set<FindingCode> = [.diskFull, .crashRestart, .connectionsExhausted, .transactionWraparound]
    let harm = incident.findings.first { harms.contains($0.code) }
    guard let harm, ![.replicaOutage, .bootstrapFailure, .lastingTrouble].contains(incident.kind) else {
      return "No client in the log shows a write outage."
    }
    let isInCause = harm.evidence.contains { incident.rootCause.evidence.contains($0) }
    return "The logged clients could write. Others may have had errors"
      + (isInCause ? "." : ": \(harm.summary)")
  }

  /// Why a member stays out; nil if the cause says it already.
  static func failedRewind(in incident: Incident) -> String? {
    guard incident.status != .resolved, incident.rootCause.code != .timelineDivergence,
      !incident.findings.contains(where: { $0.code == .reinitRan })
    else { return nil }
    return incident.findings.first { $0.code == .rewindFailed }?.summary
  }

  /// Lists the waits that took at least a fifth of the outage, and explains an unfinished one.
  static func waits(of incident: Incident, beside phases: [Phase], besideReason: Bool) -> String {
    let long = incident.longWaits
    let waits = incident.downtime.filter { !$0.isVague }.compactMap { segment -> String? in
      guard let duration = segment.duration else { return "waiting for \(segment.waitingFor)" }
      // A wait has one figure on a screen: that of its row.
      let shown = phases.first(where: segment.isSameTime)?.duration ?? duration
      let bound = incident.isStartVague(of: segment) ? "up to " : incident.mayBeginEarlier(segment) ? "at least " : ""
      let length = bound + durationText(shown)
      return long.contains(segment) ? "\(length) waiting for \(segment.waitingFor)" : nil
    }
    let start = incident.impact.otherWriteOutages.isEmpty ? nil : incident.impact.writeOutage?.from
    let list = (start.map { "from \(incident.timeText($0)): " } ?? "") + waits.joined(separator: "; ")
    let isPaused = incident.findings.contains { $0.code == .clusterPaused }
    let reason = incident.downtime.last.flatMap {
      $0.duration == nil && !(besideReason && $0.isVague && !isPaused) ? $0.reason : nil
    }
    let isOver = !waits.isEmpty && incident.downtime.last?.duration != nil
    let refusals = isOver ? incident.findings.first { $0.code == .noPromotableMember }?.summary : nil
    return [waits.isEmpty ? nil : list.capitalised, reason ?? refusals].compactMap(\.self).joined(separator: ". ")
  }
}

extension RootCause {
  /// False if all it says is that the cause is not known.
  var isTelling: Bool { code != .unknown || !evidence.isEmpty }

  /// The cause in a line: `container stopped on pg1 (very likely)`, or the most likely one if none is certain enough.
  public var headline: String { headline(naming: { words(of: $0.rawValue) }) }

  func headline(naming name: (RootCauseCode) -> String) -> String {
    guard code == .unknown else {
      return "\(name(code))\(member.map { " on \($0)" } ?? "") (\(certaintyText(confidence)))"
    }
    let nearest = alternatives.max { $0.confidence < $1.confidence }
    return "not known" + (nearest.map { "; perhaps \(name($0.code))" } ?? "")
  }
}

extension Incident {
  /// In time order.
  var outageAccounts: [OutageAccount] {
    let own = impact.writeOutage.map { [OutageAccount(from: $0.from, cause: rootCause, downtime: downtime)] } ?? []
    return (own + (otherOutages ?? [])).sorted { $0.from < $1.from }
  }

  var hasSeveralCauses: Bool {
    Set(outageAccounts.map(\.cause).filter(\.isTelling).map { [$0.code.rawValue, $0.member] }).count > 1
  }

  /// Whether the row "Cause" gives the cause of each outage in place of the incident's.
  var tellsCauseByOutage: Bool { hasSeveralCauses || !rootCause.isTelling }

  var hasNewLeader: Bool { [.failover, .switchover, .splitBrain].contains(kind) }

  /// False for the trouble of a replica that no client noticed.
  var concernsClients: Bool {
    ![.replicaOutage, .bootstrapFailure, .lastingTrouble].contains(kind) || impact.writeOutage != nil
      || !impact.errors.isEmpty
  }

  /// False if the primary was never in question, and nothing points to a loss.
  var concernsData: Bool {
    ![.replicaOutage, .bootstrapFailure, .poolerOutage, .routingOutage, .saturation, .lastingTrouble].contains(kind)
      || [.possible, .confirmed].contains(impact.lostWrites.verdict)
      || [.possible, .proven].contains(impact.dualPrimary)
  }

}

extension LostWrites {
  /// Whether no line bears on the question.
  var isBlank: Bool { verdict == .unknown && lower == nil && evidence.isEmpty }
}
