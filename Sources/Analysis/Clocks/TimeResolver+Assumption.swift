import Model

extension TimeResolver {
  /// Assumes UTC for the most complete group of times, so that the others can be compared with it.
  mutating func assumeOne() {
    let open = groups.indices.filter { groups[$0].origin == nil }
    // Servers run in UTC more often than the machines of their clients do.
    func rank(_ index: Int) -> (Int, Int, Int, Int) {
      let isOutsider = table.sources[groups[index].source].outsider != nil
      return (Int(groups[index].missing.rawValue), isOutsider ? 1 : 0, -groups[index].marks.count, index)
    }
    let first = open.min { rank($0) < rank($1) }
    guard let index = first else { return }
    isAnchorAssumed = true
    settle(index, offsets: [0], origin: .assumed, startingPoint: anchor(of: groups[index]))
  }

  /// A time near the first line, if nothing in the log shows the date.
  private mutating func anchor(of group: StampGroup) -> Int64? {
    let name = table.sources[group.source].name
    switch group.missing {
    case .nothing:
      return nil
    case .date:
      warnings.append("The times in \(name) have no date, and no other log shows it; 1970-01-01 is used.")
      return CivilTime.millisecondsPerDay / 2
    case .year:
      if let year = options.year { return group.first.wallTime(inYear: year - yearsCrossed(by: group)) }
      warnings.append("The times in \(name) have no year, and no other log shows it; 1970 is used. Set it with --year.")
      return group.first.wallTime(inYear: 1970)
    }
  }

  private func yearsCrossed(by group: StampGroup) -> Int {
    let start = group.first.milliseconds
    return CivilTime.year(at: start + duration(of: group)) - CivilTime.year(at: start)
  }
}
