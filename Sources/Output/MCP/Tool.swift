import FailscopeKit
import Model
import Platform
import Reporting

/// An MCP tool; all tools are read-only.
protocol Tool {
  var name: String { get }
  /// The description from which the model decides when to use the tool.
  var purpose: String { get }
  /// The arguments without which there is no answer.
  var required: [ToolParameter] { get }
  var optional: [ToolParameter] { get }

  func answer(_ arguments: ToolArguments) throws -> String
}

extension Tool {
  /// The tool's entry in `tools/list`.
  var listing: JSONValue {
    let parameters = (required + optional).map { JSONMember($0.name, $0.schema) }
    return [
      "name": .string(name),
      "description": .string(purpose),
      "inputSchema": [
        "type": "object",
        "properties": .object(parameters),
        "required": .array(required.map { .string($0.name) }),
        "additionalProperties": false,
      ],
      "annotations": ["readOnlyHint": true, "destructiveHint": false, "idempotentHint": true, "openWorldHint": false],
    ]
  }
}

// MARK: - Small tools

struct AnalyzeTool: Tool {
  let loader: LogLoader

  let name = "analyze"
  let purpose = """
    Finds incidents in the logs of a PostgreSQL cluster (Patroni, PostgreSQL, etcd, HAProxy, PgBouncer): what happened \
    and why, what it did to clients, what is still broken, what to do next, and the log lines that show it.
    """
  let required: [ToolParameter] = [.paths]
  let optional: [ToolParameter] = [.since, .until, .timezone, .whatIf, .incident, .format]

  func answer(_ arguments: ToolArguments) throws -> String {
    let result = try loader.analysis(of: arguments.texts(.paths), arguments)
    var report = loader.redaction.applied(to: result).report
    try report.choose(incident: arguments.number(.incident))
    switch arguments.text(.format) {
    case nil, "text": return agentText(report, incident: arguments.number(.incident))
    case "summary": return summaryJSON(report, isOneLine: true)
    default: throw Failure("'format' must be text or summary.")
    }
  }
}

struct ExplainTool: Tool {
  let commands: any ToolCommands

  let name = "explain"
  let purpose = "Explains a code of a report, or what a log line means and what to do about it."
  let required: [ToolParameter] = [.text]
  let optional: [ToolParameter] = []

  /// A longer text is a log.
  private static let maxLineBytes = 20_000

  func answer(_ arguments: ToolArguments) throws -> String {
    let text = arguments.text(.text) ?? ""
    guard !text.isEmpty, text.utf8.count <= Self.maxLineBytes else {
      throw Failure("'text' must be a code or a log line. Use 'analyze' for a log.")
    }
    return try commands.explanation(of: text, width: Self.maxLineBytes)
  }
}

struct CompareTool: Tool {
  let loader: LogLoader

  let name = "compare"
  let purpose = """
    Compares two incidents, such as before and after a change of settings: which phases took longer, which findings are \
    new.
    """
  let required: [ToolParameter] = [.before, .after]
  let optional: [ToolParameter] = []

  func answer(_ arguments: ToolArguments) throws -> String {
    let before = try loader.report(on: arguments.text(.before) ?? "", arguments)
    let after = try loader.report(on: arguments.text(.after) ?? "", arguments)
    let difference = ReportDifference(from: before.withStoreName, to: after.withStoreName)
    return DifferenceText(store: StoreName(ofAll: [before, after])).text(of: difference)
  }
}
