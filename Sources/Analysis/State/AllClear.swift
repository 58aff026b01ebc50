import Model

/// The only way to `healthy` and `recovered`: no track ends in trouble.
struct AllClear {
  /// What no line shows, as a sentence.
  private let presumption: String?
  /// Who does what, as a sentence.
  let standing: String

  init?(_ end: EndState) {
    guard end.isAtWork, end.weaknesses.isEmpty else { return nil }
    let standbys = end.members.filter { $0.part == .follower && $0.server?.value != .primary && !$0.isReplicationShown }
      .map(\.name)
    let clauses = [
      end.doWritesWork && end.writes?.basis != .shown ? "clients can write" : nil,
      standbys.isEmpty ? nil : "\(listText(standbys)) \(standbys.count == 1 ? "replicates" : "replicate")",
    ].compactMap(\.self)
    let named = end.members.filter { $0.isNamed && $0.part == .follower }
    let roles = [
      end.service,
      clause(named.filter { $0.state == .streaming && $0.isReplicationShown }.map(\.name), "streams", "stream"),
      clause(named.map(\.name).filter(standbys.contains), "probably replicates", "probably replicate"),
    ]
    standing = roles.compactMap(\.self).joined(separator: "; ") + "."
    presumption = clauses.isEmpty ? nil : "Presumed, not shown: \(clauses.joined(separator: "; "))."
  }

  func verdict(_ status: VerdictStatus, _ clause: String) -> Verdict {
    var verdict = Verdict(status, clause + "." + (presumption.map { " " + $0 } ?? ""))
    verdict.presumption = presumption
    return verdict
  }
}
