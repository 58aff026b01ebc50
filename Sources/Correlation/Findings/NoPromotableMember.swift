import Model

extension FindingDetectors {
  /// Why a member was not promoted, and the line that says so.
  private typealias Refusal = (member: String, words: String, by: Occurrence)

  var noPromotableMember: Finding? {
    guard facts.change == nil, facts.kind == .primaryOutage || isStoreBack else { return nil }
    // A former leader that refuses to take the lock again is a candidate like the others.
    let isLeaderRefused = facts.oldPrimary.map { !facts.of(.candidateRefused, member: $0).isEmpty } ?? true
    let old = isLeaderRefused ? nil : facts.oldPrimary
    let refusals = facts.directory.members.filter { $0 != old }.compactMap {
      ownRefusal(of: $0) ?? reportedRefusal(of: $0)
    }
    // A member's own word is worth more than what others say about it.
    guard refusals.contains(where: { $0.by.kind == .candidateRefused }) else { return nil }
    let lines = refusals.prefix(5).map(\.by)
    return facts.finding(.noPromotableMember, .critical, member: refusals.only?.member, by: lines) {
      "No member took over: " + refusals.map { $0.words }.joined(separator: "; ") + "."
    }
  }

  /// Whether the members reach the DCS again, read there that nobody leads, and still do not take over.
  private var isStoreBack: Bool {
    guard facts.kind == .dcsOutage, facts.status == .ongoing else { return false }
    let lost = facts.of(.dcsUnreachable, .leaderRenewFailed).last?.index ?? -1
    return facts.of(.candidateRefused).filter { $0.index > lost }.count >= 2
  }

  /// What the member says about itself: the most specific reason, else that it gives none.
  private func ownRefusal(of member: String) -> Refusal? {
    let refused = facts.of(.candidateRefused, member: member).filter {
      $0.reason != "waiting" && $0.reason != "lost_race"
    }
    guard let first = refused.first else { return nil }
    for reason in Self.relevant {
      if let line = refused.first(where: { $0.reason == reason }) { return (member, words(of: member, line), line) }
    }
    let only = synchronousStandbys.flatMap { names -> String? in
      guard !names.contains(member), member != facts.oldPrimary else { return nil }
      return names.isEmpty ? "there was none" : "only \(names.joined(separator: ", "))"
    }
    let words =
      only.map { "\(member) was not a synchronous standby (\($0))" }
      ?? "\(member) does not try to become leader, and the log does not say why"
    return (member, words, first)
  }

  /// What others say about a member: that it is not fit, or that it does not answer.
  private func reportedRefusal(of member: String) -> Refusal? {
    let about = facts.of(.candidatePeerRefused, .candidatePeerUnreachable).filter { line in
      line[.member].flatMap(facts.directory.canonical) == member
    }
    guard let line = about.first(where: { $0.kind == .candidatePeerRefused }) ?? about.last else { return nil }
    let isRefused = line.kind == .candidatePeerRefused
    return (member, isRefused ? words(of: member, line) : "\(member) could not be reached", line)
  }

  /// Reasons that say more than that another member is healthier, the most specific first.
  private static let relevant = [
    "lag", "timeline", "tag", "not_allowed", "watchdog", "sync", "no_position", "quorum", "pre_promote", "paused",
    "primary_alive", "peer_ahead", "priority",
  ]

  private func words(of member: String, _ line: Occurrence) -> String {
    let other = line[.member] ?? "another member"
    switch line.reason {
    case "lag": return "\(member) is too far behind"
    case "timeline":
      let timelines = line[.oldTimeline].flatMap { old in
        line[.timeline].map { " (\(old), while the cluster is on \($0))" }
      }
      return "\(member)'s timeline is too old\(timelines ?? "")"
    case "tag", "not_allowed": return "\(member) is tagged not to be promoted"
    case "watchdog": return "\(member)'s watchdog does not work"
    case "sync": return "\(member) is not a synchronous standby"
    case "no_position": return "\(member) does not report its WAL position"
    case "quorum": return "\(member) does not get enough answers for a failover in quorum mode"
    case "pre_promote": return "\(member)'s pre_promote script failed"
    case "paused": return "\(member) is not promoted while the cluster is paused"
    case "primary_alive": return "\(member) sees that \(other) still runs as primary"
    case "peer_ahead": return "\(member) has less WAL than \(other)"
    case "priority": return "\(member) has a lower failover_priority than \(other)"
    default: return "\(member) is not fit to lead"
    }
  }

  /// The last synchronous standbys that the leader named before it was lost.
  private var synchronousStandbys: [String]? {
    let before = Window(from: Window.always.from, to: facts.milestones.faultAt ?? facts.start)
    let last = facts.occurrences.last(.replicationSyncChanged, in: before)
    if let last, last.reason == "removed" || last.reason == "narrowed" && last[.members] == nil { return [] }
    guard let last, last.reason != "disabled", let members = last[.members] else { return nil }
    let names = members.split { ", '\"[]".contains($0) }.map(String.init)
    return names.isEmpty || names == ["*"] ? nil : names
  }
}
