import Model
import Analyzer
import Live
import Platform
import Reading
import Reporting

/// The main loop of a live run: waits for lines, keys and signals, and handles them.
///
/// One thread reads and writes, so that a slow reader of the output slows down the input: no line is lost, and memory
/// does not grow. Analyses, webhooks and programs run in the background.
struct TailRun: ~Copyable {
  private var inputs: FollowedInputs
  private var analysis: LiveAnalysis
  private var output: TailOutput
  private var actions: IncidentActions
  private var storage: TailStorage
  private let reportPath: String?
  private let waker: Waker
  private let passOutcome = Slot<AnalysisPass.Outcome>()
  /// Whether more lines are waiting in files than were read at once.
  private var isBehind = false
  /// The latest notice of each incident until the old lines are analysed: in half of them, any outage may seem to last.
  private var held: [String: IncidentNotice]? = [:]
  private var backlog = StreamBacklog()
  private var gate = BacklogGate(startedAt: System.now)
  /// Whether the running pass has all old lines.
  private var isPassWhole = false
  private var isPassRunning = false
  private var lastPublished = -Double.infinity
  private var lastHousekeeping = -Double.infinity

  /// Seconds; signals are checked at least this often.
  private static let longestSleep = 0.1
  /// A read of this many bytes suggests a backlog.
  private static let largeRead = 64 * 1024

  init(
    inputs: consuming FollowedInputs,
    catalogue: ParserCatalogue,
    options: LiveOptions,
    output: TailOutputOptions,
    actions: IncidentActions,
    storage: TailStorage
  ) throws {
    waker = try Waker.make()
    self.inputs = inputs
    self.actions = actions
    self.storage = storage
    reportPath = output.report
    analysis = LiveAnalysis(catalogue: catalogue, options: options)
    self.output = TailOutput(output)
    analysis.addInputs(from: self.inputs.identities)
    replayJournal(maskedBy: catalogue)
    storage.store?.release()
  }

  /// Replays the last run's lines, so that the analysis resumes where it stopped.
  private mutating func replayJournal(maskedBy catalogue: ParserCatalogue) {
    guard storage.isResumed else { return }
    let (store, previousRun) = (storage.store, storage.previousRun)
    analysis.beginReplay(store?.records.map(\.incident) ?? [], after: store?.archive ?? IncidentArchive())
    previousRun?.replay { input, event in
      switch event {
      case .bytes(let bytes):
        _ = analysis.feed(bytes, to: input, uptime: System.uptime)
        inputs.replay(bytes, of: input, maskedBy: catalogue)
      case .fileEnded: _ = analysis.endFile(input, uptime: System.uptime)
      case .paused, .note, .finished: return
      }
      if analysis.needsCompaction {
        _ = analysis.endPass(analysis.beginPass(uptime: System.uptime).run(), uptime: System.uptime)
      }
    }
    for (index, input) in (previousRun?.inputs ?? []).enumerated() {
      // A new pipe does not continue the old one's last line.
      if input.place == nil { _ = analysis.endFile(index, uptime: System.uptime) }
      _ = analysis.pause(index, uptime: System.uptime)
    }
    analysis.endReplay(uptime: System.uptime)
  }

  /// Runs until the input ends, a signal arrives, the user quits, or the reader of the output is gone.
  ///
  /// `analyzeOptions` are for the command that prints the full report.
  mutating func run(analyzeOptions: [String]) throws {
    output.screen?.begin()
    defer { output.screen?.end() }
    var isStopped = false
    do {
      while !isStopped, !inputs.isFinished { isStopped = try step() }
    } catch is ReaderGone {
      isStopped = true
    } catch {
      inputs.stop()
      output.screen?.end()
      finishActions()
      throw error
    }
    inputs.stop()
    let last = analysis.finish(uptime: System.uptime, isComplete: inputs.isFinished)
    do {
      try conclude(last, isWhole: !inputs.isBehind)
      try output.finish(analysis.state, command: FullReportCommand(inputs: inputs, options: analyzeOptions))
    } catch is ReaderGone {}
    output.screen?.end()
    finishActions()
    printWarnings()
    if let reportPath { try analysis.state.fullReport?.save(to: reportPath) }
    if analysis.state.lines == 0, !isStopped {
      throw Failure("the input is empty. Check the file or command that the log comes from.")
    }
  }

