import Model

/// The important events of an incident in order of time.
struct Timeline {
  let entries: [FoldedEntry]
  let members: [String]

  /// An event that begins a new day stays, and so do those of a log without times, whose order nothing else shows.
  func without(_ isTold: (Evidence) -> Bool) -> Timeline {
    Timeline(
      entries: entries.filter { $0.newDate != nil || !$0.entry.at.isDated || !isTold($0.entry.evidence) },
      members: members
    )
  }

  /// A row for each event, and one for each change of date.
  func table(withPlaces: Bool) -> Table {
    var rows: [[String]] = []
    for folded in entries {
      let entry = folded.entry
      if let date = folded.newDate { rows.append([date, "", ""]) }
      let place = withPlaces ? " (\(entry.evidence.place))" : ""
      rows.append([entry.timeText, entry.writer, folded.summary + place])
    }
    return Table(titles: ["Time", "Who", "What"], rows: rows)
  }
}

/// An event of the timeline, and how often its component repeated it without another event in between.
struct FoldedEntry {
  let entry: TimelineEntry
  private(set) var count = 1
  private(set) var lastAt: Instant
  /// Set if the date differs from the previous entry's.
  let newDate: String?

  /// The entry's text with its repeat count: `write fails ×5 until 21:57:58`.
  var summary: String {
    let until = entry.evidence.at == nil ? "" : " until \(coarseClockText(lastAt))"
    return count == 1 ? entry.summary : "\(entry.summary) ×\(count)\(until)"
  }

  /// The timeline with repetitions folded into their first entry.
  static func fold(_ entries: [TimelineEntry]) -> [FoldedEntry] {
    var folded: [FoldedEntry] = []
    var lastOfWriter: [String: Int] = [:]
    for entry in entries {
      let writer = entry.writer
      if let index = lastOfWriter[writer], folded[index].entry.repeats(entry) {
        folded[index].count += 1
        folded[index].lastAt = entry.at
        continue
      }
      lastOfWriter[writer] = folded.count
      let date = dateText(entry.at)
      let isSameDay = folded.last.map { dateText($0.entry.at) == date } ?? true
      folded.append(FoldedEntry(entry: entry, lastAt: entry.at, newDate: isSameDay ? nil : date))
    }
    return folded
  }
}

extension TimelineEntry {
  /// The member and the component: `pg2 patroni`.
  var writer: String { member.map { $0 == component ? $0 : "\($0) \(component)" } ?? component }

  /// The time in at most 12 columns: `21:57:43.740` or `21:57:54±0.5`.
  var timeText: String {
    guard evidence.at != nil else { return "no time" }
    guard uncertainty >= coarseUncertainty else { return at.timeOfDay }
    return "\(coarseClockText(at))±\(shortNumber(uncertainty))"
  }

  fileprivate func repeats(_ other: TimelineEntry) -> Bool {
    kind == other.kind && summary == other.summary
  }
}
