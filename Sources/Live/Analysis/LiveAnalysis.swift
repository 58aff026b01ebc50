import Analyzer
import Correlation
public import Model
public import Reading

/// Analyzes logs while they are written.
///
/// It uses no files, no clock and no threads. It reports events as soon as their line arrives. Incidents, phases and
/// corrected times need all events together: a `Look` analyzes those that are in memory. The caller runs one when it is
/// due, on another thread if it likes:
///
///     messages += analysis.feed(bytes, to: input, uptime: now)
///     if analysis.isPassDue(uptime: now) {
///       let outcome = analysis.beginPass(uptime: now).run()
///       messages += analysis.endPass(outcome, uptime: now)
///     }
public struct LiveAnalysis: ~Copyable {
  /// What is known so far.
  public private(set) var state = LiveState()

  private let options: LiveOptions
  private let catalogue: ParserCatalogue
  private let maker: ReportMaker
  private var inputs: [LiveInput] = []
  private var clock = LineClock()
  private var shift = ClockShift()
  /// What discarded events have shown.
  private var history: History
  private var tracker = IncidentTracker()
  private var schedule: PassSchedule
  private var members: [String: String] = [:]
  /// Problems with the input, for the report.
  private var warnings: [String] = []
  /// Where the continuation of an earlier run stands; nil if there was none, or if it is complete.
  private var replay: Replay?
  private var silenceDetector = SilenceDetector()
  /// When the latest look began, as uptime.
  private var passStart = -Double.infinity

  private enum Replay {
    /// Lines of the earlier run are read again; with its incidents until the first line is known.
    case running([Incident]?)
    /// Lines that were written since then are read until this uptime at least.
    case catchingUp(until: Double)
  }

  /// After lines of an earlier run, incidents are judged only when no more old lines have come for so many seconds.
  private static let catchUpTime = 2.0

  public init(catalogue: ParserCatalogue, options: LiveOptions) {
    self.options = options
    self.catalogue = catalogue
    maker = ReportMaker(catalogue: catalogue, options: options.analysis)
    history = History(window: options.eventLimit, wholeIncidents: .max)
    schedule = PassSchedule(options)
  }

  // MARK: - Lines

  /// Adds an input and returns its index; the order must be that in which `analyze` would read them.
  public mutating func addInput(_ identity: InputIdentity) -> Int {
    inputs.append(LiveInput(identity: identity, catalogue: catalogue))
    return inputs.count - 1
  }

  /// Adds the next bytes of an input, which may end inside a line, and returns the events in them.
  ///
  /// `uptime` are seconds on a clock that never jumps.
  public mutating func feed(_ bytes: [UInt8], to input: Int, uptime: Double) -> [LiveMessage] {
    change(input, uptime) { $0.feed(bytes) }
  }

  /// An input has nothing more at the moment.
  public mutating func pause(_ input: Int, uptime: Double) -> [LiveMessage] { change(input, uptime) { $0.pause() } }

  /// A file of an input has ended, and another one follows.
  public mutating func endFile(_ input: Int, uptime: Double) -> [LiveMessage] { change(input, uptime) { $0.endFile() } }

  private mutating func change(_ input: Int, _ uptime: Double, _ change: (LiveInput) -> Void) -> [LiveMessage] {
    guard inputs.indices.contains(input) else { return [] }
    change(inputs[input])
    return newEvents(input, uptime)
  }

  /// Nothing is expected from an input at the moment, since its log was deleted.
  public mutating func suspend(_ input: Int) {
    if inputs.indices.contains(input) { inputs[input].suspend(at: clock.latest) }
  }

  /// Adds a problem with an input to the report.
  public mutating func warn(_ warning: String) {
    warnings.append(warning)
    if warnings.count > 100 { warnings.removeFirst() }
  }

  /// Ends all inputs and analyzes all events a last time.
  ///
  /// `isComplete` is false if there may be lines that were not read.
  public mutating func finish(uptime: Double, isComplete: Bool = true) -> [LiveMessage] {
    if isComplete { replay = nil }
    finishInputs()
    let messages = inputs.indices.flatMap { newEvents($0, uptime) }
    return messages + endPass(beginPass(uptime: uptime).run(), uptime: uptime)
  }

  mutating func finishInputs() {
    for live in inputs { live.finish() }
  }

