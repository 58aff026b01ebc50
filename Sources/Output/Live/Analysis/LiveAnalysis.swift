import Analyzer
import Diagnosis
public import Model
public import Reading
import Reporting

/// Analyzes logs while they are written.
///
/// It uses no files, clock or threads. Events are reported as soon as their line arrives. Incidents, phases and
/// corrected times come from an `AnalysisPass` over all buffered events, which the caller runs on any thread:
///
///     messages += analysis.feed(bytes, to: input, uptime: now)
///     if analysis.isPassDue(uptime: now) {
///       let outcome = analysis.beginPass(uptime: now).run()
///       messages += analysis.endPass(outcome, uptime: now)
///     }
///
/// Secrets are hidden in all messages and in the state, so that no output has to hide them.
public struct LiveAnalysis: ~Copyable {
  public private(set) var state = LiveState()

  private let options: LiveOptions
  private let catalogue: ParserCatalogue
  private let maker: ReportMaker
  private let redactor: Redactor
  /// Nil if secrets are shown.
  private var disclosure: Disclosure?
  private(set) var inputs: [LiveInput] = []
  private var clock = LineClock()
  /// The time up to which all inputs are read, while some have a backlog.
  private var front: Instant?
  private var shift = ClockShift()
  /// The incidents whose events were evicted.
  private var history: History
  private(set) var tracker = IncidentTracker()
  private var schedule: PassSchedule
  private var members: [String: String] = [:]
  /// Problems with the input, for the report.
  private var warnings: [String] = []
  /// Nil unless an earlier run is being resumed.
  private var replay: Replay?
  /// An earlier run's incidents, until a line shows which of them this run will find again; its journal may be lost.
  private var unplaced: [Incident]?
  private var silenceDetector = SilenceDetector()
  private var statusWatch = StatusWatch()
  /// Whether the logs have been up to date; one that was old from the start has not fallen silent.
  private var wasCurrent = false
  /// Uptime at which the latest event arrived.
  private var lastEvent = -Double.infinity
  /// Whether all heartbeats have stopped.
  private var isSilent = false
  /// Uptime at which the latest pass began.
  private var passStart = -Double.infinity

  private enum Replay {
    /// The journal is being replayed.
    case running
    /// Lines written since the earlier run are being read, at least until this uptime.
    case catchingUp(until: Double)
  }

  /// Seconds without a backlog after which a resumed run reports incidents again.
  private static let catchUpTime = 2.0

  public init(catalogue: ParserCatalogue, options: LiveOptions) {
    self.options = options
    self.catalogue = catalogue
    var analysis = options.analysis
    (analysis.keepsOutlook, analysis.showsSecrets) = (true, options.showsSecrets)
    if !options.showsSecrets { disclosure = Disclosure(catalogue) }
    maker = ReportMaker(catalogue: catalogue, options: analysis)
    redactor = Redactor(plan: RedactionPlan(showsSecrets: options.showsSecrets))
    history = History(window: options.eventLimit, wholeIncidents: .max)
    schedule = PassSchedule(options)
  }

  // MARK: - Lines

  /// Adds those of all inputs that are new; the order must be that in which `analyze` would read them.
  public mutating func addInputs(from identities: [InputIdentity]) {
    let folding: RoutineFolding = options.tellsAllEvents ? .none : .live
    inputs += identities.dropFirst(inputs.count).map { LiveInput(identity: $0, catalogue: catalogue, folding: folding) }
  }

  /// Adds the next bytes of an input, which may end inside a line, and returns the events in them.
  ///
  /// `uptime` are seconds on a clock that never jumps.
  public mutating func feed(_ bytes: [UInt8], to input: Int, uptime: Double) -> [LiveMessage] {
    change(input, uptime) { $0.feed(bytes) }
  }

  /// Call when an input has no more bytes for now.
  public mutating func pause(_ input: Int, uptime: Double) -> [LiveMessage] { change(input, uptime) { $0.pause() } }

