import Model

/// Puts the headline of a `Decision` into words.
struct VerdictWords {
  let report: Report
  let grounds: Grounds
  let end: EndState

  func words(for reservation: Reservation) -> Wording {
    switch reservation {
    case .faults(let faults): words(forFaults: faults)
    case .failuresBeside(let primary):
      Wording("Writes fail at the end of the log, although new sessions reach the primary \(primary).")
    case .ongoing(let incident): words(during: incident)
    case .unfinished(let incident): words(forUnfinished: incident)
    case .failingClient(let finding): words(but: finding)
    case .lack(let incident), .noRecentLine(_, after: let incident?): words(lacking: incident)
    case .noRecentLine(let members, after: nil): words(forUnheard: members)
    case .returning(let incident): words(betweenRoundsOf: incident)
    case .demoted(let incident): Wording(after: incident, stateOfStandbyCluster)
    case .noService: grounds.incidents.last.map(withoutService(after:)) ?? withoutService
    case .risk(let risk): words(forRisk: risk)
    case .reservation(let finding): words(but: finding)
    case .graveLine(let line): report.words(forGrave: line, adding: " The last lines show a working primary.")
    case .unasked: Wording("Not all is known: \(end.present?.unasked.first ?? "").")
    case .unendedOutage(let incident): Wording(after: incident, "No line shows that clients can write again.")
    case .unseenChange(let old, let new): Wording("The leader was \(old) and is \(new), but \(silence ?? "").")
    case .absent(let member): Wording("\(end.working) again, but no line shows that \(member) is back.")
    case .incompleteInput: Wording("The lines that arrived show no open problem, but \(grounds.whyIncomplete ?? "").")
    }
  }

  private var writes: Writes? { end.writes?.current }
  private var leaderTask: String { end.leaderTask.map { " \($0)." } ?? "" }

  private var stateOfStandbyCluster: String {
    guard case .standby(isReplicating: false, hadWrites: false) = end.kind else {
      return "This standby cluster accepts no writes."
    }
    return "This standby cluster is not shown to receive WAL from its source."
  }

  var count: String {
    let count = (grounds.past?.retired ?? 0) + report.incidents.count
    return count == 1 ? "one incident" : "\(count) incidents"
  }

  private func words(forFaults faults: [Fault]) -> Wording {
    let broken = (faults.clauses + grounds.risks.map { String($0.summary.prefix { $0 != ":" }) }).joined(
      separator: "; "
    )
    if writes == .fail { return Wording("Writes fail: \(broken).") }
    let doubt = end.present?.isStandbyCluster == true ? "The standby cluster may fall behind:" : "Writes may not work:"
    return Wording((end.isAtWork ? "\(end.service), but" : doubt) + " \(broken).")
  }

  // MARK: - Incidents that are not over

  private func words(betweenRoundsOf incident: Incident) -> Wording {
    let service = "\(end.service), but \(grounds.probations[incident.id] ?? "")"
    return Wording(service, because: incident).explained(service: service + ".")
  }

  private func words(during incident: Incident) -> Wording {
    guard writes == .fail else {
      if end.concernsOnlyReplication(incident) {
        return Wording("No line shows that the standby cluster has recovered", because: incident)
      }
      let isFailsafe = incident.phases.contains { $0.name == .failsafe && $0.to == nil }
      let service =
        "\(end.service), but \(isFailsafe ? "only in failsafe mode: it cannot reach the DCS" : "the incident is not over")."
      return Wording("\(end.working), but the incident is not over", because: incident).titled(service)
        .explained(service: service)
    }
    let lasts = incident.impact.writeOutage.map { $0.to == nil } ?? false
    let words = Wording("Writes do not work at the end of the log", because: incident, then: leaderTask)
    // An exact wait already says what the leader is busy with.
    let rest = [incident.downtime.last?.isVague == false ? nil : end.leaderTask, report.cluster.outOfService]
      .compactMap { $0.map { $0 + "." } }
    return lasts ? words.explained(service: rest.isEmpty ? nil : rest.joined(separator: " ")) : words
  }

  private func words(forUnfinished incident: Incident) -> Wording {
    let isLeaderless = end.isLockFree || end.isLeaderUnlisted
    let doubt =
      isLeaderless
      ? "Nobody holds the leader lock at the end of the log, and no line shows that writes work."
      : "The log does not show whether writes work at its end."
    return Wording(after: incident, String("\(leaderTask) \(doubt)".dropFirst()))
      .explained(
        service: isLeaderless && (incident.kind != .primaryOutage || incident.oldPrimary != nil)
          ? "Nobody holds the leader lock." : end.leaderTask.map { $0 + "." },
        doubts: isLeaderless ? [] : [Verdict.writesDoubt]
      )
  }

