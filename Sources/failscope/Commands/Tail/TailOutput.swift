import Model
import Live
import Platform
import Remediation
import Reporting

/// Shows a live run on a screen or as lines.
struct TailOutput {
  /// Nil if messages are printed as lines.
  let screen: TerminalScreen?
  private let isJSON: Bool
  private let isSummary: Bool
  private let isColored: Bool
  private let isASCII: Bool
  private let events: EventChoice
  private var suppressor = RepeatSuppressor()
  /// The meaning of the deciding line that was printed last.
  private var trouble: String?
  /// What the steps that were printed last do, and to whom.
  private var printedSteps: [[String?]] = []
  /// The plan with which the output ends so far; empty if other lines have followed.
  private var lastPlan = ""

  init(_ options: TailOutputOptions) {
    isJSON = options.format == .ndjson
    isSummary = options.format == .summary
    isColored = Display.standardOutput.isColored(options.color)
    isASCII = options.ascii
    events = options.shownEvents
    screen =
      System.canRedraw(System.standardOutput) && (options.format ?? .screen) == .screen
      ? TerminalScreen(isColored: isColored, isASCII: isASCII, reportPath: options.report) : nil
  }

  /// Prints messages as lines; the screen shows them at its next refresh.
  mutating func write(_ messages: [LiveMessage], report: Report?) throws {
    guard screen == nil else { return }
    let deciding = report?.notable.first {
      $0.deciding == true && $0.open == true && $0.cause == true && $0.severity == .critical
    }
    let isNew = exchange(&trouble, with: deciding?.meaning) != deciding?.meaning
    if isSummary {
      guard let report, isNew || messages.contains(where: { if case .incident = $0 { true } else { false } }) else {
        return
      }
      return try StandardOutput.writeUntilStopped(summaryJSON(report, isOneLine: true))
    }
    let store = StoreName(of: report)
    var text = ""
    for message in messages where Self.isWanted(message, events) {
      let line = isJSON ? message.json(in: report).line : events == .all ? message.line : suppressor.line(of: message)
      let isVerbatim = if case .event = message { true } else { isJSON }
      if let line { text += (isVerbatim ? line : store.label(line)) + "\n" }
    }
    if isNew, !isJSON, let deciding {
      text += "PROBLEM  " + visible("\(deciding.evidence.source): \(deciding.meaning) \(deciding.advice ?? "")") + "\n"
    }
    let steps = report?.steps.map { [$0.code.rawValue, $0.member] } ?? []
    let hasChanged = !isJSON && exchange(&printedSteps, with: steps) != steps
    let plan = hasChanged ? report.map(Self.lines) ?? "" : ""
    guard !(text + plan).isEmpty else { return }
    lastPlan = plan
    try StandardOutput.writeUntilStopped(text + plan)
  }

  private static func lines(ofPlanIn report: Report) -> String {
    var lines: [String] = []
    for (index, step) in report.withStoreName.shownSteps.briefs.enumerated() {
      lines.append("NEXT  \(index + 1). \(step.instruction)")
      lines += step.command.map { "      \($0)" }
    }
    return lines.map { visible($0) + "\n" }.joined()
  }

  private static func isWanted(_ message: LiveMessage, _ choice: EventChoice) -> Bool {
    guard case .event(let event) = message else { return true }
    return choice == .all || choice == .notable && !event.isRoutine
  }

  /// Shows a warning on the screen, or prints it to standard error.
  func warn(_ warning: String) {
    guard let screen, screen.isShown else { return Complaint.write(warning) }
    screen.show(warning)
  }

  /// Prints the state of the cluster at the end.
  func finish(_ state: LiveState, command: FullReportCommand) throws {
    guard let report = state.report else { return }
    var verdict = report.verdict
    if let objection = state.reservation { (verdict.status, verdict.headline) = (.unknown, objection + ".") }
    let sentence = "\(verdict.status.rawValue): \(visible(StoreName(of: state.report).sentence(verdict.headline)))\n"
    if let screen {
      screen.end()
      try StandardOutput.writeUntilStopped(last(state, command) ?? sentence)
    } else if isSummary, let report = state.fullReport {
      try StandardOutput.writeUntilStopped(summaryJSON(report, isOneLine: true))
    } else {
      let plan = Self.lines(ofPlanIn: report)
      try StandardOutput.writeUntilStopped(
        isJSON ? Self.end(state, verdict).line + "\n" : (plan == lastPlan ? "" : plan) + "END  " + sentence
      )
    }
  }

  /// The summary that stays on the terminal when the screen closes.
  private func last(_ state: LiveState, _ command: FullReportCommand) -> String? {
    guard let report = state.fullReport else { return nil }
    let display = Display.standardOutput
    let rest = command.needsPipe ? "pipe the log into the command below" : "run the command below"
    let options = TerminalOptions(
      width: display.width(nil),
      color: isColored,
      ascii: isASCII,
      isBrief: true,
      rest: rest,
      restCommand: command.text
    )
    return terminal(report, options: options)
  }

  private static func end(_ state: LiveState, _ verdict: Verdict) throws -> JSONValue {
    [
      "type": "end",
      "lines": .integer(state.lines),
      "events": .integer(state.events),
      "unrecognised_lines": .integer(state.unrecognizedLines),
      "verdict": .string(verdict.status.rawValue),
      "headline": .string(verdict.headline),
      "plan": try JSONValue(encoding: state.report?.steps ?? []),
    ]
  }
}

extension TailOutputOptions {
  var shownEvents: EventChoice { events ?? (format == .ndjson ? .all : .notable) }
}
