import ArgumentParser
import Model
import Reporting

struct SchemaCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "schema",
    abstract: "Print the JSON Schema of the report.",
    discussion: """
      It describes the output of 'analyze --format json'. New versions of failscope may add keys, but remove none. Times \
      are in UTC, durations in seconds.

      EXAMPLE:
        failscope schema > report.schema.json
      """
  )

  @Flag(help: "Print the schema of '--format summary' instead.")
  var summary = false

  func run() throws {
    try StandardOutput.write(summary ? ReportSchema.summary.text : ReportSchema.text)
  }
}
