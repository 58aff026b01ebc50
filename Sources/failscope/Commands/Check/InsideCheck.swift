import Analyzer
import ArgumentParser
import ClusterFacts
import Probing
import Model
import Platform
import Remediation
import Reporting

/// `failscope check` without a report: fetches the logs, asks the cluster, and reports on both.
struct InsideCheck {
  let input: InputOptions
  let reading: ReadingOptions
  let output: ReportOptions
  let redaction: RedactionOptions
  /// Seconds that each answer may take.
  let patience: Int
  /// Whether throwaway containers may read the WAL of stopped members.
  let readsStopped: Bool
  /// Whether it writes the queries that list the lost rows, and no report.
  let writesQueries: Bool

  /// Throws the exit status, unless all is well.
  func run() throws {
    var fetched = try fetch()
    let began = System.now
    var inquiry = Inquiry(project: fetched.project, hosts: fetched.copies)
    let isInterrupted = System.catchingInterrupt(orTermination: true) {
      inquiry.ask(patience: patience, usesSudo: input.sudo)
      inquiry.readWAL(patience: patience, usesSudo: input.sudo, ofStoppedIn: readsStopped ? fetched.project : nil)
      return System.isInterrupted
    }
    guard !isInterrupted else { throw Failure("stopped with Ctrl-C.", status: .noAnswer) }
    var answers = inquiry.answers(at: began)
    for index in answers.indices { answers[index].arguments = input.checkArguments }
    fetched.learn(answers, completing: inquiry.complete)
    let memory = LossMemory(fetched)
    let result = try AnalysisRun(fetched, showsSecrets: redaction.showSecrets).result
    memory?.keep(countsIn: result.report, at: began)
    if writesQueries { return try writeQueries(for: result.report, answers: answers) }
    try StandardOutput.whileRead { try output.write(result, redaction: redaction, input: input) }
    guard inquiry.hasAnswers else { throw ExitStatus.noAnswer }
    if result.report.plan?.contains(where: { $0.code == .fenceOldPrimary }) == true { throw ExitStatus.dangerous }
    switch result.report.verdict.status {
    case .healthy, .recovered: if answers.contains(where: { !$0.unasked.isEmpty }) { throw ExitStatus.undecided }
    case .degraded: throw ExitStatus.thresholdMet
    case .outage: throw ExitStatus.dangerous
    case .unknown: throw ExitStatus.undecided
    }
  }

  /// Those of the newest loss; without its failover in the log, only the answers have it.
  private func writeQueries(for report: Report, answers: [InsideAnswers]) throws {
    let told: [DivergedWAL] = report.incidents.reversed().compactMap(\.impact.lostWrites.wal)
    let readings: [DivergedWAL] = told + answers.flatMap(\.members).compactMap(\.wal)
    guard let wal = readings.first(where: { $0.hasCommits == true }) else {
      let reason: String? = readings.lazy.compactMap(\.uncountedText).first
      throw Failure("there are no queries. " + (reason ?? "No member has commits that the leader lacks."))
    }
    guard let queries = LostRowQueries(wal) else {
      let reason: String = wal.rows == nil ? "there are too many transactions" : "the leader did not name their tables"
      throw Failure("there are no queries for \(wal.commitsText) on \(wal.member): \(reason).")
    }
    if told.count(where: { $0.hasCommits == true }) > 1 {
      Complaint.write("the queries are for the newest loss only: \(wal.commitsText) on \(wal.member).")
    }
    try StandardOutput.whileRead { try output.write(text: queries.text) }
  }

  private func fetch() throws -> FetchedLogs {
    do {
      return try FetchedLogs(input, reading, patienceOfCheck: patience + Inquiry.allowance)
    } catch let failure as Failure where failure.status == .notAnalyzed {
      throw Failure(failure.message, status: .noAnswer)
    }
  }
}