  /// Call when an input continues in another file.
  public mutating func endFile(_ input: Int, uptime: Double) -> [LiveMessage] { change(input, uptime) { $0.endFile() } }

  private mutating func change(_ input: Int, _ uptime: Double, _ change: (LiveInput) -> Void) -> [LiveMessage] {
    guard inputs.indices.contains(input) else { return [] }
    change(inputs[input])
    return newEvents(input, uptime)
  }

  /// Frees the memory of an input whose log was deleted.
  public mutating func suspend(_ input: Int) {
    if inputs.indices.contains(input) { inputs[input].suspend(at: clock.latest) }
  }

  public mutating func warn(_ warning: String) {
    warnings.append(redactor.redacted(warning))
    if warnings.count > 100 { warnings.removeFirst() }
  }

  /// Ends all inputs and analyzes all events a last time.
  ///
  /// `isComplete` is false if there may be lines that were not read.
  public mutating func finish(uptime: Double, isComplete: Bool = true) -> [LiveMessage] {
    if isComplete { replay = nil }
    for live in inputs { live.finish() }
    let messages = inputs.indices.flatMap { newEvents($0, uptime) }
    if unplaced != nil { _ = endPass(beginPass(uptime: uptime).run(), uptime: uptime) }
    return messages + endPass(beginPass(uptime: uptime).run(), uptime: uptime)
  }

  private mutating func newEvents(_ input: Int, _ uptime: Double) -> [LiveMessage] {
    let live = inputs[input]
    var messages: [LiveMessage] = []
    var (isNotable, hasNews) = (false, false)
    live.reportNewEvents { event in
      let at = clock.instant(of: event, input: input)
      hasNews = true
      guard let message = liveEvent(event, at: at, of: live) else { return at }
      isNotable = isNotable || !message.isRoutine
      guard options.analysis.since.map({ at >= $0 }) ?? true else { return at }
      state.note(message)
      messages.append(.event(message))
      return at
    }
    state.lines = inputs.reduce(0) { $0 + $1.lines }
    state.bytes = inputs.reduce(0) { $0 + $1.bytes }
    state.latest = clock.latest
    state.bufferedEvents = inputs.reduce(0) { $0 + $1.reportedTimes.count }
    guard hasNews else { return messages }
    lastEvent = uptime
    schedule.note(isNotable: isNotable || !state.open.isEmpty, uptime: uptime)
    return messages
  }

  /// Nil for an event that is not told, such as the error of some other service.
  private mutating func liveEvent(_ event: Event, at: Instant, revision: Int = 0, of input: LiveInput) -> LiveEvent? {
    guard event.isTold else { return nil }
    let source: Source? = input.sources[event.source]
    let shape: SourceShape? = input.tallies[event.source]?.shape
    let name: String = source?.name ?? "?"
    let isOfCluster: Bool = shape == nil || shape?.isClient == false && ServiceName(name).resemblesCluster
    let isOfOtherService: Bool = !isOfCluster && shape?.isClient == false && source?.isNamedByPrefix == true
    if isOfOtherService, event.kind == .remark, !options.showsSecrets { return nil }
    let shown: Event = redactor.redacted(disclosure?.shown(event, isOfCluster: isOfCluster) ?? event)
    return LiveEvent(event: shown, at: at, revision: revision, source: name, member: members[name])
  }

  // MARK: - Earlier runs

  /// Resumes an earlier run: feed its lines next, then call `endReplay`.
  ///
  /// `archive` has the closed incidents that began before `incidents`.
  public mutating func beginReplay(_ incidents: [TrackedIncident], after archive: IncidentArchive = IncidentArchive()) {
    state.archive = archive
    state.incidents = incidents.filter { !$0.incident.isOfStatus || !$0.isClosed }
    tracker = IncidentTracker(incidents: state.incidents)
    let earlier = state.incidents.filter { !$0.isWithdrawn }.map(\.incident)
    statusWatch = StatusWatch(resuming: earlier.last(where: \.isOfStatus))
    (replay, unplaced) = (.running, earlier.filter { !$0.isOfStatus })
  }