  private mutating func newEvents(_ input: Int, _ uptime: Double) -> [LiveMessage] {
    let live = inputs[input]
    let sources = live.sources
    var messages: [LiveMessage] = []
    var isNotable = false
    live.reportNewEvents { event in
      let at = clock.instant(of: event, input: input)
      let name = sources.indices.contains(event.source.index) ? sources[event.source.index].name : "?"
      let message = LiveEvent(event: event, at: at, source: name, member: members[name])
      isNotable = isNotable || !message.isRoutine
      guard options.analysis.since.map({ at >= $0 }) ?? true else { return at }
      state.note(message, now: clock.latest ?? at)
      messages.append(.event(message))
      return at
    }
    state.lines = inputs.reduce(0) { $0 + $1.lines }
    state.bytes = inputs.reduce(0) { $0 + $1.bytes }
    state.latest = clock.latest
    state.bufferedEvents = inputs.reduce(0) { $0 + $1.reportedTimes.count }
    if !messages.isEmpty { schedule.note(isNotable: isNotable || !state.open.isEmpty, uptime: uptime) }
    return messages
  }

  /// The input for a report on all events in memory.
  var material: ReportMaterial { MergedInputs(inputs).material }

  /// The number of values in memory.
  ///
  /// Tests check that it does not grow with the number of lines.
  var retained: (events: Int, reportedTimes: Int, readings: Int, samples: Int, incidents: Int) {
    (
      inputs.reduce(0) { $0 + $1.events.count },
      inputs.reduce(0) { $0 + $1.reportedTimes.count },
      inputs.reduce(0) { $0 + $1.readings.count },
      inputs.reduce(0) { $0 + $1.tallies.reduce(0) { $0 + $1.samples.count } },
      tracker.incidents.count
    )
  }

  // MARK: - Earlier runs

  /// Continues an earlier run with its incidents; its lines follow, and then `endRecall`.
  ///
  /// `archive` has those that began before `incidents` and are over.
  public mutating func beginReplay(_ incidents: [TrackedIncident], after archive: IncidentArchive = IncidentArchive()) {
    state.archive = archive
    tracker = IncidentTracker(incidents: incidents)
    state.incidents = incidents
    replay = .running(incidents.filter { !$0.isWithdrawn }.map(\.incident))
  }

  /// Whether so many lines of an earlier run were fed that old events should be discarded before the next ones.
  public var needsCompaction: Bool { history.isDue(events: state.bufferedEvents) }

  /// All lines of the earlier run were fed; those that were written since then follow.
  public mutating func endReplay(uptime: Double) {
    let outcome = beginPass(uptime: uptime).run()
    let now = uptime + outcome.duration
    _ = endPass(outcome, uptime: now)
    catchUp(uptime: now)
  }

  /// Old lines are still being read.
  public mutating func keepCatchingUp(uptime: Double) {
    if case .catchingUp = replay { catchUp(uptime: uptime) }
  }

  private mutating func catchUp(uptime: Double) {
    replay = .catchingUp(until: uptime + Self.catchUpTime)
    schedule.note(isNotable: true, uptime: uptime + Self.catchUpTime)
  }

  /// Notes which sources have had lines, and which files cannot be read; to be called about once a second.
  public mutating func watchSources(uptime: Double, unreadableFiles: [UnreadableFile]) {
    state.unreadableFiles = unreadableFiles
    for (input, live) in inputs.enumerated() {
      for (source, tally) in zip(live.sources, live.tallies) where tally.lines > 0 {
        silenceDetector.note(source.name, input: input, lines: tally.lines, hasEvents: tally.events > 0, uptime: uptime)
      }
    }
    state.silent = silenceDetector.silent(uptime: uptime)
  }

  /// Takes the time on this machine's clock, which shows how old the lines are.
  public mutating func note(now: Instant, uptime: Double) {
    guard let latest = state.latest else { return }
    shift.note(latest, now: now, uptime: uptime)
    state.now = now.advanced(bySeconds: -shift.seconds)
  }

  // MARK: - Looks

  /// Whether reading should pause until a look has discarded events.
  ///
  /// A backlog can deliver lines faster than looks discard them.
  public var isFull: Bool { state.bufferedEvents >= options.eventLimit * 2 }

  /// Whether a look should begin now.
  public func isPassDue(uptime: Double) -> Bool {
    nextPass.map { $0 <= uptime } ?? false
  }

