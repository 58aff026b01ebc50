import Analyzer
import ArgumentParser
import Bundles
import Model
import Platform
import Reading
import Reporting

struct StatsCommand: ParsableCommand {
  enum Format: String, OutputFormat { case text, json, markdown, html }

  static let configuration = CommandConfiguration(
    commandName: "stats",
    abstract: "Count incidents, downtime and availability by month and cluster.",
    usage: "failscope stats [<options>] <path> ...",
    discussion: """
      Takes whatever 'analyze' reads, and the reports of 'failscope analyze --format json'. An incident that is in \
      several of them counts once. Availability refers to the time that the logs cover. Switchovers are counted \
      separately.

      EXAMPLES:
        failscope stats /var/log/patroni /var/log/postgresql
        failscope stats ssh://db1 ssh://db2 --since 90d --format html > quarter.html
        failscope stats archive/*.json --format json | jq .months

      EXIT STATUS:
        0   done
        1   an input could not be read; the others are summarized in any case
        64  wrong arguments
      """
  )

  @Option(help: "Format of the summary.")
  var format = Format.text

  @Flag(name: .customLong("json"), help: .json)
  var wantsJSON = false

  @OptionGroup(title: "Input") var input: InputOptions

  @OptionGroup(title: "Input")
  var reading: ReadingOptions

  mutating func validate() throws {
    if wantsJSON { format = try format.replacedByJSON() }
  }

  func run() throws {
    let local = try input.compose ? nil : LocalInputs(input.resolvedPaths())
    var (reports, records, isComplete) = ([Report](), [ClusterRecord](), true)
    func attempt(_ read: () throws -> Void) throws {
      do { try read() } catch let failure as Failure where failure.status != .usage {
        Complaint.write(failure.message)
        isComplete = false
      } catch is ExitStatus { isComplete = false }
    }
    for path in local?.files(.report) ?? [] { try attempt { reports.append(try ReportInput.report(path)) } }
    // Its lines are an excerpt, but its report covers the whole log.
    for path in local?.files(.bundle) ?? [] { try attempt { reports.append(try CaseBundle.at(path).report) } }
    records = reports.flatMap { ClusterRecord.all(in: $0) }
    var (logs, period) = (input, (since: Instant?, until: Instant?)?.none)
    logs.paths = local.map(Self.logs) ?? input.paths
    for loss in local.map({ all in all.paths.filter { !logs.paths.contains($0) }.flatMap(all.survey.losses) }) ?? [] {
      Complaint.write(loss)
      isComplete = false
    }
    try attempt {
      guard !logs.paths.isEmpty || input.compose else { return }
      let run = try AnalysisRun(
        FetchedLogs(logs, reading, surveyed: logs.paths == local?.paths ? local : nil),
        keepsTimelines: true
      )
      if run.result.isRecognised {
        reports.append(run.result.report)
        records += ClusterRecord.all(in: run.result.report, timelines: run.result.timelines)
        period = run.period
      }
      try run.requireRecognition()
    }
    guard let latest = reports.map(\.input).max(by: { $0.lastAt ?? .undated < $1.lastAt ?? .undated }) else {
      throw ExitStatus.notAnalyzed
    }
    let (since, until) = period ?? input.period(in: latest)
    let statistics = ReportStatistics(of: records.map { $0.cut(from: since, to: until) }, reports: reports.count)
    try write(statistics, store: StoreName(ofAll: reports))
    if !isComplete { throw ExitStatus.notAnalyzed }
  }

  private func write(_ statistics: ReportStatistics, store: StoreName) throws {
    let text = StatisticsText(statistics, store: store)
    let output =
      switch format {
      case .text: text.terminal(TerminalOptions(width: Display.standardOutput.width(nil)))
      case .json: try json(statistics)
      case .markdown: text.markdown
      case .html: text.html
      }
    try StandardOutput.whileRead { try StandardOutput.write(output) }
  }

  /// The paths without reports and bundles, which count one by one.
  private static func logs(in inputs: LocalInputs) -> [String] {
    inputs.paths.flatMap { path in
      let stored = inputs.files(.report, at: path) + inputs.files(.bundle, at: path)
      return stored.isEmpty
        ? [path] : stored == [path] ? [] : inputs.survey.logs(at: path) + inputs.files(.hostOutput, at: path)
    }
  }
}
