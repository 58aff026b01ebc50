import Bundles
import DockerAccess
import HostAccess
import Diagnosis
import Analyzer
import Platform
import Reading
import Remediation
import Reporting
import Model
import LogStores
import Synchronization
import SystemPackage

/// Logs fetched from stores, hosts and Docker into temporary files.
struct FetchedLogs: ~Copyable {
  /// The input options, with each store's URL replaced by its file.
  private(set) var input: InputOptions
  /// With what hosts and containers have reported.
  private(set) var reading: ReadingOptions
  private(set) var local = LocalInputs()
  private var logs: [(path: String, name: String, file: FileDescriptor)] = []
  private var hosts: HostFetcher?
  private var containers: ComposeLogs?
  private(set) var project: ComposeProject?
  private(set) var answers: [InsideAnswers] = []
  private var notes: [String] = []
  /// What could not be fetched from which store.
  private var losses: [(store: String, text: String)] = []

  /// Whether some lines could not be fetched.
  var isIncomplete: Bool { !losses.isEmpty }
  var whyIncomplete: String? { losses.first?.text }

  var copies: [HostCopy] { hosts?.copies ?? [] }

  private static let defaultRange = 86_400.0

  /// Reads every store that the input names.
  ///
  /// A check waits only so many seconds for a host, and needs no lines.
  /// Throws `Failure` if the arguments are wrong, and `ExitStatus` if nothing is left to analyse.
  init(_ input: InputOptions, _ reading: ReadingOptions, surveyed: LocalInputs? = nil, patienceOfCheck: Int? = nil)
    throws
  {
    let check = input.checkArguments
    self.input = input
    self.reading = reading
    var input = input
    let compose = input.compose ? ComposeArguments(input.paths) : nil
    local = try surveyed ?? LocalInputs(compose?.paths ?? input.resolvedPaths())
    if let pipe = local.pipeWithReport {
      throw Failure("\(pipe): \(FileError.report.reason); \(FileError.report.help).")
    }
    input.paths = local.paths
    self.input = input
    if input.readsAll, !input.paths.contains(where: StoreAddress.isAddress) {
      throw Failure("--all is only for log stores, such as loki://host.", status: .usage)
    }
    let (addresses, replies) = (try HostAddress.all(in: input.paths), local.files(.hostOutput).distinct)
    self.input.paths.removeAll { HostAddress.isAddress($0) || StoreAddress.isAddress($0) || replies.contains($0) }
    let isRemote = !addresses.isEmpty || input.paths.contains(where: StoreAddress.isAddress) || input.compose
    guard isRemote || !replies.isEmpty else { return }
    if isRemote {
      let range = try Self.range(of: input)
      if input.since != nil { self.input.since = .exact(range.start) }
      if input.until != nil { self.input.until = .exact(range.end) }
    }
    if !addresses.isEmpty || !replies.isEmpty { try add(addresses, replies, patience: patienceOfCheck, check: check) }
    if let compose {
      try add(
        compose.project(),
        needsLines: patienceOfCheck == nil,
        check: check
      )
    }
    for path in input.paths where StoreAddress.isAddress(path) {
      let range = try Self.range(of: self.input)
      guard let address = StoreAddress(path) else {
        throw Failure(
          "a store's address has no blanks before its '?'. Write loki://host:3100/?{namespace=\"db\"}, and in a "
            + "password / as %2F and ? as %3F.",
          status: .usage
        )
      }
      let milliseconds = range.start.milliseconds..<range.end.milliseconds
      let fetcher = StoreFetcher(
        address: address,
        range: milliseconds,
        readsAll: input.readsAll,
        catalogue: ParserDirectories.catalogue(ParserDirectories.all(with: reading.parserDirectories))
      )
      let log = Self.fetching {
        await fetcher.run(folder: System.temporaryFolder, environment: System.environment, progress: $0)
      }
      add(log, name: address.displayName)
    }
    if self.input.paths.isEmpty, patienceOfCheck == nil { throw ExitStatus.notAnalyzed }
  }

