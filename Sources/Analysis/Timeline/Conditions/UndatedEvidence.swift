import Algorithms
import Model

extension Conditions {
  package var undatedLandmarks: UndatedLandmarks {
    let routes = tracks.proxies.undated
    return UndatedLandmarks(losses: routes.losses.map(undatedEvidence), restarts: routes.restarts.map(undatedEvidence))
  }

  /// Only for the list of events.
  @_spi(Story) public var undatedEvents: [Occurrence] { log.undated.lines }

  func undatedEvidence(_ line: Event) -> Evidence { log.evidence(line, at: nil) }
}
