import Model

/// Finds out which members of a listing wrote the logs that name no member, by what both say of their servers.
///
/// People paste a server's log under a heading or from a file, and below it the output of `patronictl list`.
struct ListedNodes {
  /// The listed member for each name of a log, as far as there is only one that fits.
  private(set) var memberOfLog: [String: String] = [:]

  /// `logs` are the names of the logs without a member's name, and `owner` returns the one that an event belongs to.
  init(_ events: [TimedEvent], logs: Set<String>, owner: (Event) -> String?) {
    var listed: [String: Event] = [:]
    var facts: [String: Facts] = [:]
    for event in events.lazy.map(\.event) {
      if event.kind == .clusterListed { listed = [:] }
      if event.kind == .clusterMemberListed, let member = event[.member] { listed[member] = event }
      guard let log = owner(event), logs.contains(log) else { continue }
      facts[log, default: Facts()].add(event)
    }
    for member in listed.keys where !logs.contains(member) {
      // Compose puts the project's name before that of a service, and `-1` after it.
      let containers: Set<String> = logs.filter { log in
        listed[log] == nil && (log.isContainer(ofSource: member) || log.isContainer(ofSource: member + "-1"))
      }
      if let log = containers.only, member.count > memberOfLog[log]?.count ?? 0 { memberOfLog[log] = member }
    }
    // A name in the listing needs no guess.
    guard memberOfLog.isEmpty, listed.keys.allSatisfy({ !logs.contains($0) }) else { return }
    var rest = listed
    func match(_ fits: (Facts) -> Bool, _ isMeant: (Event) -> Bool) {
      guard let log = facts.filter({ memberOfLog[$0.key] == nil && fits($0.value) }).only?.key,
        let member = rest.filter({ isMeant($0.value) }).only?.key
      else { return }
      memberOfLog[log] = member
      rest[member] = nil
    }
    // Match the leader, a stopped server and a standby in turn; one log and one member left over belong together.
    let leader = listed.filter { $0.value.statedRole == .leader }.min { $0.key < $1.key }?.value
    match({ $0.timeline != nil && $0.timeline == leader?[.timeline] && !$0.isDown }, { $0.statedRole == .leader })
    match(\.isDown) { [.stopped, .startFailed, .crashed].contains($0.state) }
    match(\.isStandby) { $0.statedRole != .leader && $0.statedRole != .standbyLeader }
    if !memberOfLog.isEmpty { match({ _ in true }, { _ in true }) }
  }

  /// What a log says of its server.
  private struct Facts {
    /// Whether it had stopped or did not start.
    var isDown = false
    /// Whether it replicates, or tries to.
    var isStandby = false
    /// The timeline that it was promoted to.
    var timeline: String?

    mutating func add(_ event: Event) {
      switch event.kind {
      case .serverShutDown, .serverStartFailed: isDown = true
      case .serverReady, .serverReadyReadOnly, .replicationStreaming: isDown = false
      case .timelineSelected: timeline = event[.timeline]
      default: break
      }
      switch event.kind {
      case .serverReady, .timelineSelected: isStandby = false
      case .replicationStreaming, .replicationWALMissing, .recoveryStandbyEntered, .timelineDiverged:
        if event.statedRole != .upstream { isStandby = true }
      default: break
      }
    }
  }
}
