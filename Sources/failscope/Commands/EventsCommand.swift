import Analyzer
import ArgumentParser
import Diagnosis
import Model
import Platform
import Reporting

/// The format of a command that prints line by line.
enum LineFormat: String, OptionWord {
  case text
  case ndjson
}

struct EventsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "events",
    abstract: "Print all recognised events in order of time, to search them with grep.",
    usage: "failscope events [<options>] [<path> ...]",
    discussion: """
      Each line has the time in UTC, corrected if the source's clock was wrong; the source and line number; the component; \
      the kind of event; and the log line. 'failscope parsers vocabulary' explains the kinds.

      EXAMPLES:
        failscope events pg1.log pg2.log haproxy.log | grep timeline
        failscope events incident.log --kind leader --kind promotion
        failscope events incident.log --member pg2 --since '2026-11-23 01:54'
        failscope events incident.log --format ndjson | jq 'select(.fields.lsn).text'

      \(ExitStatus.table())
      """
  )

  @OptionGroup(title: "Input")
  var input: InputOptions

  @OptionGroup(title: "Input")
  var reading: ReadingOptions

  @Option(help: "text: aligned columns. ndjson: one JSON object per line.")
  var format = LineFormat.text

  @OptionGroup(title: "Selection")
  var selection: EventSelection

  @Flag(help: "Show passwords, SQL statements and clients' data, which are hidden otherwise.")
  var showSecrets = false

  func run() throws {
    let run = try AnalysisRun(FetchedLogs(input, reading), selection: selection.query, showsSecrets: showSecrets)
    let events = selection.query.events(in: run.result)
    if events.isEmpty, !run.result.events.isEmpty {
      let names = run.result.report.cluster.members.map(\.name)
      let components = Set(run.result.events.map(\.event.component.name)).sorted()
      Complaint.write(
        "No event fits the selection. Members: \(names.isEmpty ? "none known" : names.list()); components: "
          + "\(components.list())."
      )
    }
    try StandardOutput.whileRead { try write(events, run.result) }
    try run.requireRecognition()
  }

  private func write(_ events: [TimedEvent], _ result: AnalysisResult) throws {
    var output = LineOutput()
    let redactor = Redactor(plan: RedactionPlan(showsSecrets: showSecrets))
    switch format {
    case .text:
      let text = EventText(events: events, sources: result.sources, redactor: redactor)
      for event in events { try output.write(line: text.line(event)) }
    case .ndjson:
      let members = SourceMembers(result)
      for event in events {
        let (source, member) = (members.name(of: event.event), members.member(of: event.event))
        try output.write(line: event.json(source: source, member: member, redactor: redactor).line)
      }
    }
    try output.flush()
  }
}
