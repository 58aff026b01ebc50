import Model

extension LostWrites {
  /// An old primary that leads again, and had not rejoined before, has brought its own writes back.
  mutating func allowForReturn(about facts: IncidentFacts) {
    guard verdict == .confirmed, let change = facts.draft.changes.only else { return }
    let member: String = change.oldPrimary
    let laterTerms: ArraySlice<LeaderTerm> = facts.tracks.leadership.terms.after(change.acquiredAt)
    guard let back = laterTerms.first(where: { $0.member == member }) else { return }
    let meanwhile = Window(from: change.acquiredAt, to: back.from)
    let hasStreamed: Bool =
      facts.tracks.replication[member]?.lastingStream(after: change.acquiredAt).map(meanwhile.contains) == true
    guard !hasStreamed, !facts.has(.newData, of: member, in: meanwhile) else { return }
    (verdict, lower) = (.possible, nil)
    explanation +=
      " \(member) led again at \(back.from.timeOfDay.prefix(8)), and no line shows a rewind before that."
      + " Look for the rows before you restore them."
  }
}
