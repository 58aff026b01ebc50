import Analyzer
import ArgumentParser
import Probing
import Model
import Platform
import Remediation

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
    let result = try AnalysisRun(fetched).result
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

  private func fetch() throws -> FetchedLogs {
    do {
      return try FetchedLogs(input, reading, patienceOfCheck: patience + Inquiry.allowance)
    } catch let failure as Failure where failure.status == .notAnalyzed {
      throw Failure(failure.message, status: .noAnswer)
    }
  }
}
