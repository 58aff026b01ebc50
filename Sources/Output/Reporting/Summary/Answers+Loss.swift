import Diagnosis
import Model
import Remediation

/// The answer to "Data lost?".
extension Answers {
  /// Whether confirmed writes are missing, and what else may be wrong with the data.
  static func loss(in incident: Incident, besideTitle: Bool = false, isBrief: Bool = false) -> String {
    let lost = incident.impact.lostWrites
    let isRead = lost.wal?.hasCommits != nil
    // A plain "no" from the log needs its proof only in the full report.
    let isNo =
      lost.verdict == .none && lost.scope != nil || lost.verdict == .unknown && lost.ofLoggedClients?.upper == 0
    let isPlainNo = isBrief && isNo && incident.status != .ongoing && !isRead
    // The same holds for a loss that has a count.
    let isCounted = isBrief && lost.verdict == .confirmed && !isRead && lost.ofLoggedClients != nil
    var parts = [
      verdict(in: incident, besideTitle: besideTitle, isAlone: isPlainNo),
      isPlainNo || isCounted || besideTitle && lost.isBlank ? "" : lost.explanation,
    ]
    if let others = lost.wal?.otherTablesText { parts.append(isBrief ? "--full names all tables." : others) }
    // A count says more, and the explanation of a loss that is only possible already mentions this WAL.
    let isSizeNews = lost.ofLoggedClients == nil && !isRead && (lost.verdict != .possible || lost.upper != nil)
    if let bytes = lost.walBytes, bytes > 0, isSizeNews {
      parts.append("The old primary wrote \(bytesText(bytes)) of WAL that the new one does not have.")
    }
    if let wal = lost.wal, let reason = wal.reason, !isRead, !lost.explanation.contains(reason) {
      parts.append(wal.uncountedText ?? "")
    }
    if lost.verdict == .possible, !isRead, let logged = lost.ofLoggedClients, logged.upper == 0 {
      parts.append(logged.unharmedText)
    }
    switch incident.impact.dualPrimary {
    case .proven where !besideTitle: parts.append("TWO MEMBERS WERE WRITABLE AT THE SAME TIME.")
    case .possible where !isRead: parts.append("Two members may have been writable at the same time.")
    case .proven, .possible, .excluded, .unknown: break
    }
    return parts.filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// `isAlone` says that the explanation, which names the premises, does not follow.
  static func verdict(in incident: Incident, besideTitle: Bool, isAlone: Bool) -> String {
    let lost = incident.impact.lostWrites
    if incident.hasSecondPrimary, lost.verdict != .confirmed { return "Possibly: two primaries may both commit." }
    if lost.wal?.hasCommits == true { return lost.verdict == .confirmed ? "YES." : "Possibly." }
    if lost.verdict == .none, incident.status == .ongoing {
      let isOutageNew = incident.hasNewLeader && !incident.impact.otherWriteOutages.isEmpty
      return isOutageNew ? "Not so far. At the takeover:" : "Not so far."
    }
    if let logged = lost.ofLoggedClients { return verdict(lost, of: logged) }
    let count = countText(from: lost.lower ?? 0, to: lost.upper, "confirmed write")
    return switch lost.verdict {
    case .none where lost.scope == .allClients:
      "No client lost a confirmed write"
        + (isAlone && lost.assumesFlushedCommits ? ", if synchronous_commit was on." : ".")
    case .none where lost.scope == .loggedClients: "None of the logged writes. Other clients are not in the log."
    case .none: "The log shows no loss."
    case .unknown: lost.lower == 0 ? "Not so far." : "Not known."
    case .possible where lost.lower ?? 0 > 0: "Probably \(count)."
    case .possible: lost.upper == nil ? "Possibly." : "Possibly, \(count)."
    case .confirmed where lost.lower == nil && lost.upper == nil: "YES, confirmed writes are missing."
    case .confirmed: besideTitle && lost.lower == lost.upper ? "YES." : "YES, \(count)."
    }
  }

  private static func verdict(_ lost: LostWrites, of logged: LoggedLoss) -> String {
    switch lost.verdict {
    case .confirmed: "YES: \(logged.lossText)."
    case .possible where logged.lower > 0: "Probably \(logged.lossText)."
    case .possible where logged.upper == 0: "Possibly."
    case .possible: "Possibly \(logged.lossText)."
    case .unknown where logged.upper == 0: "\(logged.unharmedText) Unknown for other clients."
    case .unknown: "Probably none of \(logged.writesText); at most \(groupedText(logged.upper ?? 0))."
    case .none: "\(logged.unharmedText) Unknown for other clients."
    }
  }
}

extension LoggedLoss {
  fileprivate var unharmedText: String {
    let names = clients.map { "\"\($0.name)\"" }
    let subject = names.count > 3 ? "\(names.count) clients" : "Client\(names.count > 1 ? "s" : "") \(listText(names))"
    return "\(subject) lost no writes."
  }
}

extension Incident {
  /// After a change of primary, even "not known" is an answer.
  var hasLossToTell: Bool { concernsData && (hasNewLeader || !impact.lostWrites.isBlank || stepAfterLoss != nil) }

  /// The warning for the member with the only copy of lost writes; nil if it has lost them, or the plan copies them.
  func warningOfOnlyCopy(in report: Report) -> String? {
    let lost: LostWrites = impact.lostWrites
    guard status != .resolved, lost.verdict == .confirmed || impact.isLossSuspected, hasNewLeader,
      let member = lost.wal?.member ?? (oldPrimary == newPrimary ? interimLeaders?.last?.member : oldPrimary)
    else { return nil }
    let isOverwritten: Bool = findings.contains { [.rewindRan, .reinitRan].contains($0.code) && $0.member == member }
    let isCopied: Bool = report.steps.contains { $0.code == .salvageDivergedWrites && $0.member == member }
    guard !isOverwritten, !isCopied,
      report.cluster.members.first(where: { $0.name == member })?.stateAtEnd != .streaming
    else { return nil }
    return "Copy \(member)'s data before it rejoins: that discards the only copy."
  }

  /// A rank that only orders incidents.
  var likelihoodOfLoss: Int {
    switch impact.lostWrites.verdict {
    case .confirmed: 3
    case .possible: 2
    case .unknown: hasNewLeader ? 1 : 0
    case .none: 0
    }
  }
}
