import Algorithms
import Model

/// Judges whether writes that were confirmed before a failover are missing after it.
///
/// `none` needs a proof: all WAL received after a clean shutdown, a last replayed transaction after the last confirmed
/// write, or row counts after each outage that include every confirmed write.
struct LostWritesReader {
  let facts: IncidentFacts

  let change: LeadershipChange?

  /// Each takes a pass over the incident, so the loss in further ones counts as unknown.
  private static let mostChanges = 16

  /// Each change of the primary has its own loss; the incident tells the worst, and the last of equal ones.
  static func worst(in facts: IncidentFacts) -> LostWrites {
    let last = Self(facts: facts, change: facts.change).lostWrites()
    let order: [LostWritesVerdict] = [.none, .unknown, .possible, .confirmed]
    func gravity(_ lost: LostWrites) -> Int { lost.scope == .allClients ? -1 : order.firstIndex(of: lost.verdict) ?? 0 }
    let earlier = facts.draft.changes.dropLast()
    let start = earlier.count > mostChanges && last.verdict == .none ? Self(facts: facts, change: nil).unknown : last
    return earlier.prefix(mostChanges).reduce(start) { worst, change in
      guard worst.verdict != .confirmed else { return worst }
      let own = Self(facts: facts, change: change).lostWrites()
      return gravity(own) > gravity(worst) ? own : worst
    }
  }

  private func lostWrites() -> LostWrites {
    if let anew = facts.recreation {
      return found(.possible, by: [anew]) {
        "\(anew.member ?? "A member") created a new cluster: what was written before is only in the old data or a backup."
      }
    }
    let counted = countedRows()
    if let counted, counted.verdict == .confirmed { return counted }
    guard let change else {
      let judged = withoutChange
      return judged.verdict == .none || isUndecided ? judged : counted ?? judged
    }
    if let proven = takenBack(change) ?? cleanHandover(change) ?? synchronous(change) { return proven }
    let judged = counted ?? byLastTransaction(change)
    guard judged.verdict == .none else { return judged }
    return isUncounted(after: judged) ? unknown : doubted(judged, change)
  }

  /// Whether the client wrote on after a proof while it could reach two primaries, and its later counts do not add up.
  private func isUncounted(after proof: LostWrites) -> Bool {
    guard let overlap = facts.overlap, overlap.isProven, let proven = proof.evidence.compactMap(\.at).max(),
      let write = facts.clients.writesSucceeded.within(overlap.window).last, write.at > proven
    else { return false }
    return !areOwn(facts.clients.readsSucceeded.within(Window(from: proven, to: facts.window.to)))
  }

  /// The client in the log lost nothing, but WAL that was discarded may contain writes of other clients.
  private func doubted(_ judged: LostWrites, _ change: LeadershipChange) -> LostWrites {
    guard let bytes = walBytes, bytes > TimelineFork.shutdownCheckpointBytes else {
      var judged = judged
      if fork?.isSplit == true, walBytes == nil {
        judged.explanation += " Others' last writes may have reached only \(change.oldPrimary)."
      }
      return judged
    }
    var doubted = found(.possible, from: 0, by: fork?.evidence ?? []) {
      "\(judged.explanation) But \(bytesText(bytes)) of \(change.oldPrimary)'s WAL are not part of the new timeline, and "
        + "they may contain writes of other clients."
    }
    doubted.evidence = judged.evidence + doubted.evidence
    return doubted
  }

  /// Whether another member may still be promoted, so that even what has survived so far may be lost.
  private var isUndecided: Bool {
    let isLeaderFull = facts.kind == .saturation && facts.draft.has(.diskFull)
    return facts.status == .ongoing && ([.primaryOutage, .dcsOutage].contains(facts.kind) || isLeaderFull)
  }

