import Diagnosis
import Model

/// The rows of all programs in one order, and the phases where they begin.
struct Timeline {
  enum Row {
    /// The following rows are of another day.
    case day(String)
    case event(TimelineEntry)
    case phase(String, from: Instant)
  }

  private(set) var rows: [Row] = []

  /// `entries` are in time order.
  ///
  /// A phase follows the events with which it begins.
  init(_ entries: [TimelineEntry], phases: [PhaseBar] = [], store: StoreName) {
    var waiting = phases.sorted { $0.phase.from < $1.phase.from }[...]
    var day = entries.first.map { dateText($0.at) }
    func addPhases(before instant: Instant?) {
      while let bar = waiting.first, instant.map({ bar.phase.from < $0 }) ?? true {
        waiting.removeFirst()
        rows.append(.phase(([store.label(bar.phase.label)] + bar.details).list(), from: bar.phase.from))
      }
    }
    for entry in entries {
      addPhases(before: entry.at)
      if exchange(&day, with: dateText(entry.at)) != day { rows.append(.day(dateText(entry.at))) }
      rows.append(.event(entry))
    }
    if !entries.isEmpty { addPhases(before: nil) }
  }

  var table: Table {
    let cells = rows.map { row in
      switch row {
      case .day(let date): [date, "", ""]
      case .event(let entry): [entry.timeText, entry.writer, "\(entry.words) (\(entry.evidence.place))"]
      case .phase(let text, let from): [from.timeOfDay, "phase", text]
      }
    }
    return Table(titles: ["Time", "Who", "What"], rows: cells)
  }
}

extension Section {
  static func timeline(
    _ entries: [TimelineEntry],
    phases: [PhaseBar] = [],
    title: String,
    store: StoreName
  ) -> Section {
    let date = entries.first.flatMap { $0.at.hasDay ? "\(dateText($0.at)) \(zoneName)" : nil } ?? ""
    let timeline = Timeline(entries, phases: phases, store: store)
    return Section(title: title, note: date, importance: .story, blocks: [.timeline(timeline)])
  }

  var isTimeline: Bool { blocks.contains { if case .timeline = $0 { true } else { false } } }
}

extension TimelineEntry {
  private static let programs = [
    "patroni": "Patroni", "postgresql": "PostgreSQL", "haproxy": "HAProxy", "pgbouncer": "PgBouncer",
  ]

  /// A client or a member of the DCS is best known by the name of its log.
  var program: String {
    if let name = Self.programs[component] { return name }
    // Such a summary begins with the container or unit.
    if member == nil, isOf(.runtimeExited, .runtimeStateChanged) { return String(summary.prefix { $0 != " " }) }
    return kind.hasPrefix("client.") || member == nil && kind.hasPrefix("dcs.") ? source : component
  }

  /// The member and the program: `pg2 Patroni`; a command is about a member, but does not run there.
  var writer: String {
    if kind == Self.omittedKind { return "" }
    guard let member = Unnamed.name(member), !isOf(.operatorCommand, .operatorAnswered, .clusterMemberListed) else {
      return program
    }
    return member == program || kind.hasPrefix("runtime.") ? member : "\(member) \(program)"
  }

  /// The beginnings of a sentence that only repeat the writer.
  var subjects: [String] {
    let stores = kind.hasPrefix("dcs.") ? (StoreName.names.values + ["the DCS"]).map { "a member of \($0) " } : []
    let subjects = member.map { ["\(program) on \($0) ", "\($0) "] } ?? ["\(program) "] + stores
    return subjects + ["command: \(program) ", "command: "]
  }

  /// The summary without such a subject.
  var words: String { subjects.first(where: summary.hasPrefix).map { String(summary.dropFirst($0.count)) } ?? summary }

  /// The summary without the time of the last repetition.
  var plainSummary: String { countMark.map { String(summary[..<$0.upperBound]) } ?? summary }

  /// The summary of the first of its acts.
  var uncountedSummary: String { countMark.map { String(summary[..<$0.lowerBound]) } ?? summary }

  private var countMark: Range<String.Index>? { count.flatMap { summary.ranges(of: " ×\($0)").last } }

  /// The time in at most 12 columns: `21:57:43.740` or `21:57:54±0.5`.
  var timeText: String {
    guard evidence.at != nil else { return "no time" }
    guard uncertainty >= coarseUncertainty else { return at.timeOfDay }
    return "\(coarseClockText(at))±\(shortNumber(uncertainty))"
  }
}
