import Model

/// What an all-clear says about the members, and what it only presumes.
struct AllClear {
  /// What no line shows, as a sentence.
  private let presumption: String?
  /// Who does what, as a sentence.
  let standing: String

  init(_ end: EndState) {
    // Without a cluster manager no member is the leader, but the only server is the one that takes the writes.
    let followers = end.members.count == 1 && end.doWritesWork ? [] : end.members.filter { $0.part == .follower }
    let standbys = followers.filter { $0.server?.value != .primary && !$0.isReplicationShown }.map(\.name)
    let clauses = [
      end.doWritesWork && end.writes?.basis != .shown ? "clients can write" : nil,
      standbys.isEmpty ? nil : "\(listText(standbys)) \(standbys.count == 1 ? "replicates" : "replicate")",
    ].compactMap(\.self)
    let named = followers.filter(\.isNamed)
    let roles = [
      end.service,
      clause(named.filter { $0.state == .streaming && $0.isReplicationShown }.map(\.name), "streams", "stream"),
      clause(named.map(\.name).filter(standbys.contains), "probably replicates", "probably replicate"),
    ]
    standing = roles.compactMap(\.self).joined(separator: "; ") + "."
    presumption = clauses.isEmpty ? nil : "Presumed, not shown: \(clauses.joined(separator: "; "))."
  }

  func words(_ clause: String) -> Wording {
    var words = Wording(clause + "." + (presumption.map { " " + $0 } ?? ""))
    words.presumption = presumption
    return words
  }
}