  private func words(lacking incident: Incident) -> Wording {
    let aftermath = Aftermath(after: incident, in: report.cluster, end)
    func clause(_ broken: String) -> String {
      switch writes {
      case .work: "\(end.working), but \(broken)"
      case .fail: "Writes fail at the end of the log, and \(broken)"
      case nil where end.isLeaderUnlisted: "No leader is listed, and \(broken)"
      case nil:
        end.obstacle.map { "Writes may not work: \($0); \(broken)" }
          ?? aftermath.unseen.map { "The log shows neither whether writes work nor whether \($0.name) is back" }
          ?? "It is not known whether writes work; \(broken)"
      }
    }
    // The service says whether writes are only presumed to work.
    let doubt = aftermath.shown == nil ? aftermath.doubt.map { "the log does not show \($0)" } : nil
    let title =
      writes == .work ? (aftermath.brief ?? doubt).map { "\(end.service), but \($0)" } : aftermath.brief.map(clause)
    let alone = aftermath.isLeaderAlone ? ", so there is no standby" : ""
    let words = Wording(clause(aftermath.shown ?? doubt ?? report.cluster.lack), because: incident, leaving: alone)
      .titled(title.map { $0 + alone + "." })
    if writes == nil, end.isLeaderUnlisted {
      let table = report.findings.first { $0.code == .leaderLost }?.evidence ?? []
      return words.titled(aftermath.brief == nil ? "No leader is listed." : nil, by: table)
    }
    guard writes == .work || writes == nil && end.obstacle == nil else { return words }
    return words.explained(
      lack: aftermath.brief,
      service: writes == nil ? nil : end.service + (aftermath.isLeaderAlone ? ", without a standby." : "."),
      doubts: (writes == nil ? [Verdict.writesDoubt] : [])
        + (aftermath.brief == nil ? [aftermath.doubt ?? "whether every member is back"] : [])
    )
  }

  private func words(forUnheard members: [MemberEnd]) -> Wording {
    let names: String = listText(members.map(\.name))
    let lastLine: Instant? = members.compactMap(\.lastHeardAt).max()
    let lack: String = "no line of \(names)" + (lastLine.map { " after \($0.timeOfDay)" } ?? "")
    let doubt: String = "whether \(names) \(members.count == 1 ? "is" : "are") well"
    guard let incident = grounds.incidents.last else {
      return Wording("\(end.working), but the log has \(lack).").titled(
        "\(end.service), but the log has \(lack).",
        doubts: [doubt]
      )
    }
    return Wording("\(end.working), but the log has \(lack)", because: incident)
      .titled("\(end.service), but the log has \(lack).").explained(service: end.service + ".", doubts: [doubt])
  }

  // MARK: - Findings

  private func words(forRisk risk: Finding) -> Wording {
    let words = Wording("\(risk.summary.capitalised) It is not known whether writes work.").titled(by: risk.evidence)
    let isOnlyTrouble = report.incidents.only?.risk?.code == .repeatedError
    return isOnlyTrouble ? words.explained(doubts: [Verdict.writesDoubt]) : words
  }

  private func words(but finding: Finding) -> Wording {
    if !end.isAtWork, !grounds.incidents.isEmpty {
      return Wording("It is not known whether writes work; \(finding.summary)").titled(by: finding.evidence)
    }
    let isOfClient = finding == grounds.failingClient
    // Only a line after the client's first failure shows that the primary has outlived it.
    var primary = "A primary is running"
    if let seenAt = end.writes?.since, let failedAt = finding.evidence.first?.at, seenAt < failedAt {
      primary = "A primary was running at \(seenAt.timeOfDay)"
    }
    let work =
      end.doWritesWork ? (isOfClient ? primary : end.working) : "The standby cluster is replicating"
    let quiet = finding.code == .partialView || !end.isAtWork ? calm : work
    let opening = grounds.incidents.isEmpty ? quiet : "\(work) after \(count)"
    return Wording("\(opening), but \(finding.summary)")
      .titled(
        grounds.incidents.isEmpty && (quiet == calm || end.writes?.basis == .shown)
          ? nil : "\(isOfClient ? work : end.service), but \(finding.summary)",
        by: finding.evidence
      )
  }

  // MARK: - Writes

  private var calm: String { report.incidents.isEmpty ? "The log shows no incident" : "The log shows no outage" }

  private func withoutService(after incident: Incident) -> Wording {
    if writes == .fail {
      return Wording("Writes do not work at the end of the log, after this", because: incident)
        .titled("Writes do not work at the end of the log.")
    }
    let doubt = end.obstacle ?? "the log does not show whether writes worked after that"
    let words = Wording(after: incident, "The incident ended, but \(doubt).")
    guard let obstacle = end.obstacle else { return words.explained(doubts: [Verdict.writesDoubt]) }
    return words.titled("Writes may not work: \(obstacle).")
  }

  private var withoutService: Wording {
    let unproven = "The log does not show whether writes work"
    return switch end.doubt ?? .missingLog(of: nil) {
    case .listedDown(let clause): Wording("Writes do not work: \(clause).")
    case .obstacle(let clause) where writes == .fail: Wording("Writes do not work: \(clause).")
    case _ where writes == .fail: Wording("Writes do not work at the end of the log.")
    case .obstacle(let clause), .overdueClient(let clause):
      Wording("\(calm), but \(clause).").titled("Writes may not work: \(clause).")
    case .silence(let clause): Wording("\(calm), but \(clause).")
    case .aside(let sentences): Wording(sentences)
    case .unfinished(let clause) where clause == end.leaderTask && !report.notable.contains { $0.cause == true }:
      Wording("\(unproven): \(clause).").titled(clause + ".", doubts: [Verdict.writesDoubt])
    case .unfinished(let clause): report.withoutState("\(unproven): \(clause).")
    case .missingLog(let member):
      report.withoutState(unproven + (member.map { "; \($0)'s own log would show that" } ?? "") + ".")
    }
  }
}