  /// Whether a pass should evict events before more lines are replayed.
  public var needsCompaction: Bool { history.isDue(events: state.bufferedEvents) }

  public mutating func endReplay(uptime: Double) {
    let outcome = beginPass(uptime: uptime).run()
    let now = uptime + outcome.duration
    _ = endPass(outcome, uptime: now)
    catchUp(uptime: now)
  }

  /// Call while a backlog is still being read.
  public mutating func keepCatchingUp(uptime: Double) {
    if case .catchingUp = replay { catchUp(uptime: uptime) }
  }

  private mutating func catchUp(uptime: Double) {
    replay = .catchingUp(until: uptime + Self.catchUpTime)
    schedule.note(isNotable: true, uptime: uptime + Self.catchUpTime)
  }

  /// Updates the silent sources and unreadable files; call about once a second.
  public mutating func watchSources(uptime: Double, unreadableFiles: [UnreadableFile]) {
    state.unreadableFiles = unreadableFiles
    for (input, live) in inputs.enumerated() {
      for (source, tally) in zip(live.sources, live.tallies) where tally.lines > 0 {
        silenceDetector.note(source.name, input: input, lines: tally.lines, hasEvents: tally.events > 0, uptime: uptime)
      }
    }
    state.silent = silenceDetector.silent(uptime: uptime)
  }

  /// Takes the system time, to know how old the lines are.
  public mutating func note(now: Instant, uptime: Double) {
    guard let latest = state.latest else { return }
    shift.note(latest, now: now, uptime: uptime)
    state.now = now.advanced(bySeconds: -shift.seconds)
    let isStale = state.staleness != nil
    wasCurrent = wasCurrent || !isStale
    let hasStopped =
      wasCurrent && isStale && uptime > lastEvent + Horizon.recent && state.outlook?.hasHeartbeats == true
    if hasStopped != isSilent { schedule.note(isNotable: true, uptime: uptime) }
    isSilent = hasStopped
  }

  // MARK: - Analysis passes

  /// Whether reading must pause, because a backlog delivers events faster than passes evict them.
  public var isFull: Bool { state.bufferedEvents >= options.eventLimit * 2 }

  public func isPassDue(uptime: Double) -> Bool {
    nextPass.map { $0 <= uptime } ?? false
  }

  /// Uptime at which the next pass is due; nil if there are no new events or a pass is running.
  public var nextPass: Double? { isFull && !schedule.isPassRunning ? -.infinity : schedule.due }

  /// Returns those inputs with a backlog that have to wait for another, so that all are read in the order of time.
  public mutating func pace(_ backlog: [Int]) -> [Int] {
    let times = backlog.map { (input: $0, at: inputs.indices.contains($0) ? inputs[$0].reportedTimes.last?.at : nil) }
    let slowest = times.min { $0.at?.milliseconds ?? .min < $1.at?.milliseconds ?? .min }
    front = inputs.count > 1 ? slowest?.at : nil
    return backlog.filter { $0 != slowest?.input }
  }

  public mutating func beginPass(uptime: Double) -> AnalysisPass {
    schedule.begin(uptime: uptime)
    passStart = uptime
    return AnalysisPass(
      maker: maker,
      redactor: redactor,
      history: history,
      present: front ?? clock.latest,
      merged: MergedInputs(inputs),
      generations: inputs.map(\.generation)
    )
  }

  /// Applies the result of a pass; returns corrected times and changes to incidents and phases.
  public mutating func endPass(_ outcome: AnalysisPass.Outcome, uptime: Double) -> [LiveMessage] {
    schedule.end(took: outcome.duration, uptime: uptime)
    let report = outcome.result.report
    members = Dictionary(
      report.input.sources.compactMap { source in source.member.map { (source.name, $0) } },
      uniquingKeysWith: { first, _ in first }
    )
    state.report = report
    let undecided = outagesLeftOpen(by: report)
    state.outlook = outcome.outlook
    state.report?.input.warnings = warnings + report.input.warnings
    let messages = corrections(outcome) + incidentChanges(outcome, undecided: undecided)
    state.passDuration = outcome.duration
    state.unrecognizedLines = report.input.lines - report.input.recognisedLines
    state.latest = clock.latest
    let hasReported = unplaced == nil && replay == nil
    compact(outcome)
    // A cut brings back the history that its pass began with, so nothing may be taken out of that before.
    if hasReported { archive() }
    state.incidents = tracker.incidents
    return messages
  }

