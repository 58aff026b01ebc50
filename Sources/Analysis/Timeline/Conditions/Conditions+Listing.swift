import Model

extension Conditions {
  public var listing: ClusterListing? { ClusterListing(log.occurrences) }

  /// Whether a member's last row comes after a line, and shows that the member leads, streams or has caught up.
  func isListedAsHealthy(_ member: String, after line: Occurrence) -> Bool {
    guard let row = log.occurrences.last(.clusterMemberListed, member: member), row.index > line.index else {
      return false
    }
    let leads = row.statedRole == .leader && row.state == .running && row.action != .promote
    return leads || row.state == .streaming || listing?.hasCaughtUp(row) == true
  }

  /// The number of rows of `patronictl history`.
  public var listedPromotions: Int { log.occurrences.of(.clusterHistoryListed).count }

  /// A clause about a member's pod that kept failing at some time that the log covers.
  public var pastBackOff: String? {
    let minutes = log.lastAt.seconds(since: log.firstAt) / 60
    return log.occurrences.of(.runtimeFailedEarlier).last { line in
      guard let age = line[.value], isNamedLikeMember(line[.name] ?? "") else { return false }
      let unit: Double = age.contains("d") ? 1440 : age.contains("h") ? 60 : 1
      return (Double(age.prefix(while: \.isNumber)) ?? 0) * unit <= minutes
    }.map { "; the pod \($0[.name] ?? "") kept failing until \($0[.value] ?? "") before its events were listed" }
  }

  /// Whether a pod's name differs from a member's in its number at most.
  public func isNamedLikeMember(_ pod: String) -> Bool {
    func stem(_ name: String) -> String { String(name.reversed().drop(while: \.isNumber)) }
    return log.directory.members.contains { stem($0) == stem(pod) }
  }
}
