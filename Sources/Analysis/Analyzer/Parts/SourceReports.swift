import Model

/// What the parts of a log show about each source, merged by its number, as several sources may have one name.
struct SourceReports: Sendable {
  struct Entry {
    var source: InputSource
    var coverage: [Coverage]
  }

  var entries: [SourceID: Entry] = [:]

  /// The latest ones are reported.
  private static let mostGaps = 1000

  /// Merges a later part in; the time depends only on that part's size.
  mutating func add(_ later: SourceReports) {
    entries.merge(later.entries) { old, new in
      var source = new.source
      if source.firstAt == nil, old.source.firstAt != nil { source.clock = old.source.clock }
      source.firstAt = old.source.firstAt ?? source.firstAt
      source.lastAt = source.lastAt ?? old.source.lastAt
      source.member = source.member ?? old.source.member
      source.client = source.client ?? old.source.client
      return Entry(source: source, coverage: Self.merged(old.coverage, new.coverage))
    }
  }

  private static func merged(_ earlier: [Coverage], _ later: [Coverage]) -> [Coverage] {
    var all = later
    for old in earlier {
      // A part without lines of the source does not know its member.
      let place = all.firstIndex {
        $0.component == old.component && ($0.member == old.member || $0.member == nil || old.member == nil)
      }
      guard let place else {
        all.append(old)
        continue
      }
      let new = all[place]
      all[place].member = new.member ?? old.member
      all[place].firstAt = old.firstAt ?? new.firstAt
      all[place].lastAt = new.lastAt ?? old.lastAt
      if new.firstAt == nil { all[place].wouldChange = old.wouldChange }
      if old.lacks == .beginning, new.lacks == nil { (all[place].lacks, all[place].command) = (old.lacks, old.command) }
      let gaps = old.gaps.filter { gap in !new.gaps.contains { $0.from <= gap.to && gap.from <= $0.to } }
      all[place].gaps = (gaps + new.gaps).suffix(mostGaps)
    }
    return all
  }
}

extension Report {
  /// Sets the sources and their coverage; the missing logs stay.
  mutating func list(_ sources: SourceReports) {
    let entries = sources.entries.keys.sorted().compactMap { sources.entries[$0] }
    input.sources = entries.map(\.source)
    coverage = entries.flatMap(\.coverage) + coverage.filter { $0.source == nil }
  }
}