  /// Wraps a log that was already fetched, for example with kubectl.
  init(_ log: StoredLog, name: String, input: InputOptions, reading: ReadingOptions) throws {
    self.input = input
    self.reading = reading
    add(log, name: name)
    if self.input.paths.isEmpty { throw ExitStatus.notAnalyzed }
  }

  deinit { for log in logs { try? log.file.close() } }

  private mutating func add(_ log: StoredLog, name: String) {
    for loss in log.losses { Complaint.write("\(name): \(loss).") }
    notes += log.losses.map { "\($0.capitalised) (\(name))." }
    losses += log.losses.map { (name, $0) }
    if let file = log.file {
      // The file has no name, but this process can open it again.
      let path = "/dev/fd/\(file.rawValue)"
      logs.append((path, name, file))
      input.paths.append(path)
      notes += log.notes
    } else if log.losses.isEmpty {
      Complaint.write("\(name): there are no lines. Check the selection and --since.")
      notes.append("There are no lines in \(name).")
      losses.append((name, "a store has no lines"))
    }
  }

  private mutating func add(_ addresses: [HostAddress], _ replies: [String], patience: Int?, check: [String]) throws {
    let (fetcher, options) = (try HostFetcher(), input)
    for path in replies { fetcher.read(repliesAt: path) }
    if !addresses.isEmpty {
      let range = try Self.range(of: options)
      var progress = ProgressLine()
      System.catchingInterrupt {
        fetcher.fetch(
          addresses,
          script: HostScript.collecting(from: range.start, to: range.end),
          usesSudo: options.sudo,
          timeout: options.sshTimeout ?? 60,
          patience: patience,
          check: check
        ) { progress.update(AnalysisProgress(bytes: $0, lines: 0)) }
      }
      progress.erase()
    }
    for copy in fetcher.copies {
      for loss in copy.losses { Complaint.write("\(copy.title): \(loss).") }
      notes += copy.losses.map { "\(copy.title): \($0)." } + copy.notes
      losses += copy.losses.map { (copy.title, "lines of \(copy.name) are missing: \($0)") }
      if !copy.files.isEmpty { input.paths.append("\(fetcher.path)/\(copy.name)") }
    }
    reading.learn(from: fetcher.copies)
    hosts = fetcher
  }

  private mutating func add(_ project: ComposeProject, needsLines: Bool, check: [String]) throws {
    let (since, until) = (input.since?.exactInstant, input.until?.exactInstant)
    var progress = ProgressLine()
    let logs = try System.catchingInterrupt {
      defer { progress.erase() }
      return Result {
        try ComposeLogs(of: project, since: since, until: until) {
          progress.update(AnalysisProgress(bytes: $0, lines: 0))
        }
      }
    }.get()
    let missing =
      needsLines && logs.files.isEmpty && logs.losses.isEmpty
      ? ["the containers have no lines; check --since"] : logs.losses
    for text in project.problems + missing { Complaint.write("--compose: \(text).") }
    notes += logs.notes + (project.problems + missing).map { "Docker: \($0)." }
    losses += missing.map { ("docker", $0) }
    input.paths += logs.files.map { "\(logs.path)/\($0.local.prefix { $0 != "/" })" }.distinct
    var facts = project.facts(isLive: false)
    facts.access.check = check
    reading.hosts = (reading.hosts ?? []) + [facts]
    (containers, self.project) = (logs, project)
  }

  mutating func learn(_ answers: [InsideAnswers], completing complete: (HostFacts) -> HostFacts) {
    self.answers = answers
    reading.hosts = reading.hosts?.map(complete)
  }

  // MARK: - Reading

