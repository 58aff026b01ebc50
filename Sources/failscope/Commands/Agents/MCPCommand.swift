import ArgumentParser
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
    let files = try FileAccess(roots: root)
    let loader = LogLoader(files: files, redaction: withStableKey(redaction), parsers: parsers)
    let tools: [any Tool] = [
      AnalyzeTool(loader: loader), ExplainTool(parsers: parsers.directories), CompareTool(loader: loader),
      EventsTool(loader: loader),
    ]
    let server = ToolServer(tools: tools, files: files)
    if System.isTerminal(System.standardInput) {
      Complaint.write("an agent starts this command and writes to it. Press Ctrl-D to end it.")
    }
    var lines = MessageLines(descriptor: try System.takeStandardInput())
    while let line = try lines.next() {
      guard let answer = server.answer(to: line) else { continue }
      try StandardOutput.write(answer.line + "\n")
    }
  }

  /// Adds a random key if there is none, so that a name has the same pseudonym in all responses.
  private func withStableKey(_ redaction: RedactionOptions) -> RedactionOptions {
    guard !redaction.redact.isEmpty, redaction.redactKey == nil else { return redaction }
    var redaction = redaction
    redaction.redactKey = String(UInt64.random(in: .min ... .max), radix: 16)
    return redaction
  }
}
