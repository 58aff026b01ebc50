import ArgumentParser
import Model
import Platform
import Reading
import Reporting

struct MatchLineCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "match",
    abstract: "Show how a log line is parsed.",
    discussion: """
      Give the line as the component prints it, without the prefix of Docker, kubectl or journald. If no parser knows the \
      line, the exit status is 1.

      EXAMPLE:
        failscope parsers match '2025-08-10 21:57:43,740 INFO: Leader key released'
      """
  )

  @Argument(help: "Log line in quotes, or - to read lines from standard input.")
  var line: String

  @Option(
    help: ArgumentHelp("Program that wrote the line, as in syslog or journald, such as haproxy.", valueName: "name")
  )
  var program: String?

  @OptionGroup var options: ParserOptions

  func run() throws {
    var explainer = LineExplainer(catalogue: ParserDirectories.catalogue(options.directories))
    guard line == "-" else {
      let explanations = explainer.explain(line, program: program)
      try StandardOutput.whileRead { try StandardOutput.write(explanations.map(LinePage.text).joined(separator: "\n")) }
      guard explanations.contains(where: { $0.message != nil }) else { throw ExitStatus.notAnalyzed }
      return
    }
    var output = LineOutput()
    while let line = readLine() {
      let explanation = explainer.explain(line, program: program).first
      try output.write(line: "\(explanation.map(LinePage.summary) ?? "blank")\t\(visible(line))")
    }
    try output.flush()
  }
}

enum LinePage {
  static func text(_ line: LineExplanation) -> String {
    var facts = [["component", line.component ?? "unknown: no parser fits the beginning of the line"]]
    func add(_ name: String, _ value: String?) {
      if let value { facts.append([name, value]) }
    }
    add("head", line.head)
    add("time", line.stamp.map(time))
    add("level", line.level.map(\.name))
    add("pid", line.processID.map(String.init))
    if line.component != nil { add("message", line.message ?? "unknown: no message of this component fits") }
    if line.message != nil { add("event", line.event?.rawValue ?? "none: reports ignore this message") }
    for (field, value) in line.fields.all { add("  " + field.rawValue, value) }
    let traits = line.traits.map { $1.isEmpty ? $0.rawValue : "\($0.rawValue)=\($1)" }.sorted()
    if !traits.isEmpty { add("traits", traits.joined(separator: ", ")) }
    add("text", line.text)
    return columns(facts.map { $0.map(visible) })
  }

  /// The message's id, or why there is none.
  static func summary(_ line: LineExplanation) -> String {
    if let message = line.message { return visible(message) }
    guard let component = line.component, let head = line.head else { return "unrecognised" }
    return visible("unrecognised message of \(component) (\(head))")
  }

  /// The time without the parts that the line does not print.
  private static func time(_ stamp: Stamp) -> String {
    let civil = CivilTime(milliseconds: stamp.milliseconds)
    var text = "\(civil.clockText).\(civil.millisecond.digits(3))"
    switch stamp.missing {
    case .nothing: text = "\(civil.dateText) \(text)"
    case .year: text = "\(civil.dateText.dropFirst(5)) \(text), year unknown"
    case .date: text += ", date unknown"
    }
    return stamp.zoneOffset.map { "\(text), UTC \($0 < 0 ? "-" : "+") \(abs($0) / 60) min" } ?? "\(text), zone unknown"
  }
}
