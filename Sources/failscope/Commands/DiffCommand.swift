import ArgumentParser
import Platform
import Reporting
import Model
import Reading

enum ComparisonFormat: String, OutputFormat {
  case text
  case json
}

struct DiffCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compare two reports, such as before and after a change of settings.",
    discussion: """
      Shows which phases took longer, and which findings are new. Both reports must come from 'failscope analyze \
      --format json'; - is standard input.

      EXAMPLES:
        failscope diff before.json after.json
        failscope analyze new.log --format json | failscope diff old.json -
        failscope diff before.json after.json --fail-on-worse

      EXIT STATUS:
        0   done
        1   a report could not be read
        2   done, and --fail-on-worse applies
        64  wrong arguments
      """
  )

  @Argument(help: "Earlier report.", completion: .file())
  var before: String

  @Argument(help: "Later report.", completion: .file())
  var after: String

  @Option(help: "Format of the comparison.")
  var format = ComparisonFormat.text

  @Flag(name: .customLong("json"), help: .json)
  var wantsJSON = false

  @Flag(help: "End with status 2 if there is a new incident or finding, or a longer write outage.")
  var failOnWorse = false

  mutating func validate() throws {
    if wantsJSON { format = try format.replacedByJSON() }
  }

  func run() throws {
    let reports = try [before, after].map(ReportInput.report).map { format == .text ? $0.withStoreName : $0 }
    let difference = ReportDifference(from: reports[0], to: reports[1])
    let store = StoreName(ofAll: reports)
    let text = try format == .json ? json(difference) : DifferenceText(store: store).text(of: difference)
    try StandardOutput.whileRead { try StandardOutput.write(text) }
    if failOnWorse, difference.isWorse { throw ExitStatus.thresholdMet }
  }
}

enum ReportInput {
  /// Reads the report at `path`, or from standard input for `-`.
  static func report(_ path: String) throws -> Report {
    do {
      let (isReport, blocks) = (InputKind(at: path) == .report, try ByteStream(path))
      var bytes: [UInt8] = []
      while var block = try blocks.next() {
        // Warnings or a login's banner may stand before it.
        if bytes.isEmpty, isReport,
          let start = block.split(separator: 0x0A).first(where: { $0.first == UInt8(ascii: "{") })
        {
          block = block[start.startIndex...]
        }
        // A log may be too large for the memory.
        if bytes.isEmpty, isLog(block) { throw ReportFileError.noReport }
        bytes += block
      }
      return try ReportFile.report(from: bytes)
    } catch let error as ReportFileError {
      throw Failure("\(path) \(error). Create a report with 'failscope analyze --format json'.")
    } catch {
      throw Failure("\(path): \(error). Check the name and the permissions.")
    }
  }

  /// Whether the first of many lines is plain text, or a complete object.
  private static func isLog(_ start: ArraySlice<UInt8>) -> Bool {
    let lines = start.split(separator: UInt8(ascii: "\n"), maxSplits: 20)
    return lines.count > 20 && (!lines[0].contains(UInt8(ascii: "{")) || JSONValue(parsing: lines[0]) != nil)
  }

}