  /// Without a visible failover, nothing is lost only if the leader is known, no new timeline began, and no other member
  /// had been a primary before.
  private var withoutChange: LostWrites {
    let leader = Unnamed.name(facts.leadership.leader(at: facts.start) ?? facts.leadership.terms.first?.member)
    // The lead may move in another incident while a replica is away.
    let next = facts.leadership.terms.after(facts.start).first { $0.member != leader }
    let own = Window(
      from: facts.window.from,
      to: [facts.window.to, next.map { $0.from - Slack.step }].compactMap(\.self).min()
    )
    // A leader that stepped down or was restarted begins a new timeline when it leads again.
    let forks = facts.observations.tracesOfChange(in: own, leader: leader, besidesItsPromotion: areAllHeard)
    if let ahead = facts.episode(.standbyAhead)?.last {
      return found(.possible, by: [ahead]) {
        "\(ahead.member ?? "A standby") has WAL that \(leader ?? "the primary") does not have; it may contain "
          + "confirmed writes."
      }
    }
    guard let leader, forks.isEmpty, facts.showsNoTakeover, facts.kind != .dcsOutage || !hasHole else {
      return found(.unknown, by: forks) {
        if facts.kind == .bootstrapFailure { return "The log does not show whether there had been a cluster before." }
        return facts.has(.divergence)
          ? "A new timeline had begun, and the log does not show whether all confirmed writes are on it."
          : "The log does not rule out that another member led in between."
      }
    }
    if let stray = facts.draft.all(.strayPrimary).first {
      return found(.unknown, by: stray.evidence) {
        "Whatever was written to \(stray.member ?? "the second primary") in that time is not on \(leader)."
      }
    }
    if isUndecided, !facts.isInStandbyCluster {
      return found(.unknown, from: 0) {
        "The newest writes may exist only on \(facts.oldPrimary ?? leader); promoting another member could lose them."
      }
    }
    return noLoss(for: .allClients) { "The primary did not change, so no writes were discarded." }
  }

  /// Whether there is a standby, and every member's agent logs before the incident and after the lock was taken again.
  private var areAllHeard: Bool {
    guard let back = facts.last(.lockTaken), facts.directory.members.count > 1 else { return false }
    return facts.directory.members.allSatisfy { member in
      let agent = facts.agents[member]
      return agent?.lastSign(upTo: facts.start) != nil && agent?.firstRound(after: back.at) != nil
    }
  }

  /// Whether nobody wrote a line for a part of the incident.
  private var hasHole: Bool {
    facts.coverage.gaps.contains { facts.start <= $0.upperBound && $0.lowerBound <= facts.end ?? facts.lastAt }
  }

  private var fork: TimelineFork? { change.map { facts.fork(of: $0.oldPrimary) } }
  private var walBytes: Int? { fork?.discardedBytes }

  /// A verdict with the least and the greatest number of lost writes, as far as they are known.
  private func found(
    _ verdict: LostWritesVerdict,
    from lower: Int? = nil,
    to upper: Int? = nil,
    by lines: [Occurrence] = [],
    _ explanation: () -> String
  ) -> LostWrites {
    LostWrites(
      verdict: verdict,
      lower: lower,
      upper: upper,
      walBytes: walBytes,
      explanation: Unnamed.capitalised(explanation()),
      evidence: lines.map(facts.observations.evidence)
    )
  }

  // MARK: - Proofs

  private func noLoss(for scope: LostWrites.Scope, by lines: [Occurrence] = [], _ proof: () -> String) -> LostWrites {
    var lost = found(.none, from: 0, to: 0, by: lines, proof)
    lost.scope = scope
    return lost
  }

  /// A replaced primary that takes the lock back without having been a standby has received nothing from its successor.
  private func takenBack(_ change: LeadershipChange) -> LostWrites? {
    guard let lock = change.acquired, lock.reason == .alreadyPrimary,
      let stale = facts.servers[change.newPrimary]?.writableSpans.last(upTo: lock.at),
      let successor = facts.servers[change.oldPrimary]?.writableSpans.last(upTo: lock.at),
      let began = successor.began, stale.from < successor.from, successor.from < lock.at - Slack.stamp
    else { return nil }
    return found(.possible, by: [began, lock]) {
      "\(change.newPrimary) took the lock back as a running primary, so it lacks whatever was written to "
        + "\(change.oldPrimary) after \(successor.from.timeOfDay)."
    }
  }

