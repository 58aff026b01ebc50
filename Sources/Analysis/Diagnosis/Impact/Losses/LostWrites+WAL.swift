import Model

/// What `failscope check` has read from the members' WAL, which holds for all clients.
extension LostWrites {
  mutating func learn(from present: Present?, and earlier: [CountedLoss], about facts: IncidentFacts) {
    let read: DivergedWAL? = present.flatMap(facts.divergedWAL)
    defer { if let advice = read?.preparedText { explanation += " " + advice } }
    // A rewind or a rebuild removes the commits, or a part of them, and the leader may not have named their tables.
    if let kept = facts.keptCount(among: earlier), kept.commits ?? 0 >= read?.commits ?? 0,
      read?.knowsAsMuch(as: kept) != true
    {
      return learnCommits(kept, about: facts)
    }
    guard let read else { return }
    if read.hasCommits == true {
      learnCommits(read, about: facts)
    } else if read.isComplete || scope != .allClients {
      learnAbsence(read, under: LossPremises(facts: facts, present: present))
    }
  }

  private mutating func learnCommits(_ read: DivergedWAL, about facts: IncidentFacts) {
    let hasLoggedLoss = lower ?? 0 > 0
    let isSynchronous = read.wasSynchronous || facts.change.map(facts.wereCommitsSynchronous) == true
    if verdict == .none { evidence = [] }
    (wal, scope, explanation) = (read, nil, read.sentences)
    wal?.wasSynchronous = isSynchronous
    upper = read.isComplete && facts.draft.changes.count < 2 ? read.commits : nil
    guard hasLoggedLoss || !isSynchronous else {
      (verdict, lower) = (.possible, nil)
      explanation += " In synchronous mode, only a session that skipped the wait saw its commit confirmed."
      return
    }
    // With synchronous_commit off, a crash also loses commits that never reached the WAL.
    let counted = verdict == .confirmed ? lower ?? 0 : 0
    if counted > read.commits ?? 0 { upper = nil }
    (verdict, lower) = (.confirmed, max(counted, read.commits ?? 0))
  }

  private mutating func learnAbsence(_ read: DivergedWAL, under premises: LossPremises) {
    wal = read
    guard !read.isOutOfReach else { return }
    let (facts, absence) = (premises.facts, "\(read.member)'s WAL has no commit beyond the fork.")
    // Another primary's WAL is gone, or clients miss commits that never reached the WAL.
    guard let change = facts.draft.changes.only, lower ?? 0 == 0, facts.recreation == nil else {
      if read.isComplete { explanation += " " + absence }
      return
    }
    var judged = premises.verdict(on: .emptyWAL(read, change), absence)
    (judged.wal, judged.walBytes) = (read, walBytes)
    if judged.verdict == .none {
      self = judged
    } else if verdict == .possible, !read.isComplete {
      // What the log suggests is not refuted.
      if !explanation.contains(judged.explanation) { explanation += " " + judged.explanation }
    } else if scope != .allClients {
      if read.isComplete { judged.explanation += " Its WAL has no commit beyond the fork." }
      (judged.lower, judged.ofLoggedClients) = (ofLoggedClients?.lower, ofLoggedClients)
      self = judged
    }
  }
}

extension IncidentFacts {
  /// The count of this takeover, which its new leader and minute name; another fork has another timeline.
  fileprivate func keptCount(among counts: [CountedLoss]) -> DivergedWAL? {
    let keys: [String] = draft.changes.compactMap(\.key)
    let own: [DivergedWAL] = counts.filter { keys.contains($0.key) }.map(\.reading).filter { reading in
      guard keys.count == 1, let counted = reading.timeline, let logged = timelineIDs?.from else { return true }
      return counted == logged
    }
    return own.max { $0.commits ?? 0 < $1.commits ?? 0 }
  }

  /// Whether the log shows that commits waited for the standby that was promoted.
  func wereCommitsSynchronous(before change: LeadershipChange) -> Bool {
    let setting = changes.lastChange(of: "synchronous_commit", on: change.oldPrimary, upTo: change.acquiredAt)
    return changes.synchronousProof(of: change) != nil && CommitSettings.Wait(setting?.value ?? "on") == .standby
  }

  /// The reading that is about this incident, with the most commits if there are several.
  ///
  /// A standby may have a part of the lost commits, but only the old primary's WAL can show that there are none.
  fileprivate func divergedWAL(in present: Present) -> DivergedWAL? {
    guard let change else { return nil }
    let laterLeaders = tracks.leadership.terms.after(change.acquiredAt).map(\.member)
    let isLastChange = laterLeaders.allSatisfy { $0 == change.newPrimary }
    let readings = present.members.compactMap(\.wal).filter { read in
      let wasReplaced = draft.changes.contains { $0.oldPrimary == read.member }
      let hasRejoined = tracks.replication[read.member]?.lastingStream(after: change.acquiredAt) != nil
      guard wasReplaced else {
        return read.hasCommits == true && isLastChange && !hasRejoined && !ledEarlier(read.member)
      }
      return !hasRejoined && !laterLeaders.contains(read.member)
        && (isLastChange || read.timeline == timelineIDs?.from || read.hasCommits != false)
    }
    return readings.max { $0.commits ?? 0 < $1.commits ?? 0 }
  }

  /// Whether the member was replaced in an earlier incident, and has not replicated since.
  private func ledEarlier(_ member: String) -> Bool {
    guard let term = tracks.leadership.terms.last(where: { $0.member == member }) else {
      return false
    }
    return tracks.replication[member]?.lastingStream(after: term.from) == nil
  }
}
