import ArgumentParser
import Platform

/// Runs the command that the arguments name, and turns its outcome into an exit status.
@main
enum Program {
  static func main() {
    System.prepareSignals()
    let arguments = Array(CommandLine.arguments.dropFirst())
    ArgumentMask.apply()
    System.exit(run(arguments).rawValue)
  }

  private static func run(_ arguments: [String]) -> ExitStatus {
    do {
      if arguments.isEmpty, System.isTerminal(System.standardInput) {
        try StandardOutput.write(Failscope.shortHelp)
      } else {
        let wantsVersion: Bool = arguments == ["version"] && !System.exists("version")
        var command = try Failscope.parseAsRoot(wantsVersion ? ["--version"] : arguments)
        try command.run()
      }
      return .done
    } catch {
      return status(of: error, arguments: arguments)
    }
  }

  private static func status(of error: any Error, arguments: [String]) -> ExitStatus {
    switch error {
    case let status as ExitStatus: return status
    case is ReaderGone: return .done
    case let failure as Failure:
      Complaint.write(failure.message)
      return failure.status
    case let error as System.CallError:
      Complaint.write("cannot use \(System.temporaryFolder): \(error). Set TMPDIR to another folder.")
      return .notAnalyzed
    default: return status(ofParsing: error, arguments: arguments)
    }
  }

  /// Prints the help text or the error message that ArgumentParser throws.
  private static func status(ofParsing error: any Error, arguments: [String]) -> ExitStatus {
    guard Failscope.exitCode(for: error) == .success else {
      // ArgumentParser lists many choices on lines of their own.
      var message = Failscope.message(for: error).replacing(":\n  - ", with: ": ").replacing("\n  - ", with: ", ")
      if message.hasPrefix("Unknown option '--json'"), ["tail", "events", "monitor"].contains(arguments.first) {
        message = "This command writes JSON line by line, with --format ndjson."
      }
      let isSentence = message.hasSuffix(".") || message.hasSuffix("?")
      Complaint.write("\(message)\(isSentence ? "" : ".") \(hint(arguments))")
      return Failscope.exitCode(for: error) == .validationFailure ? .usage : .notAnalyzed
    }
    let columns = System.columns(of: System.standardOutput)
    var text = Failscope.fullMessage(for: error, columns: columns ?? 80)
    if text == Failscope.helpMessage(columns: columns ?? 80) { text = Failscope.overview }
    if arguments.first?.hasPrefix("--generate-completion-script") == true {
      text = CompletionScript.withDefaultCommand(text)
    }
    do {
      try StandardOutput.write(text.hasSuffix("\n") ? text : text + "\n")
    } catch {
      return status(of: error, arguments: arguments)
    }
    return .done
  }

  private static func hint(_ arguments: [String]) -> String {
    let first = arguments.first ?? ""
    if !first.isEmpty, !first.hasPrefix("-"), !Failscope.commandNames.contains(first),
      let similar = Failscope.command(like: first)
    {
      return "Did you mean 'failscope \(similar)'?"
    }
    // Without a command, logs are analyzed.
    let command = Failscope.commandNames.contains(first) ? first : "analyze"
    return "Run 'failscope \(command) --help' to see how it is used."
  }
}