  /// The old primary shut down cleanly, and the standby received its WAL up to the end.
  private func cleanHandover(_ change: LeadershipChange) -> LostWrites? {
    guard let proof = facts.observations.cleanHandover(in: change),
      walBytes ?? 0 <= TimelineFork.shutdownCheckpointBytes
    else { return nil }
    return noLoss(for: .allClients, by: proof) {
      "\(change.oldPrimary) shut down cleanly, and \(change.newPrimary) had received all its WAL before it was promoted."
    }
  }

  /// The new primary had been a synchronous standby, so commits were confirmed only after they had reached it.
  private func synchronous(_ change: LeadershipChange) -> LostWrites? {
    // On a second primary, a session may have turned the wait off when its commits hung.
    guard facts.overlap?.isProven != true, let line = facts.observations.synchronousProof(of: change) else {
      return nil
    }
    return noLoss(for: .allClients, by: [line]) {
      "\(change.newPrimary) was a synchronous standby, so every confirmed commit had reached it."
    }
  }

  /// Compares the client's row counts before and after each outage; nil if one of them proves nothing and none a loss.
  private func countedRows() -> LostWrites? {
    let reads = facts.clients.readsSucceeded
    let outages = facts.writeOutages.reduce(into: [ClientOutage]()) { outages, next in
      // Too few reads in between prove nothing about either outage, so both count as one.
      if let end = outages.last?.firstGood, let start = next.lastGood,
        reads.after(index: end.index).before(index: start.index).count < 2
      {
        outages[outages.count - 1].firstGood = next.firstGood
      } else {
        outages.append(next)
      }
    }
    let counts = outages.indices.compactMap { index in
      let earlier = index > 0 ? outages[index - 1].firstGood : nil
      let later = index + 1 < outages.count ? outages[index + 1].lastGood : nil
      return rows(
        around: outages[index],
        in: reads.after(index: earlier?.index ?? -1).before(index: later?.index ?? .max)
      )
    }
    // A log may state counts whose sum is too large for an integer.
    let missing = counts.reduce(0) { $0 + min($1.missing, .max - $0) }
    if missing > 0 {
      let lines = counts.filter { $0.missing > 0 }.flatMap(\.lines)
      return found(.confirmed, from: missing, to: missing, by: lines) {
        "After the outage, a client counted \(missing) \(missing == 1 ? "row" : "rows") too few."
      }
    }
    guard counts.count == outages.count, let last = counts.last else { return nil }
    return noLoss(for: .loggedClients, by: last.lines) {
      "A client's row count after the outage includes its confirmed writes."
    }
  }

  /// How many confirmed writes the row counts after an outage lack, if only this client's writes change them.
  private func rows(around outage: ClientOutage, in reads: ArraySlice<Occurrence>)
    -> (missing: Int, lines: [Occurrence])?
  {
    guard let lastGood = outage.lastGood, let firstGood = outage.firstGood else { return nil }
    let (earlier, later) = (reads.before(index: lastGood.index), reads.after(index: firstGood.index))
    guard let before = earlier.last, let rowsBefore = before.integer(.total), areOwn(earlier.suffix(6)),
      let after = later.first, let rowsAfter = after.integer(.total), areOwn(later.prefix(6))
    else { return nil }
    let confirmed = facts.clients.writesSucceeded.after(index: before.index).before(index: after.index).count {
      !facts.clients.isByShape($0)
    }
    let missing = rowsBefore + confirmed - rowsAfter
    // More rows than this client wrote: others write too, and the counts prove nothing.
    return missing >= 0 ? (missing, [before, after]) : nil
  }

