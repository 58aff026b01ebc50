import Model

extension TimeResolver {
  /// Finds the zone and date of groups of times by comparing them with known times.
  ///
  /// Returns whether that worked for any group.
  mutating func resolveByNeighbours(_ witness: Witness) -> Bool {
    let open = openGroups(for: witness)
    guard !open.isEmpty else { return false }
    let neighbours = neighbours(witness)
    let known = groups.filter { $0.printsZone && $0.origin != nil }.compactMap(\.mainOffset).distinct
    var settled: [(Int, [Int64], [TimeBracket?])] = []
    for group in open {
      let brackets = brackets(of: groups[group], witness, neighbours)
      // Lines that only precede or follow the known ones may be of any time, so a zone that nearly fits proves nothing.
      let isEnclosed: Bool =
        witness != .source
        || groups[group].marks.contains { neighbours?.before($0) != nil && neighbours?.after($0) != nil }
      // Neither does it for one pasted block between two lines of another source.
      let isOneBlock: Bool = witness == .input && Set(groups[group].marks.map { neighbours?.before($0) }).count == 1
      let mayBeOff: Bool = isEnclosed && !isOneBlock
      if let offsets = vote(groups[group], brackets, witness, preferred: [0] + known, mayBeOff: mayBeOff) {
        settled.append((group, offsets, brackets))
      }
    }
    for (group, offsets, brackets) in settled {
      let isAssumed = isAnchorAssumed && offsets == [0]
      settle(group, offsets: offsets, origin: isAssumed ? .assumed : .inferred, brackets: brackets)
    }
    return !settled.isEmpty
  }

  /// The groups that are not settled, and for which there are known times of this kind.
  private func openGroups(for witness: Witness) -> [Int] {
    let open = groups.indices.filter { groups[$0].origin == nil }
    switch witness {
    case .line: return groups.contains(where: \.isOuter) ? open : []
    case .partner: return sameInstants.isEmpty ? [] : open
    case .source:
      let settled = Set(groups.lazy.filter { $0.origin != nil }.map(\.source))
      return open.filter { settled.contains(groups[$0].source) }
    case .input: return open
    }
  }

  private func vote(
    _ group: StampGroup,
    _ brackets: [TimeBracket?],
    _ witness: Witness,
    preferred: [Int64],
    mayBeOff: Bool
  ) -> [Int64]? {
    var allowed: [TimeBracket] = []
    for (mark, bracket) in zip(group.marks, brackets) {
      guard let bracket, let stamp = stamp(mark, group) else { continue }
      let wall = stamp.wallTime(near: bracket.middle)
      allowed.append(TimeBracket(wall - bracket.upper, wall - bracket.lower))
    }
    guard !allowed.isEmpty else { return nil }
    // Where sources are listed one after the other, neighbouring lines say little.
    if witness == .input, allowed.count(where: \.isSharp) * 2 < allowed.count { return nil }
    if !group.isOpen { return [0] }
    let winners = ZoneVotes(allowed: allowed).winners(preferred: preferred, mayBeOff: mayBeOff)
    return winners.isEmpty ? nil : winners
  }

  /// For each mark, the range in which its time must be.
  private func brackets(of group: StampGroup, _ witness: Witness, _ neighbours: Neighbours?) -> [TimeBracket?] {
    let collector = table.collector(ofInput: table.inputOfSource[group.source])
    let ahead = corrections[group.isOuter ? collector : group.source]
    switch witness {
    case .line:
      let shift = ahead - corrections[group.isOuter ? group.source : collector]
      return group.marks.map { mark in
        let other = group.isOuter ? table.marks[mark].ownTime : table.marks[mark].outerTime
        return other.map { TimeBracket($0 + shift, $0 + shift) }
      }
    case .partner:
      return group.marks.map { mark in
        guard !group.isOuter, let partner = partners[mark], let time = trueTime(partner) else { return nil }
        return TimeBracket(time + ahead, time + ahead)
      }
    case .source: return neighbours.map { brackets(of: group, inSource: $0) } ?? []
    case .input:
      return group.marks.map { mark in
        guard let before = neighbours?.before(mark).flatMap(trueTime),
          let after = neighbours?.after(mark).flatMap(trueTime)
        else { return nil }
        return TimeBracket(before + ahead, after + ahead)
      }
    }
  }

  /// The known times of the same source on either side; before the first and after the last one, only near lines count.
  private func brackets(of group: StampGroup, inSource neighbours: Neighbours) -> [TimeBracket?] {
    func time(_ mark: Int?) -> Int64? { mark.flatMap { table.marks[$0].time } }
    let between = group.marks.map { mark in
      time(neighbours.before(mark)).flatMap { from in time(neighbours.after(mark)).map { TimeBracket(from, $0) } }
    }
    // That near lines are near in time is only a guess: an hour's silence would be taken for the start of summer time.
    guard !between.contains(where: { $0?.isSharp == true }) else { return between }
    return zip(group.marks, between).map { mark, bracket in
      guard bracket == nil, let near = neighbours.before(mark) ?? neighbours.after(mark), let known = time(near),
        neighbours.steps(near, mark) <= 5
      else { return bracket }
      return TimeBracket(known, known + (near < mark ? 120_000 : -120_000))
    }
  }

  /// The time corrected by the clock's offset, if that is known already.
  private func trueTime(_ mark: Int) -> Int64? {
    if let own = table.marks[mark].ownTime { return own - corrections[table.marks[mark].source] }
    return table.marks[mark].outerTime.map { $0 - corrections[table.collector(ofInput: table.marks[mark].input)] }
  }

  /// The nearest marks with a known time; nil for witnesses that need none.
  private func neighbours(_ witness: Witness) -> Neighbours? {
    guard witness == .source || witness == .input else { return nil }
    return Neighbours(of: table, bySource: { _ in witness == .source }, isKnown: { table.marks[$0].time != nil })
  }
}
