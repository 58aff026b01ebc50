import ArgumentParser
import Reporting
import Model

struct StatsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "stats",
    abstract: "Summarize many reports: durations of phases, root causes, members.",
    discussion: """
      The reports must come from 'failscope analyze --format json'. An incident that is in several of them counts once.

      EXAMPLES:
        failscope stats archive/*.json
        failscope stats archive/*.json --format json | jq '.phases[] | .name'

      EXIT STATUS:
        0   done
        1   a report could not be read; the others are summarized in any case
        64  wrong arguments
      """
  )

  @Argument(help: "Reports in JSON.", completion: .file())
  var reports: [String]

  @Option(help: "Format of the summary.")
  var format = ComparisonFormat.text

  func run() throws {
    var read: [Report] = []
    for path in reports {
      do {
        read.append(try ReportInput.report(path))
      } catch let failure as Failure {
        Complaint.write(failure.message)
      }
    }
    guard !read.isEmpty else { throw ExitStatus.notAnalyzed }
    let statistics = ReportStatistics(of: read)
    let store = StoreName(ofAll: read)
    let text = try format == .json ? json(statistics) : visibleLines(StatisticsText.lines(of: statistics, store: store))
    try StandardOutput.whileRead { try StandardOutput.write(text) }
    if read.count < reports.count { throw ExitStatus.notAnalyzed }
  }
}