  /// Compares the last confirmed writes with the last transaction that the new primary had replayed.
  private func byLastTransaction(_ change: LeadershipChange) -> LostWrites {
    let window = Window(from: change.acquiredAt - Slack.step, to: facts.window.to)
    guard
      let line = facts.first(.lastCommit, of: change.newPrimary, in: window),
      let printed = line[.time].flatMap({ Instant(rfc3339: $0) })
    else { return unknown }
    let last = facts.observations.commitTime(printed: printed, by: change.oldPrimary)
    // Without the server's own line, only the lock shows from when on writes are on the new primary.
    let writable = facts.servers[change.newPrimary]?.writableSpans.first(after: change.acquiredAt - Slack.stamp)
    let until = writable?.began.flatMap { $0.marks(.writable) ? $0.at : nil } ?? change.acquiredAt
    let reported = facts.clients.writesSucceeded.before(index: firstLaterWrite(after: change)).within(
      Window(from: last.earliest - ClientTime.longestWait, to: until)
    )
    // Only a parser knows that a line tells of a row that was committed just then.
    let confirmed = reported.filter { !facts.clients.isByShape($0) }
    guard let newest = confirmed.last else {
      let later = reported.filter { $0.earliest.seconds(since: last.earliest) > Slack.step }
      guard later.count > 1, let end = later.last, !hasEnded(change, rightAfter: last.earliest) else { return unknown }
      return found(.possible, by: [line, end]) {
        "\(change.newPrimary)'s last replayed commit is from \(printed.timeOfDay), but a client reported successes until "
          + "\(end.at.timeOfDay)."
      }
    }
    let maybe = confirmed.filter { $0.latest.seconds(since: last.earliest) > Slack.answer }
    let surely = maybe.filter { write in
      write.earliest.seconds(since: last.latest) - facts.observations.mostAhead(write.source) > Slack.answer
    }
    let evidence = [line] + (surely.isEmpty ? maybe : surely).suffix(3)
    // If only one write is in doubt and the last replayed transaction has the same time, it is that write.
    let isSame =
      surely.isEmpty && maybe.count == 1
      && maybe.allSatisfy { $0.earliest <= last.earliest + Slack.echo && $0.uncertainty < Slack.stamp }
    var judged = verdict(surely.count...(isSame ? 0 : maybe.count), change.newPrimary, last: printed, by: evidence)
    // Further writes may be lost if the client's lines since that commit are not all there.
    if !facts.clients.showsEachWrite(in: Window(from: last.latest, to: newest.at)), judged.verdict != .none {
      judged.upper = nil
    }
    return judged.verdict != .none || isLast(newest, before: change, lastCommit: last.earliest) ? judged : unknown
  }

  /// Whether the old primary closed its port and fell silent, so that it confirmed no more, whatever a client's clock says.
  private func hasEnded(_ change: LeadershipChange, rightAfter commit: Instant) -> Bool {
    let end = commit + Slack.step
    guard let sign = facts.agents[change.oldPrimary]?.lastSign(upTo: change.acquiredAt), sign.at <= end,
      sign.at > commit - facts.timing.lateRound
    else { return false }
    return facts.episode(.unreachableUpstream, of: change.newPrimary, in: Window(from: commit, to: end))?.because(
      .refused
    ) != nil
  }

  /// Whether a write was the client's last one before the failover, and not only the last before its log breaks off.
  private func isLast(_ write: Occurrence, before change: LeadershipChange, lastCommit: Instant) -> Bool {
    guard facts.clients.showsEachWrite(in: Window(from: write.at + Slack.tick, to: write.at + Slack.tick)) else {
      return false
    }
    if facts.has(.failedWrite, in: Window(from: write.at, to: facts.window.to)) { return true }
    // A commit long after the write may be one of the client's own from a gap in its log.
    let goesOn = !facts.clients.writesSucceeded.after(index: write.index).isEmpty
    return goesOn
      ? lastCommit.seconds(since: write.latest) <= Slack.report
      : change.faultAt.seconds(since: write.latest) <= Slack.step
  }

