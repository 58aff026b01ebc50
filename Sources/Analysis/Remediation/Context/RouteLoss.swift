import Diagnosis
import Model

/// Why a proxy took the leader out of its backend for writes.
enum RouteLoss: Equatable {
  /// Somebody put the server into maintenance.
  case disabled
  /// The health check connected and got no answer in time, so the network is not at fault.
  case unanswered
  case other

  /// Nil if the proxy has a server for writes at the end of the log.
  init?(of leader: String?, in observations: Observations) {
    let proxies = observations.tracks.proxies
    guard observations.tracks.routes.withoutServer.contains(where: { $0.window.to == nil }) else { return nil }
    let down = leader.flatMap { proxies.lastChange(forWritesTo: $0) }.flatMap { $0.isUp ? nil : $0.by }
    if down?.reason == .maintenance {
      self = .disabled
    } else if let down, down.shows(.checkAsked), down[.status]?.contains("timeout") == true {
      self = .unanswered
    } else {
      self = .other
    }
  }
}
