import Model

/// What the report knows about the cluster before the check.
extension Report {
  /// The promotions after the end of the report, from Patroni's history.
  ///
  /// None if the report has neither a timeline nor a time.
  func promotionsSince(_ history: [HistoryEntry]) -> [HistoryEntry] {
    if let timeline = cluster.timelineAtEnd { return history.filter { $0.from >= timeline } }
    guard let last = input.lastAt else { return [] }
    return history.filter { $0.at.map { $0 > last } ?? false }
  }

  /// How many timelines the leader is ahead of the report; negative if it is behind, nil if either is unknown.
  func timelinesSince(_ leader: ObservedLeader) -> Int? {
    guard let then = cluster.timelineAtEnd, let now = leader.timeline else { return nil }
    return now - then
  }

  /// `patronictl` with the configuration file that the report's commands use.
  var patronictl: String {
    for command in incidents.flatMap(\.remediation).flatMap({ $0.commands + $0.verify }) {
      let words = command.split(separator: " ")
      guard let index = words.firstIndex(of: "patronictl"), words[0] != "#", !words.contains("--entrypoint"),
        !words[..<index].joined().contains(where: "\"'(".contains)
      else { continue }
      return words.prefix(index + (words.dropFirst(index + 1).first == "-c" ? 3 : 1)).joined(separator: " ")
    }
    return "patronictl"
  }
}