  /// The position of the first write that ended the outage: whatever the clocks say, it is on the new primary.
  private func firstLaterWrite(after change: LeadershipChange) -> Int {
    let ends = facts.writeOutages.compactMap(\.firstGood)
    return ends.first { $0.at + Slack.stamp >= change.acquiredAt }?.index ?? .max
  }

  /// The verdict on a number of lost writes, if `member` had replayed all transactions up to `last`.
  private func verdict(_ lost: ClosedRange<Int>, _ member: String, last: Instant, by lines: [Occurrence]) -> LostWrites
  {
    let (lower, upper) = (lost.lowerBound, lost.upperBound)
    let replayed = "\(member) had replayed transactions up to \(last.timeOfDay)"
    if lower > 0 {
      let newer = "\(lower) confirmed \(lower == 1 ? "write is" : "writes are") newer"
      return found(.confirmed, from: lower, to: upper, by: lines) { "\(replayed), but \(newer)." }
    }
    if upper > 0 {
      return found(.possible, from: 0, to: upper, by: lines) {
        "\(replayed). The clocks are not precise enough to show whether the last confirmed write came before that."
      }
    }
    return noLoss(for: .loggedClients, by: lines) {
      "The last confirmed write is on \(member), which had replayed everything up to \(last.timeOfDay)."
    }
  }

  private var unknown: LostWrites {
    if let bytes = walBytes, bytes > TimelineFork.shutdownCheckpointBytes {
      return found(.possible, by: fork?.evidence ?? []) {
        "\(bytesText(bytes)) of the old primary's WAL are not part of the new timeline; the log does not show what they "
          + "contain."
      }
    }
    if let lag = facts.episode(.declinedElection, of: change?.newPrimary)?.because(.lag)?.last {
      return found(.possible, by: [lag]) {
        "\(lag.member ?? "The new primary") was promoted although it had lagged by more than maximum_lag_on_failover."
      }
    }
    if let change, let (broken, beat) = facts.observations.unreplicatedLead(before: change) {
      return found(.possible, by: [broken, beat]) {
        "\(change.newPrimary) had not replicated since \(broken.at.timeOfDay), and \(change.oldPrimary) still led at "
          + "\(beat.at.timeOfDay)."
      }
    }
    let shown = change.map(lastWAL) ?? []
    return found(.unknown, by: shown.map(\.by)) {
      shown.isEmpty
        ? "The log does not show whether the last confirmed writes reached the new primary."
        : Unnamed.capitalised(shown.map(\.clause).joined(separator: "; ")) + "."
    }
  }

  /// What the servers' own lines show of the end of the old timeline, by which a reader can look for lost writes.
  private func lastWAL(_ change: LeadershipChange) -> [(clause: String, by: Occurrence)] {
    let after = Window(from: change.acquiredAt - Slack.step, to: facts.window.to)
    var shown: [(clause: String, by: Occurrence)] = []
    if let line = facts.first(.lastCommit, of: change.newPrimary, in: after),
      let time = line[.time].flatMap({ Instant(rfc3339: $0) })
    {
      shown.append(("\(change.newPrimary)'s last replayed commit is from \(time.timeOfDay)", line))
      if let broken = change.brokenStream { shown.append(("its stream broke at \(broken.at.timeOfDay)", broken)) }
    }
    if let line = facts.first(.forkFound, of: change.oldPrimary, in: after), let lsn = line[.lsn] {
      shown.append(("pg_rewind found the fork on \(change.oldPrimary) at \(lsn)", line))
    }
    return shown
  }

  /// Whether the counts in a client's reads grow by its own writes only, so that they can be compared.
  private func areOwn(_ reads: some BidirectionalCollection<Occurrence>) -> Bool {
    reads.count >= 2
      && reads.adjacentPairs().allSatisfy { earlier, later in
        guard let before = earlier.integer(.total), let after = later.integer(.total) else { return false }
        let written = facts.clients.writesSucceeded.after(index: earlier.index).before(index: later.index)
        return after - before == written.count { !facts.clients.isByShape($0) }
      }
  }
}
