import Platform
import Model
import Reporting
import Subprocess
import SystemPackage

/// Runs a program for each alert, with the report on standard input and the main facts as environment variables.
public struct Command: Sendable {
  /// The program and its arguments, which no shell interprets.
  private let words: [String]
  /// In seconds.
  private let timeout: Int
  /// The folder for temporary files.
  private let folder: String

  public init(words: [String], timeout: Int = 60, folder: String = "/tmp") {
    self.words = words
    self.timeout = timeout
    self.folder = folder
  }

  /// Splits a command line at blanks; quotes and backslashes work as in a shell.
  ///
  /// - Returns: nil if a quote is not closed, or if the line is empty.
  public static func words(of line: String) -> [String]? {
    var words: [String] = []
    var word: String?
    var quote: Character?
    var isEscaped = false
    for character in line {
      if isEscaped {
        word = (word ?? "") + String(character)
        isEscaped = false
      } else if character == "\\", quote != "'" {
        isEscaped = true
      } else if let open = quote {
        if character == open { quote = nil } else { word = (word ?? "") + String(character) }
      } else if character == "'" || character == "\"" {
        quote = character
        word = word ?? ""
      } else if character == " " || character == "\t" {
        if let done = word { words.append(done) }
        word = nil
      } else {
        word = (word ?? "") + String(character)
      }
    }
    guard quote == nil, !isEscaped else { return nil }
    if let done = word { words.append(done) }
    return words.isEmpty ? nil : words
  }

  private static func environment(_ alert: Alert) -> [Environment.Key: String?] {
    let incident = alert.incident
    return [
      "FAILSCOPE_ACTION": alert.notice.action.rawValue,
      "FAILSCOPE_INCIDENT": alert.id,
      "FAILSCOPE_REVISION": String(alert.notice.incident.revision),
      "FAILSCOPE_ESCALATION": String(alert.level.escalation),
      "FAILSCOPE_WITHDRAWN": alert.notice.incident.isWithdrawn ? "1" : "0",
      "FAILSCOPE_KIND": incident.kind.rawValue,
      "FAILSCOPE_STATUS": incident.status.rawValue,
      "FAILSCOPE_SEVERITY": incident.severity.rawValue,
      "FAILSCOPE_TITLE": visible(incident.title),
      "FAILSCOPE_STARTED_AT": incident.startedAt.rfc3339,
      "FAILSCOPE_ENDED_AT": incident.endedAt?.rfc3339 ?? "",
      "FAILSCOPE_ROOT_CAUSE": incident.rootCause.code.rawValue,
      "FAILSCOPE_OLD_PRIMARY": visible(incident.oldPrimary ?? ""),
      "FAILSCOPE_NEW_PRIMARY": visible(incident.newPrimary ?? ""),
      "FAILSCOPE_CLUSTER": visible(alert.report.cluster.name ?? ""),
    ]
  }

  /// With this exit status, a program asks to be run again later (`EX_TEMPFAIL` in sysexits.h).
  private static let temporaryFailure: Int32 = 75

  public func run(_ alert: Alert) async -> AlertSender.Outcome {
    guard let program = words.first, let text = try? json(alert.report) else {
      return .refused("there is no program to run")
    }
    return await withTaskGroup(of: AlertSender.Outcome?.self) { group in
      group.addTask { await start(program, text, alert) }
      group.addTask {
        try? await Task.sleep(for: .seconds(timeout))
        return nil
      }
      let first = await group.next() ?? nil
      group.cancelAll()
      return first ?? .refused("the program ran for more than \(timeout) s and was stopped")
    }
  }

  private func start(_ program: String, _ text: String, _ alert: Alert) async -> AlertSender.Outcome {
    var options = PlatformOptions()
    options.processGroupID = 0
    options.teardownSequence = [.gracefulShutDown(toProcessGroup: true, allowedDurationToNextStep: .seconds(2))]
    do {
      let report = try TemporaryFile.nameless(holding: text, orIn: folder)
      let result = try await Subprocess.run(
        program.contains("/") ? .path(FilePath(program)) : .name(program),
        arguments: Arguments(Array(words.dropFirst())),
        environment: .inherit.updating(Self.environment(alert)),
        platformOptions: options,
        input: .fileDescriptor(report, closeAfterSpawningProcess: true),
        output: .discarded,
        error: .discarded
      )
      switch result.terminationStatus {
      case .exited(0): return .delivered
      case .exited(Self.temporaryFailure): return .failed("the program exited with status \(Self.temporaryFailure)")
      case .exited(let code): return .refused("the program exited with status \(code)")
      case .signaled(let signal): return .refused("the program was killed by signal \(signal)")
      }
    } catch {
      return .refused("the program could not be run: \(error)")
    }
  }
}