  /// The ids of the open outages that a report leaves out without knowing the status; mere suspicions do not count.
  ///
  /// A withdrawal resolves the alert. A client that hangs after its first failure disproves nothing.
  private func outagesLeftOpen(by report: Report) -> Set<String> {
    guard report.verdict.status == .unknown, let now = report.input.lastAt else { return [] }
    let outages = state.open.map(\.incident).filter { incident in
      guard let outage = incident.impact.writeOutage, outage.to == nil else { return false }
      let wasConfirmed = (state.outlook?.suspicions[incident.id] ?? now) <= now
      return wasConfirmed && !report.incidents.contains { $0.id == incident.id }
    }
    return Set(outages.map(\.id))
  }

  /// Empty until a resumed run has caught up: with only some of its lines, an incident would seem withdrawn or open.
  private mutating func incidentChanges(_ outcome: AnalysisPass.Outcome, undecided: Set<String>) -> [LiveMessage] {
    guard unplaced == nil else { return [] }
    switch replay {
    case .running: return []
    case .catchingUp(let end) where passStart < end:
      schedule.note(isNotable: true, uptime: end)
      return []
    case .catchingUp, nil: replay = nil
    }
    let report = outcome.result.report
    // An outage that stays open has its alert, and needs no second one.
    watchStatus(of: report, openTrouble: undecided.isEmpty ? outcome.outlook?.openTrouble : nil)
    let own = [statusWatch.incident].compactMap(\.self)
    tracker.remove { $0.isOfStatus && $0.status == .resolved && $0.id != own.first?.id }
    return tracker.update(with: report.incidents + own, settledBefore: history.boundary, undecided: undecided)
  }

  private mutating func watchStatus(of report: Report, openTrouble: OpenTrouble?) {
    guard let last = report.input.lastAt else { return }
    guard isSilent else {
      return statusWatch.update(with: report, openTrouble: openTrouble, now: last, boundary: history.boundary)
    }
    // Without lines, the logs' clock stands still.
    let silence = OpenTrouble("No member has logged since \(last.timeOfDay).", since: last, isSilence: true)
    statusWatch.update(with: report, openTrouble: silence, now: last + Horizon.recent, boundary: history.boundary)
  }

  /// Compresses old incidents whose end was reported.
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
      for (index, position) in range.enumerated() where index < live.reportedTimes.count {
        guard let timed = outcome.event(at: position) else { continue }
        let event = events[index]
        clock.learn(timed.at, of: event, input: input)
        let distance = abs(timed.at.seconds(since: live.reportedTimes[index].at))
        guard distance > max(1, timed.uncertainty), event.isTold else { continue }
        let revision = live.correct(index, to: timed.at)
        if let message = liveEvent(event, at: timed.at, revision: revision, of: live) {
          messages.append(.event(message))
        }
      }
    }
    return messages
  }

  /// Evicts the events that the pass has selected.
  private mutating func compact(_ outcome: AnalysisPass.Outcome) {
    if let incidents = unplaced {
      // This pass ran without the earlier run's incidents, so its cut must not be used.
      let archive = state.archive.entries
      history.restore(
        incidents,
        since: outcome.result.events.first?.at,
        retired: archive.count,
        latest: archive.last?.startedAt
      )
      guard !outcome.result.events.isEmpty else { return }
      unplaced = nil
      schedule.note(isNotable: true, uptime: passStart)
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
    for live in inputs { live.dropClockReadings(before: outcome.cut?.recent ?? history.boundary) }
  }
}