  /// When the next look is due, as uptime; nil if there are no new events or a look is running.
  public var nextPass: Double? { isFull && !schedule.isPassRunning ? -.infinity : schedule.due }

  /// Begins an analysis of all events in memory.
  public mutating func beginPass(uptime: Double) -> AnalysisPass {
    schedule.begin(uptime: uptime)
    passStart = uptime
    return AnalysisPass(maker: maker, history: history, present: clock.latest, inputs: inputs)
  }

  /// Stores the result of a look; returns corrected times, and what is new about incidents and their phases.
  public mutating func endPass(_ outcome: AnalysisPass.Outcome, uptime: Double) -> [LiveMessage] {
    schedule.end(took: outcome.duration, uptime: uptime)
    let report = outcome.result.report
    members = Dictionary(
      report.input.sources.compactMap { source in source.member.map { (source.name, $0) } },
      uniquingKeysWith: { first, _ in first }
    )
    state.report = report
    state.report?.input.warnings = warnings + report.input.warnings
    let messages = corrections(outcome) + incidentChanges(outcome)
    state.passDuration = outcome.duration
    state.unrecognizedLines = report.input.lines - report.input.recognisedLines
    state.incidents = tracker.incidents
    state.latest = clock.latest
    compact(outcome)
    return messages
  }

  /// What is new about incidents.
  ///
  /// Nothing until the lines of an earlier run, and those that were written since then, are read: with a part of them,
  /// an incident would seem to be none, or not over.
  private mutating func incidentChanges(_ outcome: AnalysisPass.Outcome) -> [LiveMessage] {
    switch replay {
    case .running: return []
    case .catchingUp(let end) where passStart < end:
      schedule.note(isNotable: true, uptime: end)
      return []
    case .catchingUp, nil: replay = nil
    }
    let messages = tracker.update(with: outcome.result.report.incidents, settledBefore: history.boundary)
    archive()
    return messages
  }

  /// Packs old incidents whose end was told.
  private mutating func archive() {
    let old = history.retire(beyond: options.wholeIncidents)
    guard !old.isEmpty else { return }
    for incident in old { state.archive.add(incident) }
    let ids = Set(old.map(\.id))
    tracker.remove { ids.contains($0.id) }
    state.report?.incidents.removeAll { ids.contains($0.id) }
    state.archive.shorten(to: options.incidentLimit - tracker.incidents.count)
  }

  /// Messages about events whose time was wrong; also updates the offsets of the clocks.
  private mutating func corrections(_ outcome: AnalysisPass.Outcome) -> [LiveMessage] {
    var messages: [LiveMessage] = []
    for (input, live) in inputs.enumerated() {
      guard let range = outcome.range(ofInput: input, generation: live.generation) else { continue }
      let events = live.events
      let sources = live.sources
      for (index, position) in range.enumerated() where index < live.reportedTimes.count {
        guard let timed = outcome.event(at: position) else { continue }
        clock.learn(timed.at, of: events[index], input: input)
        let distance = abs(timed.at.seconds(since: live.reportedTimes[index].at))
        guard distance > max(1, timed.uncertainty) else { continue }
        let revision = live.correct(index, to: timed.at)
        let name = sources[events[index].source.index].name
        let event = LiveEvent(
          event: events[index],
          at: timed.at,
          revision: revision,
          source: name,
          member: members[name]
        )
        messages.append(.event(event))
      }
    }
    return messages
  }

  /// Discards the events that the look has found to be too many.
  private mutating func compact(_ outcome: AnalysisPass.Outcome) {
    if case .running(let incidents?) = replay {
      // The look did not know yet what the earlier run has left.
      let archive = state.archive.entries
      history.restore(
        incidents,
        since: outcome.result.events.first?.at,
        retired: archive.count,
        latest: archive.last?.startedAt
      )
      replay = .running(nil)
      return
    }
    guard history.isDue(events: outcome.eventCount) else { return }
    for (input, live) in inputs.enumerated() {
      if let cut = outcome.cut, let range = outcome.range(ofInput: input, generation: live.generation) {
        live.discard(by: cut, range: range)
      }
    }
    state.bufferedEvents = inputs.reduce(0) { $0 + $1.reportedTimes.count }
    history.add(outcome.cut, eventsLeft: state.bufferedEvents)
    for live in inputs { live.dropClockReadings(before: history.boundary) }
  }
}
