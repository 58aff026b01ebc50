import Algorithms
import Model
import State

/// An incident in about a dozen rows, each with its time, the time elapsed, the program and plain words.
struct ShortTimeline {
  struct Row {
    let at: Instant
    var hasTime = true
    /// Empty for a row that the report concludes from several lines.
    var writer = ""
    var words: String
    /// The phase that the row ends, with its length.
    var phase = ""
    /// The rows of the whole timeline that it stands for.
    var entries: [TimelineEntry] = []
  }

  private(set) var rows: [Row] = []

  /// The phases that a reader asks about, in the order in which they take a row that ends several.
  private static let toldPhases: [PhaseName] = [
    .promotion, .detection, .dualPrimary, .demotion, .routingOutage,
  ]

  /// For rows that belong to no incident.
  init(_ entries: [TimelineEntry]) { add(KeyRows(among: entries, of: nil).places.map { entries[$0] }) }

  init(_ incident: Incident, in report: Report) {
    let later = report.incidents[report.incidents.partitioningIndex { $0.startedAt > incident.startedAt }...]
    let places = KeyRows(among: incident.timeline, of: incident, nextStart: later.first { $0.risk == nil }?.startedAt)
      .places
    add([Self.command(before: incident, in: report)].compacted() + places.map { incident.timeline[$0] })
    addSilences(of: incident, in: report)
    let outages = incident.impact.writeOutages
    for outage in Set(outages.prefix(Answers.mostOutages) + outages.suffix(1)).sorted(by: { $0.from < $1.from }) {
      addEdges(of: outage, of: incident, in: report)
    }
    addTwoPrimaries(of: incident)
    if rows.isEmpty {
      insert("the trouble begins", at: incident.startedAt)
      if let end = incident.endedAt { insert("the trouble ends", at: end) }
    }
    // With several takeovers, the detection runs from the first fault to the last of them.
    for name in Self.toldPhases where name != .detection || incident.interimLeaders == nil {
      for phase in incident.phases where phase.name == name { note(phase, store: report.store) }
    }
  }

  var entries: [TimelineEntry] { rows.flatMap(\.entries) }

  /// Time, elapsed time, program, words and phase of each row.
  var cells: [[String]] {
    let start = rows.first { $0.hasTime }?.at
    return rows.map { row in
      guard row.hasTime, let start else { return ["no time", "", row.writer, row.words, row.phase] }
      return [coarseClockText(row.at), Self.elapsed(row.at.seconds(since: start)), row.writer, row.words, row.phase]
    }
  }

  /// Without the plus sign, which Markdown would have to escape.
  var table: Table {
    let rows = cells.map { [$0[0], String($0[1].dropFirst())] + $0[2...] }
    return Table(titles: ["Time", "After", "Who", "What", "Phase"], rows: rows, right: [1])
  }

  /// A pasted `docker stop pg1` has no time, so it may lie outside the incident that it caused.
  private static func command(before incident: Incident, in report: Report) -> TimelineEntry? {
    let last = report.timelineOutsideIncidents?.last { $0.at <= incident.startedAt && $0.isOf(.operatorCommand) }
    let isFirst = report.incidents.first { $0.startedAt >= last?.at ?? $0.startedAt }?.id == incident.id
    return isFirst && last?.member != nil && last?.member == incident.rootCause.member && last?.hasTime == false
      ? last : nil
  }

  private static func elapsed(_ seconds: Double) -> String {
    let units: [(name: String, seconds: Double, below: Double)] = [("s", 1, 1000), ("min", 60, 180), ("h", 3600, 72)]
    let unit = units.first { seconds / $0.seconds < $0.below } ?? ("d", 86_400, .infinity)
    return "+\(Int((max(0, seconds) / unit.seconds).rounded())) \(unit.name)"
  }

  private mutating func add(_ entries: [TimelineEntry]) {
    for entry in entries {
      var row = Row(
        at: entry.at,
        hasTime: entry.hasTime,
        writer: entry.writer,
        words: entry.plainWords,
        entries: [entry]
      )
      // The backend is the one for writes, unless a row says that it is empty.
      if entry.isOf(.proxyServerUp), let server = row.words.split(separator: "/").dropFirst().last {
        row.words = "marks \(server)"
      }
      while let place = rows.lastIndex(where: { $0.entries[0].member == entry.member }),
        let words = Self.words(joining: rows[place].entries + row.entries)
      {
        (row.words, row.entries) = (words, rows.remove(at: place).entries + row.entries)
      }
      rows.append(row)
    }
  }

