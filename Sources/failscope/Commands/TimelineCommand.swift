import Analyzer
import ArgumentParser
import FailscopeKit
import Model
import Platform
import Reporting

struct TimelineCommand: ParsableCommand {
  enum Format: String, OutputFormat {
    case terminal
    case json
    case markdown
  }

  static let name = "timeline"
  static let configuration = CommandConfiguration(
    commandName: name,
    abstract: "List the events of each incident, for a post-mortem.",
    usage: "failscope timeline [<options>] [<path> ...]",
    discussion: """
      Each incident gets about a dozen rows with its phases, its cause, why it took so long, and whether data was lost. \
      With --full, there is a row for each event with its line, below a chart of the components and phases.

      EXAMPLES:
        docker compose logs | failscope timeline
        failscope timeline incident/ -o timeline.md
        failscope timeline incident/ --full --since 21:57 --until 21:59
        failscope timeline incident/ --incident 2 --redact all
        failscope timeline incident/ --format json | jq '.clusters[].rows[]'

      \(ExitStatus.table())
      """
  )

  @OptionGroup(title: "Input")
  var input: InputOptions

  @OptionGroup(title: "Input")
  var reading: ReadingOptions

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  @Option(
    help: ArgumentHelp("Show only the incident with this number in the report's list.", valueName: "n"),
    transform: OptionValues.number(in: 1...Int.max, "Write the number of an incident, from 1 on")
  )
  var incident: Int?

  @Option(
    name: .customLong("format"),
    help: ArgumentHelp(
      "Format of the timeline. json has all rows, and each component's states over time. "
        + "(default: by the name of the output file, else terminal)"
    )
  )
  var chosenFormat: Format?

  @Flag(help: "Show all events with their lines, and the chart. On a terminal, they open in $PAGER.")
  var full = false

  @Option(
    name: [.customShort("o"), .long],
    help: ArgumentHelp("Write the timeline to FILE instead of standard output.", valueName: "file"),
    completion: .file()
  )
  var output: String?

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
    if wantsJSON { chosenFormat = try chosenFormat?.replacedByJSON() ?? .json }
    guard chosenFormat == nil, let implied = output.flatMap(ReportFormat.init(fileName:)) else { return }
    guard let format = Format(rawValue: implied.rawValue) else {
      throw ValidationError("The timeline has no format \(implied.rawValue). 'failscope analyze' writes it.")
    }
    chosenFormat = format
  }

  func run() throws {
    try input.refuseOverwriting(output)
    let run = try AnalysisRun(FetchedLogs(input, reading), keepsTimelines: true, showsSecrets: redaction.showSecrets)
    var (report, _, timelines) = redaction.plan.applied(to: run.result)
    try report.choose(incident: incident)
    let hasPeriod = input.since != nil || input.until != nil
    if hasPeriod { report.limitRows(to: timelines) }
    if run.result.isRecognised || chosenFormat == .json {
      try StandardOutput.whileRead { try write(ClusterStory.all(in: report, timelines: timelines)) }
    }
    try run.requireRecognition()
    if hasPeriod, timelines.allSatisfy(\.lanes.isEmpty) {
      Complaint.write("no line shows a state in the chosen time. Check --since and --until.")
    }
  }

  private func write(_ stories: [ClusterStory]) throws {
    let file = output == "-" || output == "/dev/stdout" ? nil : output
    let display = file == nil ? Display.standardOutput : .file
    let options = TerminalOptions(width: display.width(width), color: display.isColored(color), ascii: ascii)
    let text =
      switch chosenFormat ?? .terminal {
      case .terminal: full ? stories.fullText(options) : stories.shortText(options)
      case .markdown: stories.markdown(isFull: full)
      case .json: stories.json.text
      }
    if let file { return try System.saveResult(Array(text.utf8), to: file) }
    if full, chosenFormat ?? .terminal == .terminal, display.isTerminal, Pager.show(Array(text.utf8)) { return }
    try StandardOutput.write(text)
  }
}

extension Report {
  /// The report has all of an incident that touches the chosen period, but the lanes have only that period.
  fileprivate mutating func limitRows(to timelines: [ClusterTimeline]) {
    let spans = timelines.flatMap(\.lanes).flatMap(\.spans)
    guard let from = spans.map(\.from).min(), let to = spans.map(\.to).max() else { return }
    timelineOutsideIncidents?.removeAll { $0.at < from || $0.at > to }
    for index in incidents.indices {
      incidents[index].timeline.removeAll { $0.at < from || $0.at > to }
      incidents[index].phases.removeAll { $0.from > to || $0.to ?? to < from }
    }
  }
}
