import Analyzer
import Bundles
import FailscopeKit
import Platform
import Reporting
import Model
import Diagnosis
import Reading

/// Reads and analyses the input, and prints warnings about it to standard error.
struct AnalysisRun {
  static let unreadFiles = "not every file could be read"

  let result: AnalysisResult
  /// As instants.
  private(set) var period: (since: Instant?, until: Instant?) = (nil, nil)
  /// For the page.
  private var lines: [NearbyLine] = []
  /// Whether an input could not be read, or not to its end.
  private let isIncomplete: Bool

  /// Analyses every log that can be read, and warns about the others.
  ///
  /// `hypotheses` are settings to recalculate outages with. Routine events are kept only for a `selection`.
  /// With a selection or `listsEvents`, all other events stay in memory, not only those that the report needs.
  init(
    _ fetched: consuming FetchedLogs,
    hypotheses: [HypotheticalSetting] = [],
    selection: EventQuery? = nil,
    listsEvents: Bool = false,
    keepsTimelines: Bool = false,
    showsSecrets: Bool = false,
    pipe: OpenPipe? = nil
  ) throws {
    let (input, reading) = (fetched.input, fetched.reading)
    let answers = fetched.answers
    let (readable, isUnreadable) = try !answers.isEmpty && input.paths.isEmpty ? ([], false) : Self.readablePaths(input)
    let isIncomplete = isUnreadable || fetched.isIncomplete
    if let bundle = try fetched.local.onlyBundle.map(CaseBundle.at) {
      self.isIncomplete = isIncomplete
      var lines: [NearbyLine] = []
      var options: AnalysisOptions = input.analysisOptions(reading, hypotheses: hypotheses)
      options.showsSecrets = showsSecrets
      self.result = try bundle.replayed(
        options: options,
        period: input.period(in: bundle.report.input),
        runner: Self.caseRunner,
        keepsTimelines: keepsTimelines || listsEvents
      ) { lines = listsEvents ? $0.nearbyLines() : [] }
      self.lines = lines
      return
    }
    var options = try Self.dated(input, reading, by: readable).analysisOptions(reading, hypotheses: hypotheses)
    if let selection { (options.keepsRoutine, options.isSelected) = (true, { selection.hasKindAndComponent(of: $0) }) }
    options.keepsTimelines = keepsTimelines || listsEvents
    (options.survey, options.cutsSpans) = (fetched.local.survey, keepsTimelines)
    (options.answers, options.showsSecrets) = (answers, showsSecrets)
    options.correlation.countedLosses = LossMemory(fetched)?.counts() ?? []
    period = (options.since, options.until)
    var saved: ScratchFolder? = listsEvents && readable.contains("-") ? try ScratchFolder() : nil
    try saved?.keepStandardInput()
    options.window = listsEvents || selection != nil ? nil : LogAnalyzer.window
    let lack = fetched.whyIncomplete ?? (isUnreadable ? Self.unreadFiles : nil)
    options.whyIncomplete = { lack ?? (pipe?.isInterrupted == true ? "reading was interrupted" : nil) }
    var found = fetched.named(Self.analyze(readable, options))
    if pipe?.isInterrupted == true {
      found.report.input.warnings.insert("Reading was interrupted before the end of the input.", at: 0)
    }
    if listsEvents, !readable.contains(where: System.isPipe) {
      if let path = saved?.standardInput { try System.readStandardInput(from: path) }
      lines = found.nearbyLines().filter { $0.at >= options.since ?? $0.at && $0.at <= options.until ?? $0.at }
    }
    if isUnreadable {
      found.report.input.warnings.append("Not every given file could be read.")

    }
    let zones = Self.complaints(about: reading, in: found)
    for complaint in found.complaints + zones { Complaint.write(complaint) }
    if readable == ["-"], System.isPipe("/dev/stdin"), options.until == nil, answers.isEmpty,
      let warning = Self.warning(aboutAgeOf: found.report.input.lastAt, now: System.now)
    {
      Complaint.write(warning)
    }
    self.isIncomplete = isIncomplete || found.isPartlyUnread
    self.result = found
  }

  /// The paths that can be read; prints a warning about each of the others.
  ///
  /// Throws `ExitStatus` if none can be read.
  static func readablePaths(_ input: InputOptions) throws -> (readable: [String], isIncomplete: Bool) {
    let paths = try input.resolvedPaths()
    let readable = paths.filter { isReadable($0) }
    let isMisspeltCommand = paths.first.map { $0 != readable.first && Failscope.command(like: $0) != nil } ?? false
    guard !readable.isEmpty, !isMisspeltCommand else { throw ExitStatus.notAnalyzed }
    return (readable, readable.count < paths.count)
  }

