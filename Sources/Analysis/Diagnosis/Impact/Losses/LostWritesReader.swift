import Model

/// Judges whether writes that were confirmed before a failover are missing after it.
///
/// Each logged client's lost writes are counted first. The servers' lines then speak for the other clients. `none`
/// always needs a proof, and its scope says for whom that holds.
final class LostWritesReader {
  let facts: IncidentFacts
  let present: Present?
  let change: LeadershipChange?
  let replayEnd: ReplayEnd?
  let fork: TimelineFork?

  var walBytes: Int? { fork?.discardedBytes }

  /// Each takes a pass over the incident, so the loss in further ones counts as unknown.
  private static let mostChanges = 16

  private init(facts: IncidentFacts, change: LeadershipChange?, present: Present? = nil) {
    (self.facts, self.change, self.present) = (facts, change, present)
    let next = facts.draft.changes.first { $0.acquiredAt > change?.acquiredAt ?? $0.acquiredAt }
    replayEnd = change.flatMap { ReplayEnd(at: $0, until: next?.acquiredAt ?? facts.window.to, in: facts.changes) }
    fork = change.map { facts.fork(of: $0.oldPrimary) }
  }

  /// Each change of the primary has its own loss; the incident tells the worst, and the last of equal ones.
  static func worst(in facts: IncidentFacts, present: Present?) -> LostWrites {
    let rows = RowCounts(facts: facts)
    let (shortfall, fall) = (rows.shortfall, rows.fall)
    let earlier = facts.draft.changes.dropLast()
    var all = ([facts.change] + earlier.prefix(mostChanges).map(Optional.some)).map {
      Self(facts: facts, change: $0, present: present).lostWrites(shortfall: shortfall, fall: fall)
    }
    // Lines that were cut out may tell of further writes, or of another change.
    let course = facts.draft.course
    let lastWrite = facts.tracks.clients.writesSucceeded.last(upTo: course.from)?.at
    let mayHaveCut = facts.tracks.coverage.mayHaveCut(in: Window(from: lastWrite ?? course.from, to: course.to))
    let isPartial = earlier.count > mostChanges || mayHaveCut
    if isPartial { all.append(Self(facts: facts, change: nil).unknown) }
    var worst = all.remove(at: all.indices.reduce(0) { all[$1].gravity > all[$0].gravity ? $1 : $0 })
    // Row counts cover the whole incident, while other counts cover one change.
    let isWhole = !isPartial && shortfall != nil && worst.ofLoggedClients?.clients.count == 1
    if !isWhole, all.contains(where: { $0.verdict != .none && $0.ofLoggedClients?.upper != 0 }) {
      worst.removeUpperBounds()
    }
    guard worst.verdict == .none else { return worst }
    guard worst.scope == .loggedClients, let back = Self.reversal(in: facts) else { return doubting(worst, in: facts) }
    return Self(facts: facts, change: facts.change).found(.unknown, by: [back.began].compactMap(\.self)) {
      "\(back.member) led again at \(back.from.timeOfDay) and may not have had the writes of the time between."
    }
  }

  /// After two primaries or discarded WAL, clients that lost nothing do not speak for the others.
  private static func doubting(_ none: LostWrites, in facts: IncidentFacts) -> LostWrites {
    let hadTwoPrimaries: Bool = facts.overlap?.isProven == true || facts.draft.has(.strayPrimary)
    let hasDiscardedWAL: Bool =
      none.scope == .loggedClients
      && facts.draft.changes.prefix(mostChanges).contains { Self(facts: facts, change: $0).mayHaveDiscardedCommits($0) }
    guard hadTwoPrimaries || hasDiscardedWAL else { return none }
    var lost: LostWrites = none
    (lost.verdict, lost.scope, lost.upper) = (hadTwoPrimaries ? .possible : .unknown, nil, nil)
    if hadTwoPrimaries { lost.explanation = "Whatever reached the second primary is lost." }
    return lost
  }

