import Model

extension FindingDetectors {
  /// Why a member was not promoted, and the line that says so.
  private typealias Refusal = (member: String, words: String?, by: Occurrence)

  var noPromotableMember: Finding? {
    guard facts.change == nil, facts.kind == .primaryOutage || isStoreBack else { return nil }
    // A former leader that refuses to take the lock again is a candidate like the others.
    let isLeaderRefused = facts.oldPrimary.map { facts.has(.declinedElection, of: $0) } ?? true
    let old = isLeaderRefused ? nil : facts.oldPrimary
    let refusals = facts.log.directory.members.filter { $0 != old }.compactMap {
      ownRefusal(of: $0) ?? reportedRefusal(of: $0)
    }
    // A member's own word is worth more than what others say about it.
    guard refusals.contains(where: { $0.by.member == $0.member }) else { return nil }
    let lines = refusals.prefix(5).map(\.by)
    return facts.finding(.noPromotableMember, .critical, member: refusals.only?.member, by: lines) {
      let silent = clause(refusals.filter { $0.words == nil }.map(\.member), "does not", "do not").map {
        "\($0) try to become leader, and the log does not say why"
      }
      return "No member took over: " + (refusals.map(\.words) + [silent]).compactMap(\.self).joined(separator: "; ")
        + "."
    }
  }

  /// Whether the members reach the DCS again, read there that nobody leads, and still do not take over.
  private var isStoreBack: Bool {
    guard facts.kind == .dcsOutage, facts.status == .ongoing else { return false }
    return facts.episode(.declinedElection)?.after(facts.episode(.storeDenial)?.last)?.atLeast(2) != nil
  }

  /// What the member says about itself: the most specific reason, else that it gives none.
  private func ownRefusal(of member: String) -> Refusal? {
    guard let refused = facts.episode(.declinedElection, of: member)?.unless(.waiting, .lostRace) else { return nil }
    // `Wal position of pg1 is ahead of my wal position`: the old primary was back by then, and the wait was over.
    let yields: Episode? = facts.oldPrimary.flatMap { refused.because(.peerAhead, .primaryAlive)?.about($0) }
    if yields != nil, facts.milestones.writableAt != nil { return nil }
    for reason in Self.relevant {
      if let line = refused.because(reason)?.first { return (member, words(of: member, line), line) }
    }
    let only = facts.synchronousStandbys(besides: member).map { names in
      names.isEmpty ? "there was none" : "only \(names.joined(separator: ", "))"
    }
    let words =
      only.map { "\(member) was not a synchronous standby (\($0))" }
    return (member, words, refused.first)
  }

  /// What others say about a member: that it is not fit, or that it does not answer.
  private func reportedRefusal(of member: String) -> Refusal? {
    if let line = facts.episode(.unfitPeer)?.about(member)?.first { return (member, words(of: member, line), line) }
    return facts.episode(.silentPeer)?.about(member).map { (member, "\(member) could not be reached", $0.last) }
  }

  /// Reasons that say more than that another member is healthier, the most specific first.
  private static let relevant: [Reason] = [
    .lag, .timeline, .tag, .notAllowed, .watchdog, .sync, .noPosition, .quorum, .prePromote, .paused,
    .primaryAlive, .peerAhead, .priority, .site,
  ]

  private func words(of member: String, _ line: Occurrence) -> String {
    let other = line[.member] ?? "another member"
    switch line.reason {
    case .lag: return "\(member) is too far behind"
    case .timeline:
      let timelines = line[.oldTimeline].flatMap { old in
        line[.timeline].map { " (\(old), while the cluster is on \($0))" }
      }
      return "\(member)'s timeline is too old\(timelines ?? "")"
    case .tag, .notAllowed: return "\(member) is tagged not to be promoted"
    case .watchdog: return "\(member)'s watchdog does not work"
    case .sync: return "\(member) is not a synchronous standby"
    case .noPosition: return "\(member) does not report its WAL position"
    case .quorum: return "\(member) does not get enough answers for a failover in quorum mode"
    case .prePromote: return "\(member)'s pre_promote script failed"
    case .paused: return "\(member) is not promoted while the cluster is paused"
    case .primaryAlive: return "\(member) sees that \(other) still runs as primary"
    case .peerAhead: return "\(member) has less WAL than \(other)"
    case .priority: return "\(member) has a lower failover_priority than \(other)"
    case .site: return "\(member) leaves the lead to the site \(line[.value] ?? "that Patroni prefers")"
    default: return "\(member) is not fit to lead"
    }
  }

}