  /// The options with `--since 21:57` and `--since 1h` as instants, counted back from the end of the log.
  ///
  /// To find the end, the log is read once more.
  static func dated(_ input: InputOptions, _ reading: ReadingOptions, by paths: [String]) throws -> InputOptions {
    let bounds = [input.since, input.until].compactMap { $0 }
    guard bounds.contains(where: { $0.exactInstant == nil }) else { return input }
    if let pipe = paths.first(where: System.isPipe) {
      throw Failure("\(pipe) can be read only once. Write --since and --until as '2026-11-23 01:54'.", status: .usage)
    }
    var dated = input
    dated.since = nil
    dated.until = nil
    var options = dated.analysisOptions(reading)
    options.window = LogAnalyzer.window
    var ending = options
    ending.since = input.since == nil ? nil : InputPlan(paths: paths).earliestEnd
    var log = try paths.contains("-") ? analyzeStandardInput(paths, options) : analyze(paths, ending).report.input
    if log.lastAt == nil, ending.since != nil { log = analyze(paths, options).report.input }
    let (since, until) = input.period(in: log)
    (dated.since, dated.until) = (since.map(TimeBound.exact), until.map(TimeBound.exact))
    try dated.validate()
    return dated
  }

  /// Analyses the input and rewinds standard input, so that it can be read again.
  private static func analyzeStandardInput(_ paths: [String], _ options: AnalysisOptions) throws -> Input {
    var folder = try ScratchFolder()
    try folder.keepStandardInput()
    let log = analyze(paths, options).report.input
    try System.readStandardInput(from: folder.standardInput)
    return log
  }

  var isEmpty: Bool { result.report.input.lines == 0 }

  /// Writes the report; throws the exit status that its contents call for.
  func writeReport(_ options: ReportOptions, redaction: RedactionOptions, input: InputOptions) throws {
    if !result.isRecognised, options.format == .terminal { return try requireRecognition() }
    try StandardOutput.whileRead { try options.write(result, lines: lines, redaction: redaction, input: input) }
    try requireRecognition()
    if let failOn = options.failOn, failOn.isMet(by: result.report) { throw ExitStatus.thresholdMet }
  }

  /// Ends the program with status 1 if nothing was recognised or an input could not be read.
  func requireRecognition() throws {
    guard result.isRecognised else {
      // An archive or a binary file has no lines either, and the warning about it has been printed.
      if isEmpty, isIncomplete { throw ExitStatus.notAnalyzed }
      guard isEmpty else { throw Failure(result.refusal) }
      throw Failure(
        result.configuration == nil
          ? "the input is empty. Give the logs of Patroni, PostgreSQL, etcd, HAProxy or PgBouncer; 'failscope audit' judges their configuration."
          : "the input has configuration, but no log. Run 'failscope audit' on it, or add the logs."
      )
    }
    if isIncomplete { throw ExitStatus.notAnalyzed }
  }

  static func analyze(_ paths: [String], _ options: AnalysisOptions) -> AnalysisResult {
    var progress = ProgressLine()
    defer { progress.erase() }
    return LogAnalyzer(options: options).analysis(ofPaths: paths) { progress.update($0) }
  }

  static var caseRunner: CaseRunner { CaseRunner(analyze: analyze, warn: Complaint.write) }

  // MARK: - Warnings

  private static func isReadable(_ path: String) -> Bool {
    // The path may point into an archive, so the system's check alone is not enough.
    guard path != "-", System.obstacle(toReading: path) != nil else { return true }
    do throws(FileError) {
      _ = try ByteStream(path)
      return true
    } catch {
      let command = Failscope.command(like: path).map { "Did you mean 'failscope \($0)'?" }
      let help = error.isMissing || error.help.isEmpty ? "check the name and the permissions" : error.help
      Complaint.write("\(path): \(error.reason). \(command ?? "\(help.capitalised).")")
      return false
    }
  }

  /// If everything was killed, the log just ends.
  ///
  /// An older log is a saved one, whose age its reader knows.
  static func warning(aboutAgeOf lastLine: Instant?, now: Instant) -> String? {
    guard let lastLine, lastLine.hasDay, case let age = now.seconds(since: lastLine),
      (3 * PatroniDefaults.loopWait..<86_400).contains(age)
    else { return nil }
    return "The last line is \(durationText(age.rounded())) old, and the report tells the state at that time. "
      + "Patroni logs every few seconds: if this log is current, its members are stopped or frozen."
  }

  /// Warnings about options for sources that do not exist, which are most likely typing errors.
  static func complaints(about reading: ReadingOptions, in result: AnalysisResult) -> [String] {
    let names = result.sources.map(\.name).distinct
    let zones = reading.timezones.map(\.source).filter { source in
      source != "*" && reading.hosts?.contains { $0.name == source } != true && !names.contains(source)
    }
    let parts: [String] = names + (result.report.cluster.parts ?? []).map(\.name)
    let places = reading.places.filter { given in !parts.contains { [given.name: given.place].place(of: $0) != nil } }
    return (zones.map { ("--timezone", $0) } + places.map { ("--place", $0.name) }).map { option, source in
      "\(option): there is no source '\(source)'. The sources are \(names.prefix(12).joined(separator: ", "))."
    }
  }
}