  /// A later term of a lost primary that has not caught up, so that a count of rows on its successor proves nothing.
  private static func reversal(in facts: IncidentFacts) -> LeaderTerm? {
    guard let last = facts.change else { return nil }
    let later = facts.tracks.leadership.terms.within(Window(from: last.acquiredAt + Slack.tick, to: facts.window.to))
    return later.first { term in
      guard let loss = facts.draft.changes.last(where: { $0.oldPrimary == term.member }), !loss.isPlanned,
        term.member != last.newPrimary
      else { return false }
      return facts.tracks.replication[term.member]?.lastingStream(after: loss.acquiredAt).map { $0 > term.from } ?? true
    }
  }

  private func lostWrites(shortfall: RowCounts.Shortfall?, fall: RowCounts.Shortfall?) -> LostWrites {
    if let anew = facts.recreation {
      return found(.possible, by: [anew]) {
        "\(anew.member ?? "A member") created a new cluster: what was written before is only in the old data or a backup."
      }
    }
    let clients = verdict(on: replayEnd?.losses ?? [], shortfall: shortfall)
    if let clients, shortfall?.missing ?? 0 > 0 { return clients }
    let fallen = shortfall == nil ? fall.map(verdict) : nil
    guard let change else {
      let judged = withoutChange
      if judged.verdict == .none || isUndecided { return judged }
      // A client that lost nothing does not speak for the others.
      return fallen ?? clients.flatMap { $0.verdict == .none && judged.verdict == .possible ? nil : $0 } ?? judged
    }
    if let fallen, fallen.lower ?? 0 > clients?.lower ?? 0 { return fallen }
    if let certain = takenBack(change) { return certain }
    // A commit that waits for its standby is confirmed late, so one write does not refute synchronous mode.
    let proofs = [cleanHandover(change), clients?.lower ?? 0 <= 1 ? synchronous(change) : nil].compactMap(\.self)
    if let sound = proofs.first(where: { $0.verdict == .none }) { return sound }
    // A proof that lacks a premise says why writes may be lost.
    let sign = signOfLoss(change) ?? proofs.first
    guard let clients else { return sign ?? unknown }
    return clients.lower ?? 0 > 0 ? clients : addingOtherClients(to: clients, by: sign, change)
  }

  /// The logged clients lost little or nothing, but others may have.
  private func addingOtherClients(to clients: LostWrites, by sign: LostWrites?, _ change: LeadershipChange)
    -> LostWrites
  {
    var lost = clients
    guard let sign else {
      if lost.verdict == .none, fork?.isSplit == true, walBytes == nil {
        lost.explanation += " Others' last writes may have reached only \(change.oldPrimary)."
      }
      return lost
    }
    lost = sign
    (lost.lower, lost.ofLoggedClients) = (clients.ofLoggedClients?.lower, clients.ofLoggedClients)
    lost.evidence = clients.evidence + sign.evidence
    return lost
  }

  /// A verdict with the least and the greatest number of lost writes, as far as they are known.
  func found(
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
      evidence: lines.map(facts.tracks.evidence)
    )
  }

  func noLoggedLoss(by lines: [Occurrence], _ proof: () -> String) -> LostWrites {
    var lost = found(.none, from: 0, to: 0, by: lines, proof)
    lost.scope = .loggedClients
    return lost
  }
}

extension LostWrites {
  var gravity: (Int, Int) {
    let order: [LostWritesVerdict] = [.none, .unknown, .possible, .confirmed]
    return (scope == .allClients ? -1 : order.firstIndex(of: verdict) ?? 0, lower ?? 0)
  }

  mutating func removeUpperBounds() {
    var losers = ofLoggedClients?.clients.filter { $0.lower > 0 } ?? []
    for index in losers.indices { losers[index].upper = nil }
    (upper, ofLoggedClients) = (nil, losers.isEmpty ? nil : LoggedLoss(losers))
  }
}