  /// Only shows the screen, until the input ends, a signal arrives or the user quits.
  mutating func show() throws {
    output.screen?.begin()
    defer { output.screen?.end() }
    while !inputs.isFinished, try !step() {}
  }

  private mutating func finishActions() {
    if inputs.isFinished {
      act(on: gate.releaseAll())
      actions.releaseSuspicions(in: analysis.state, uptime: .infinity)
    }

    actions.finish(isComplete: inputs.isFinished)
    storage.bundles?.finish()
    storage.journal?.finish()
  }

  /// Handles whatever is ready; true if the run should end.
  private mutating func step() throws -> Bool {
    let due = [analysis.nextPass, held == nil ? actions.nextRelease : nil].compactMap(\.self).min()
    let pause = due.map { min(Self.longestSleep, max(0, $0 - System.uptime)) } ?? Self.longestSleep
    // If analyses cannot keep up, lines wait in the pipe or file instead of in memory.
    let isReading = !analysis.isFull
    let ready = System.wait(
      for: [waker.descriptor, SignalQueue.descriptor] + (isReading ? inputs.descriptors : [])
        + (output.screen?.descriptors ?? []),
      seconds: isBehind ? 0 : held != nil && inputs.isBehind ? 0.01 : pause
    )
    if handleSignals(isReady: ready.contains(SignalQueue.descriptor)) { return true }
    if ready.contains(waker.descriptor) { waker.drain() }
    let uptime = System.uptime
    isBehind = false
    if isReading {
      let arrivals = inputs.read(
        ready: ready,
        uptime: uptime,
        skipping: analysis.pace(held == nil || isPassWhole ? [] : inputs.backlog)
      )
      isBehind = held != nil && !inputs.backlog.isEmpty
      analysis.addInputs(from: inputs.identities)
      for arrival in arrivals { try handle(arrival, uptime) }
      if backlog.isArriving, !System.isReadable(inputs.descriptors) { backlog.pause(uptime: System.uptime) }
      if isBehind { analysis.keepCatchingUp(uptime: uptime) }
    }
    try advancePass()
    analysis.note(now: System.now, uptime: uptime)
    if held == nil { actions.releaseSuspicions(in: analysis.state, uptime: uptime) }
    doHousekeeping(uptime)
    if let screen = output.screen, screen.handleKeys(ready: ready, state: analysis.state) { return true }
    printWarnings()
    publishMetrics()
    try output.screen?.refresh(analysis.state, uptime: System.uptime)
    return false
  }

  // MARK: - Lines

  private mutating func handle(_ arrival: FollowedInputs.Arrival, _ uptime: Double) throws {
    if let journal = storage.journal, inputs.identities.indices.contains(arrival.input) {
      journal.record(arrival, of: inputs.identities[arrival.input])
    }
    func deliver(_ messages: [LiveMessage]) throws {
      if inputs.isStream(arrival.input) { gate.note(messages, uptime: uptime) }
      try emit(messages)
    }
    switch arrival.event {
    case .bytes(let bytes):
      if bytes.count >= Self.largeRead { isBehind = true }
      let messages = analysis.feed(bytes, to: arrival.input, uptime: uptime)
      if held != nil, inputs.isStream(arrival.input) { backlog.note(messages, bytes: bytes.count, uptime: uptime) }
      try deliver(messages)
      // A pipe has no end of file between two lines: it is empty if it is not readable.
      if !System.isReadable(inputs.descriptors) { try deliver(analysis.pause(arrival.input, uptime: uptime)) }
    case .paused: try deliver(analysis.pause(arrival.input, uptime: uptime))
    case .fileEnded: try emit(analysis.endFile(arrival.input, uptime: uptime))
    case .note(let note):
      analysis.warn(note)
      actions.warnings.add(note)
    case .finished: return
    }
  }

