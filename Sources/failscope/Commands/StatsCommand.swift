import Analyzer
import ArgumentParser
import Model
import Platform
import Reading
import Reporting

struct StatsCommand: ParsableCommand {
  enum Format: String, OptionWord { case text, json, markdown, html }

  static let configuration = CommandConfiguration(
    commandName: "stats",
    abstract: "Count incidents, downtime and availability by month and cluster.",
    usage: "failscope stats [<options>] <path> ...",
    discussion: """
      Takes whatever 'analyze' reads, and the reports of 'failscope analyze --format json'. An incident that is in \
      several of them counts once. Availability is of the time that the logs cover; switchovers count apart.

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

  @OptionGroup(title: "Input") var input: InputOptions

  func run() throws {
    var paths = try input.compose ? input.paths : input.resolvedPaths()
    var saved: ScratchFolder? = paths.contains("-") ? try ScratchFolder() : nil
    try saved?.keepStandardInput()
    if let copy = saved?.standardInput { paths.replace(["-"], with: [copy]) }
    let (stored, logs) = input.compose ? ([], paths) : Self.sorted(paths)
    var (reports, records, isComplete) = ([Report](), [ClusterRecord](), true)
    for paths in stored.map({ [$0] }) + (logs.isEmpty && !input.compose ? [] : [logs]) {
      do {
        var own = input
        own.paths = paths
        let run =
          paths == logs || paths[0].hasSuffix(".tar.zst")
          ? try AnalysisRun(FetchedLogs(own), keepsTimelines: true) : nil
        let report = try run?.result.report ?? ReportInput.report(paths[0])
        if run?.result.isRecognised != false {
          reports.append(report)
          records += ClusterRecord.all(in: report, timelines: run?.result.timelines ?? [])
        }
        try run?.requireRecognition()
      } catch let failure as Failure where failure.status != .usage {
        Complaint.write(failure.message)
        isComplete = false
      } catch is ExitStatus { isComplete = false }
    }
    guard !reports.isEmpty else { throw ExitStatus.notAnalyzed }
    try write(ReportStatistics(of: records, reports: reports.count), store: StoreName(ofAll: reports))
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

  /// Reports and bundles, also those directly in a folder, are read one by one, and all logs together.
  private static func sorted(_ paths: [String]) -> (stored: [String], logs: [String]) {
    var (stored, logs) = ([String](), [String]())
    for path in paths {
      let inside =
        System.isDirectory(path)
        ? ((try? FileContents.names(inFolder: path)) ?? []).map { "\(path)/\($0)" }.filter { !System.isPipe($0) }
        : [path]
      let found = inside.filter(isStored)
      stored += found
      if found.isEmpty {
        logs.append(path)
      } else if inside != [path] {
        logs += InputPlan(paths: [path]).inputs.flatMap(\.files).filter { file in
          !found.contains { file.contains($0.dropFirst(path.count)) }
        }
      }
    }
    return (stored, logs)
  }

  /// A pipe cannot be looked into, and has always been a report here.
  private static func isStored(_ path: String) -> Bool {
    if System.isPipe(path) { return true }
    guard let head = try? FileContents.decompressed(path, limit: 512) else { return false }
    let keys = ["{\"schema\":", "{\"cluster\":{"]
    return CaseBundle.begins(with: head) || keys.contains { head.filter { $0 > 0x20 }.starts(with: $0.utf8) }
  }
}
