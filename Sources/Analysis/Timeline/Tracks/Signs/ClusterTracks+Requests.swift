import Model

extension ClusterTracks {
  /// Whether a request can be about a member: it names that member, or none whose log is here.
  ///
  /// A command may call a member by the name of its container or host.
  package func mayConcern(_ request: Occurrence, _ member: String?) -> Bool {
    guard let named = request.member, let member, named != member else { return true }
    return request.role == .operation && !log.isHeard(named)
  }

  /// The copies that replaced a member's data: `replica has been created` after `Removing data directory`.
  package var rebuilds: [Occurrence] {
    log.occurrences.of(.cloneSucceeded).filter { copy in
      let removal: Occurrence? = log.occurrences.last(.cloneDataRemoved, member: copy.member, in: .upTo(copy.at))
      guard let removal else { return false }
      return log.occurrences.contains(.serverShutDown, .agentHeartbeat, member: copy.member, in: .upTo(removal.at))
    }
  }

  /// The first order to restart this member.
  package func restartOrder(for member: String?, in window: Window) -> Occurrence? {
    let orders: [Occurrence] = log.occurrences.of(.operatorRequested, .operatorCommand, .agentRestart, in: window)
      .filter(Sign.restartOrder.fits)
    return orders.first { $0.member == member } ?? orders.first { mayConcern($0, member) }
  }
}