  private mutating func emit(_ messages: [LiveMessage]) throws {
    guard !messages.isEmpty else { return }
    for case .incident(let notice) in messages {
      if held != nil {
        let latest = notice.following(held?[notice.incident.id])
        held?[notice.incident.id] = latest
      } else if gate.admits(notice) {
        act(on: [notice])
      }
    }
    let shown = held == nil ? messages : messages.filter { if case .event = $0 { true } else { false } }
    try output.write(shown, report: analysis.state.report)
  }

  private mutating func act(on notices: [IncidentNotice]) {
    for notice in notices {
      actions.handle(notice, in: analysis.state, uptime: System.uptime)
      storage.bundles?.note(notice.incident, uptime: System.uptime)
    }
  }

  /// Acts on what a pass has found; that with all old lines also releases the notices which it confirms.
  private mutating func conclude(_ messages: [LiveMessage], isWhole: Bool) throws {
    if isWhole, held?.isEmpty == true { held = nil }
    try emit(messages)
    guard isWhole, let notices = held.take() else { return }
    try emit(
      notices.values.sorted { $0.incident.incident.startedAt < $1.incident.incident.startedAt }.map { .incident($0) }
    )
  }

  // MARK: - Analysis passes

  /// Applies the pass that has finished, and starts the next one if it is due.
  private mutating func advancePass() throws {
    if let outcome = passOutcome.take() {

      isPassRunning = false
      try conclude(analysis.endPass(outcome, uptime: System.uptime), isWhole: isPassWhole)
    }
    let isWhole = !inputs.isBehind && !backlog.isArriving
    // A screen need not wait for the second in which a stream proves to be up to date.
    if held != nil, output.screen == nil ? !isWhole : inputs.isBehind, !analysis.needsCompaction, !analysis.isFull {
      return
    }
    let isReleaseDue = held?.isEmpty == false && !isPassRunning && isWhole
    guard analysis.isPassDue(uptime: System.uptime) || isReleaseDue else { return }
    (isPassRunning, isPassWhole) = (true, isWhole)
    let next = analysis.beginPass(uptime: System.uptime)
    let (slot, waker) = (passOutcome, waker)
    Task.detached {
      slot.fill(next.run())
      waker.wake()
    }
  }

  // MARK: - Signals and periodic work

  /// Handles pending signals; true if one asks the program to end.
  private mutating func handleSignals(isReady: Bool) -> Bool {
    for signal in SignalQueue.take(isReady: isReady) {
      switch signal {
      case .end: return true
      case .resize: output.screen?.resize()
      case .suspend:
        output.screen?.end()
        SignalQueue.suspend()
        output.screen?.begin()
      }
    }
    return false
  }

  private mutating func doHousekeeping(_ uptime: Double) {
    guard uptime - lastHousekeeping >= 1 else { return }
    lastHousekeeping = uptime
    analysis.watchSources(uptime: uptime, unreadableFiles: inputs.unreadableFiles)
    for input in inputs.takeDeleted() { analysis.suspend(input) }
    if held == nil {
      if !analysis.isFull { act(on: gate.release(now: System.now, uptime: uptime)) }
      actions.remind(analysis.state, uptime: uptime)
    }
    storage.keepLines(of: analysis.state.open)
    storage.bundles?.pack(uptime: uptime)
    for warning in storage.journal?.takeWarnings() ?? [] { actions.warnings.add(warning) }
  }

  private mutating func printWarnings() {
    for warning in actions.warnings.take() { output.warn(warning) }
  }

  private mutating func publishMetrics() {
    guard let metrics = actions.metrics, System.uptime - lastPublished >= 0.5 else { return }
    lastPublished = System.uptime
    metrics.post(
      MetricsPage(analysis.state, tallies: actions.tallies),
      isHealthy: !inputs.isFinished && !analysis.state.isDeaf,
      problems: [analysis.state.staleness].compactMap { $0 } + analysis.state.sourceProblems
    )
  }
}
