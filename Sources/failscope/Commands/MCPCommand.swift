import Analyzer
import ArgumentParser
import MCP
import Model
import Platform

struct MCPCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "mcp",
    abstract: "Let an AI agent analyze logs, with the Model Context Protocol.",
    discussion: """
      An agent starts this command and talks to it on standard input and output. Its tools are 'analyze', 'explain', \
      'compare' and 'events'. They only read: logs and reports that you may read, or those in the folders of --root. \
      failscope sends nothing anywhere, but the agent sends the answers to its model: --redact hides names in them.

      EXAMPLES:
        failscope mcp --root /var/log
        failscope mcp --root /var/log --redact names,addresses,users

      The first example as an entry in the settings of an agent:
        {"mcpServers": {"failscope": {
          "command": "failscope", "args": ["mcp", "--root", "/var/log"]}}}
      """
  )

  @Option(
    help: ArgumentHelp(
      "Read only files in this folder. Symbolic links that lead out of it are refused. Can be repeated.",
      valueName: "dir"
    ),
    completion: .directory
  )
  var root: [String] = []

  @OptionGroup var parsers: ParserOptions

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  func run() throws {
    let server = try ToolServer(roots: root, redaction: withStableKey(redaction).plan, commands: self)
    if System.isTerminal(System.standardInput) {
      Complaint.write("an agent starts this command and writes to it. Press Ctrl-D to end it.")
    }
    try server.serve(System.takeStandardInput()) { try StandardOutput.write($0) }
  }

  /// Adds a random key if there is none, so that a name has the same pseudonym in all responses.
  private func withStableKey(_ redaction: RedactionOptions) -> RedactionOptions {
    guard !redaction.redact.isEmpty, redaction.redactKey == nil else { return redaction }
    var redaction = redaction
    redaction.redactKey = String(UInt64.random(in: .min ... .max), radix: 16)
    return redaction
  }
}

extension MCPCommand: ToolCommands {
  func analysis(_ request: LogRequest) throws -> AnalysisResult {
    let hypotheses = try request.whatIf.map(OptionValues.hypotheses) ?? []
    let period = [request.since.map { "--since=\($0)" }, request.until.map { "--until=\($0)" }].compactMap(\.self)
    let input = try InputOptions.parse(period + ["--"] + request.paths)
    let reading = try ReadingOptions.parse(
      parsers.parserDirectories.map { "--parsers=\($0)" } + request.zones.map { "--timezone=\($0)" }
    )
    let run = try AnalysisRun(
      FetchedLogs(input, reading),
      hypotheses: hypotheses,
      selection: request.selection,
      showsSecrets: redaction.showSecrets
    )
    var result = run.result
    if !result.isRecognised { try run.requireRecognition() }
    result.report.input.warnings += AnalysisRun.complaints(about: reading, in: result)
    return result
  }

  func savedReport(at path: String) throws -> Report { try ReportInput.report(path) }

  func explanation(of text: String, width: Int) throws -> String {
    try ExplainCommand.text(about: text, width: width, parsers: parsers.directories)
  }

  func message(for error: any Error) -> String { InputOptions.message(for: error) }
}
