import Diagnosis
import Model
import Remediation

/// The last row of a summary: the one gap in the logs that is most likely to change the answer.
struct Missing {
  let answer: Answer
  /// Fetches the first of those logs.
  let command: String?

  /// Up to so many lines were chosen by somebody who asks about them, and not about the cluster.
  private static let pasteLines = 40

  /// `doubts` are those about the state that no other row tells.
  init?(in report: Report, beside main: IncidentSummary?, doubts: [String]) {
    let isPaste = report.input.isPost || report.input.lines <= Self.pasteLines
    let isAnswered =
      main.map { $0.answer(.cause) ?? $0.answer(.trouble) != nil && !$0.incident.hasNewLeader }
      ?? (report.bearing != nil)
    let barely = report.coverage.filter(\.isBarelyRecognised).compactMap(\.source).distinct
    // Whoever pastes a few lines knows that they are not all, but not what an all-clear then overlooks.
    let cut =
      isPaste && ![.healthy, .recovered].contains(report.verdict.status)
      ? [] : report.coverage.filter { $0.lacks != nil && $0.source != nil }
    guard !isPaste || !isAnswered || main?.incident.status == .resolved else { return nil }
    let absent = report.coverage.filter { $0.source == nil && $0.lacks != .file }
    // The first lines of the screen ask for these, and they would answer the other questions.
    guard report.coverage.allSatisfy({ $0.lacks != .file }) || !cut.isEmpty else { return nil }
    let unheard = report.findings.filter { $0.code == .missingSource }.compactMap(\.member)
    let memberLogs =
      Self.names(unheard).map { "the \(unheard.count == 1 ? "log" : "logs") of \($0)" }
      ?? (report.cluster.members.count < 2 ? "the logs of all members" : nil)
    let serverLogs = Self.names(absent.filter { $0.component == "postgresql" }.compactMap(\.member))
      .map { "PostgreSQL's log of \($0)" }
    let longerLogs = report.findings.contains { $0.code == .truncatedLog } ? "the minutes around these lines" : nil
    let clientLog = main?.lacksClient == true ? Self.clientLog(lackedBy: report) : nil
    let isPresumedHealthy = report.verdict.status == .healthy && report.verdict.asked == nil && !isPaste
    func gap(_ question: String?, _ logs: String?) -> String? {
      question.map { question in logs.map { "Add \($0) to learn \(question)." } ?? "No line shows \(question)." }
    }
    // The first one is the most likely to change the answer.
    let gaps = [
      Self.sentence(on: cut),
      Self.names(barely).map { "Most lines of \($0) were not understood." },
      gap(
        main?.lacksCause == true ? listText(["the cause"] + doubts) : nil,
        memberLogs ?? serverLogs ?? longerLogs
      ),
      gap(doubts.isEmpty ? nil : listText(doubts), memberLogs ?? clientLog),
      gap(main?.openLoss, memberLogs),
      gap(isPresumedHealthy && serverLogs != nil ? "whether replication has errors" : nil, serverLogs),
      gap(unheard.isEmpty ? nil : "what the other members did", memberLogs),
      gap(clientLog == nil ? nil : "what clients saw", clientLog),
    ]
    guard let sentence = gaps.compactMap(\.self).first else { return nil }
    answer = Answer(.missing, sentence, style: .faint)
    let helps = main?.lacksCause == true || !doubts.isEmpty || report.verdict.status == .unknown
    let lost = absent.first { $0.member == main?.incident.oldPrimary }?.command
    let fetch = helps && !unheard.isEmpty ? lost ?? absent.lazy.compactMap(\.command).first : nil
    command = cut.lazy.compactMap(\.command).first ?? fetch
  }

  /// Nil if the log of a client that may write is there; a warning about the input asks for its times.
  private static func clientLog(lackedBy report: Report) -> String? {
    let isThere = report.input.sources.contains { [.writes, .unclear, .errors, .untimed].contains($0.client?.shows) }
    return isThere ? nil : "a client's log"
  }

  /// Which logs are cut; nil if none is.
  private static func sentence(on cut: [Coverage]) -> String? {
    let clauses = MissingPart.allCases.compactMap { part -> String? in
      let logs = cut.filter { $0.lacks == part }
      guard let names = names(logs.compactMap { $0.member ?? $0.source }.distinct) else { return nil }
      func time(_ instant: Instant?) -> Substring { instant?.timeOfDay.prefix(8) ?? "" }
      let settings =
        logs.contains { $0.member != nil } ? ", or Patroni's log.level or log.deduplicate_heartbeat_logs" : ""
      return switch part {
      case .beginning: "lines of \(names) before \(time(logs.compactMap(\.firstAt).min()))"
      case .end: "lines of \(names) after \(time(logs.compactMap(\.lastAt).max()))"
      case .file: nil
      case .routine: "routine lines of \(names) (a filter\(settings))"
      }
    }
    return clauses.isEmpty ? nil : "The log lacks \(clauses.joined(separator: ", and "))."
  }

  static func names(_ all: [String]) -> String? {
    all.isEmpty ? nil : listText(all.count > 4 ? all.prefix(3) + ["\(all.count - 3) more"] : all)
  }
}

extension IncidentSummary {
  fileprivate var lacksClient: Bool {
    incident.concernsClients && incident.impact.failedWrites == nil && incident.impact.errors.isEmpty
      && incident.impact.writeOutage?.observedBy != .client
  }

  fileprivate var lacksCause: Bool { !incident.rootCause.isTelling && answer(.cause) == nil && answer(.known) == nil }

  /// Nil if a row answers whether writes were lost, or if that is no question.
  fileprivate var openLoss: String? {
    guard incident.concernsData, answer(.loss) == nil, incident.status != .ongoing else { return nil }
    return incident.kind == .dcsOutage
      ? "whether another member led in between, and its writes were lost" : "whether writes were lost"
  }
}
