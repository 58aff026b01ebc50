import Algorithms
import Model

extension ConcernReader {
  /// A primary without a renewed lock, or a paused cluster.
  var unmanagedLeader: String? {
    let last = observations.primaryWithoutLock
    if last?.reason == .paused, let member = last?.member, let leader, leader != member {
      return "\(member) runs as primary without the leader lock, and \(leader) may be a primary, too"
    }
    if let last {
      return "\(last.member ?? "the primary") stays primary without a renewed leader lock"
    }
    return observations.isPaused ? "the cluster is paused: no standby takes over automatically" : nil
  }

  var regainedLock: String? {
    guard let lock = observations.leadership.terms.last?.began, lock.reason == .alreadyPrimary, let name = lock.member
    else { return nil }
    return "\(name) had no leader lock before \(lock.at.timeOfDay), and the log does not show why"
  }

  var secondPromotion: String? {
    guard let lock = promotion(after: .leader), let name = lock.member else { return nil }
    return "\(name) had to be promoted again at \(lock.at.timeOfDay), and the log does not show why"
  }

  /// A time longer than `ttl` in which nobody showed the lock, and after which the leader had to take it anew.
  var expiredLock: String? {
    let pauses = observations.lock.shown.adjacentPairs().filter {
      $0.state != .free && $1.began?.marks(.lockTaken) == true
    }
    guard let (before, after) = pauses.last, let end = before.to, after.from > end + observations.timing.ttl else {
      return nil
    }
    return "no line shows who led from \(end.timeOfDay) to \(after.from.timeOfDay)"
  }

  /// The line in which the last leader promotes its server although it had the lock already, in the given role.
  func promotion(after role: StatedRole) -> Occurrence? {
    guard let term = observations.leadership.terms.last, let lock = term.began, lock.reason == .held,
      !term.isStandbyLeader
    else { return nil }
    return observations.agents[term.member]?.role(before: lock) == role ? lock : nil
  }

}