  /// Nil unless these rows of a member are parts of one act.
  private static func words(joining parts: [TimelineEntry]) -> String? {
    guard let first = parts.first, let last = parts.last else { return nil }
    if parts.count == 2, first.isOf(.timelineSelected), last.isOf(.serverReady), last.at < first.at + 2 {
      return "\(last.plainWords),\(first.plainWords.drop { $0 != " " })"
    }
    // Patroni prints the output of pg_rewind after its result.
    let isRewind =
      parts.allSatisfy { $0.isOf(.timelineDiverged, .rewindDiverged, .rewindSucceeded) } && last.at < first.at + 30
    return isRewind && parts.count(where: { $0.isOf(.rewindSucceeded) }) == 1
      ? "has diverged, and is rewound (pg_rewind)" : nil
  }

  /// Before the rows of its instant if it begins something, and else after them.
  private mutating func insert(_ words: String, at instant: Instant, begins: Bool = false) {
    guard instant.isDated else { return }
    let place = rows.lastIndex { $0.hasTime && (begins ? $0.at < instant : $0.at <= instant) }.map { $0 + 1 }
    rows.insert(Row(at: instant, words: words), at: place ?? rows.firstIndex(where: \.hasTime) ?? 0)
  }

  /// A silence has no line.
  private mutating func addSilences(of incident: Incident, in report: Report) {
    func words(for cause: RootCause) -> String? {
      cause.code == .hostLost
        ? cause.member.map { "\($0) falls silent" } : cause.code == .patroniStalled ? cause.sign(proxy: "") : nil
    }
    let accounts = incident.outageAccounts
    let fault = MomentFinder(incident: incident, report: report).fault
    if fault.hasTime, let words = words(for: accounts.first?.cause ?? incident.rootCause) {
      insert(words, at: fault.at, begins: true)
    }
    for (earlier, account) in accounts.prefix(Answers.mostOutages).adjacentPairs()
    where account.cause.member != earlier.cause.member {
      if account.cause.code == .hostLost, let words = words(for: account.cause) { insert(words, at: account.from) }
    }
  }

  /// Where no client logged a write, the edges of an outage are conclusions.
  private mutating func addEdges(of outage: ImpactWindow, of incident: Incident, in report: Report) {
    func isLogged(_ instant: Instant) -> Bool {
      entries.contains { $0.at == instant && $0.isOf(.clientWriteSucceeded) }
    }
    if !isLogged(outage.from) {
      let isVague = outage.isStartVague(inLogUpTo: report.input.lastAt)
      let words =
        outage.isOpenAtStart
        ? "writes have stopped by now" : isVague ? "writes stop some time after this" : "writes stop"
      insert(words, at: outage.from, begins: true)
    }
    guard let end = outage.to else {
      let words = incident.isFailing(in: report) ? "writes still fail" : "no line shows that writes work"
      if let last = report.input.lastAt, incident.status != .resolved { insert("the log ends; \(words)", at: last) }
      return
    }
    guard !isLogged(end) else { return }
    let words = outage.observedBy == .client ? "writes work again" : "writes are possible again"
    insert(outage.isEndVague ? "the logs break off while writes fail" : words, at: end)
  }

  private mutating func addTwoPrimaries(of incident: Incident) {
    guard let phase = incident.phases.first(where: { $0.name == .dualPrimary }) else { return }
    insert("two members \(incident.impact.dualPrimary == .proven ? "" : "may ")accept writes", at: phase.from)
  }

  private mutating func note(_ phase: Phase, store: StoreName) {
    guard let end = phase.to, let seconds = phase.duration, seconds >= 1 else { return }
    let place = rows.firstIndex { row in
      row.phase.isEmpty && row.hasTime && row.entries.last.map { $0.ends(timeUpTo: end) && $0.canEnd(phase) } == true
    }
    if let place { rows[place].phase = "\(store.label(phase.name.label)) \(durationText(seconds))" }
  }
}

extension TimelineEntry {
  fileprivate var hasTime: Bool { evidence.at != nil }

  /// Other rows of the same second are there by chance.
  fileprivate func canEnd(_ phase: Phase) -> Bool {
    switch phase.name {
    case .detection: isOf(.leaderAcquired)
    case .promotion: isOf(.serverReady, .timelineSelected)
    case .routingOutage: isOf(.proxyServerUp, .proxyStarting)
    default: isOf(.leaderDemoting, .leaderDemoted, .serverShutdownRequested, .serverShutDown, .runtimeExited)
    }
  }
}
