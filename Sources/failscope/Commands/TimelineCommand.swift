import Analyzer
import ArgumentParser
import Model
import Platform
import Reporting

struct TimelineCommand: ParsableCommand {
  enum Format: String, OutputFormat {
    case terminal
    case json
  }

  static let name = "timeline"
  static let configuration = CommandConfiguration(
    commandName: name,
    abstract: "Show the states of writes, leader lock and members over time.",
    usage: "failscope timeline [<options>] [<path> ...]",
    discussion: """
      Each cluster gets a lane for each subject and each phase, and below them every change with the line that shows \
      it. Where no line shows a state, it is unknown.

      EXAMPLES:
        docker compose logs | failscope timeline
        failscope timeline incident/ --since 21:57 --until 21:59
        failscope timeline incident/ --format json | jq '.clusters[].tracks[]'

      \(ExitStatus.table())
      """
  )

  @OptionGroup(title: "Input")
  var input: InputOptions

  @OptionGroup(title: "Input")
  var reading: ReadingOptions

  @Option(help: "terminal: lanes and changes. json: the spans of each track.")
  var format = Format.terminal

  @Flag(name: .customLong("json"), help: .json)
  var wantsJSON = false

  @Option(help: "Whether to use colours. auto follows NO_COLOR and TERM=dumb.")
  var color = ColorChoice.auto

  @Option(
    help: ArgumentHelp("Width in columns; by default that of the terminal.", valueName: "columns"),
    transform: OptionValues.width
  )
  var width: Int?

  @Flag(help: "Use only ASCII characters.")
  var ascii = false

  mutating func validate() throws {
    if wantsJSON { format = try format.replacedByJSON() }
  }

  func run() throws {
    let run = try AnalysisRun(FetchedLogs(input, reading), keepsTimelines: true)
    let (timelines, display) = (run.result.timelines, Display.standardOutput)
    let options = TerminalOptions(width: display.width(width), color: display.isColored(color), ascii: ascii)
    let redactor = Redactor(plan: RedactionPlan(showsSecrets: false))
    if run.result.isRecognised || format == .json {
      try StandardOutput.whileRead {
        try StandardOutput.write(
          format == .json
            ? timelines.json(redactor).text : timelines.terminalText(of: run.result.report, options, redactor)
        )
      }
    }
    try run.requireRecognition()
    if input.since != nil || input.until != nil, timelines.allSatisfy(\.lanes.isEmpty) {
      Complaint.write("no line shows a state in the chosen time. Check --since and --until.")
    }
  }
}