  static func range(of input: InputOptions) throws -> (start: Instant, end: Instant) {
    let now = System.now
    var end = input.until?.instant(before: now) ?? now
    // At 22:00, `--since 21:30 --until 22:15` means today.
    if case .timeOfDay? = input.since, case .timeOfDay? = input.until, end < input.since?.instant(before: now) ?? end {
      end = now
    }
    let start =
      input.since?.instant(before: input.until == nil ? now : min(now, end)) ?? end.advanced(bySeconds: -defaultRange)
    guard start < end else {
      throw Failure("--until \(end.rfc3339) is before --since \(start.rfc3339).", status: .usage)
    }
    // Stores count nanoseconds since 1970 in 64 bits; half of that range leaves room for margins.
    guard max(start.milliseconds.magnitude, end.milliseconds.magnitude) < Int64.max / 2_000_000 else {
      let span = "from \(start.rfc3339) to \(end.rfc3339)"
      throw Failure("a store has no logs \(span). Check --since and --until.", status: .usage)
    }
    return (start, end)
  }

  /// Runs `work` with a progress line, until it ends or Ctrl-C is pressed.
  static func fetching(_ work: @escaping @Sendable (ProgressHandler) async -> StoredLog) -> StoredLog {
    let progress = Mutex(ProgressLine())
    defer { progress.withLock { $0.erase() } }
    return System.catchingInterrupt {
      waitFor {
        await work { bytes, lines in
          progress.withLock { $0.update(AnalysisProgress(bytes: bytes, lines: lines)) }
        }
      }
    }
  }

  // MARK: - The report

  private var hasCopies: Bool { hosts != nil || containers != nil || local.hasCopies }

  private borrowing func rename(_ text: inout String) {
    hosts?.rename(&text)
    containers?.rename(&text)
    local.rename(&text)
  }

  /// Replaces temporary file paths by the stores' names, and adds notes on the queries.
  borrowing func named(_ result: AnalysisResult) -> AnalysisResult {
    guard !logs.isEmpty || !losses.isEmpty || hasCopies else { return result }
    var result = result
    for log in logs {
      for index in result.sources.indices where result.sources[index].path == log.path {
        result.sources[index].path = log.name
      }
      result.report.input.warnings = result.report.input.warnings.map { $0.replacing(log.path, with: log.name) }
      result.complaints = result.complaints.map { $0.replacing(log.path, with: log.name) }
    }
    for index in result.sources.indices { rename(&result.sources[index].path) }
    for index in result.complaints.indices { rename(&result.complaints[index]) }
    if let hint = hosts?.hint(for: result.report) { result.complaints.append(hint) }
    annotate(&result.report)
    return result
  }

  /// Names the fetched logs in a bundle after their stores.
  borrowing func named(_ bundle: CaseBundle) -> CaseBundle {
    var bundle = bundle
    for (number, log) in logs.enumerated() {
      let file = String(log.path.dropFirst())
      let name = "\(log.name.prefix { $0.isLetter })\(number == 0 ? "" : "-\(number + 1)").log"
      for index in bundle.logs.indices where bundle.logs[index].name == file { bundle.logs[index].name = name }
      bundle.manifest.logs = bundle.manifest.logs.map { $0 == file ? name : $0 }
    }
    if bundle.manifest.redacted.isEmpty {
      annotate(&bundle.report)
    } else if !losses.isEmpty {
      // The notes name hosts, namespaces and pods.
      bundle.report.input.warnings.append("Some lines could not be fetched.")

    }
    return bundle
  }

  /// Adds store names and notes.
  private borrowing func annotate(_ report: inout Report) {
    for log in logs {
      for index in report.input.sources.indices where report.input.sources[index].path == log.path {
        report.input.sources[index].path = log.name
      }
    }
    if hasCopies { report.changeTexts { text, _ in rename(&text) } }
    report.input.warnings += notes
    for loss in losses {
      let what = "\(loss.text.capitalised) (\(loss.store))."
      let component = String(loss.store.prefix { $0.isLetter })
      report.coverage.append(Coverage(component: component, wouldChange: "\(what) Run the same command again for it."))
    }

  }
}
