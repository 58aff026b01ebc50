import ArgumentParser
import Platform
import Reporting

struct BundleCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "bundle",
    abstract: "Pack an incident's log lines and its report into one file, to share it.",
    usage: "failscope bundle [<options>] [<path> ...] --output <case.tar.zst>",
    discussion: """
      The bundle contains the lines around each incident and those that the report cites. 'failscope analyze \
      case.tar.zst' gives the same report again. Omitted lines are empty, so that line numbers stay the same. \
      Passwords and the literals in SQL statements are hidden, unless --show-secrets is given.

      To unpack it, run 'tar --zstd -xf case.tar.zst'.

      EXAMPLES:
        failscope bundle incident/ --redact all -o case.tar.zst
        failscope bundle --compose -o case.tar.zst
        docker compose logs --timestamps | failscope bundle -o case.tar.zst
        failscope analyze case.tar.zst -o case.html

      \(ExitStatus.table())
      """
  )

  @OptionGroup(title: "Input")
  var input: InputOptions

  @OptionGroup(title: "Input")
  var reading: ReadingOptions

  @Option(
    name: [.customShort("o"), .long],
    help: ArgumentHelp("File to write, or - for standard output.", valueName: "file"),
    completion: .file()
  )
  var output: String

  @OptionGroup(title: "Redaction")
  var redaction: RedactionOptions

  func run() throws {
    try input.refuseOverwriting(output)
    let file = CaseFile(path: output, redaction: redaction)
    if file.isStandardOutput, System.isTerminal(System.standardOutput) {
      throw Failure("a bundle is not written to a terminal. Give a file with --output.", status: .usage)
    }
    let written = try file.write(FetchedLogs(input, reading))
    if file.isStandardOutput {
      Complaint.write(written.summary)
    } else {
      try StandardOutput.whileRead { try StandardOutput.write(visibleLines([written.summary])) }
    }
    if !written.isComplete { throw ExitStatus.notAnalyzed }
  }
}
