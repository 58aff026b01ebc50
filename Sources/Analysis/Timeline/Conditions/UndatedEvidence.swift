import Algorithms
import Model

extension Conditions {
  package var undatedLandmarks: UndatedLandmarks {
    let routes = tracks.proxies.undated
    let restarts = routes.source.flatMap { onlyLog(of: .proxy) == $0 ? routes.restarts : nil } ?? []
    return UndatedLandmarks(losses: routes.losses.map(undatedEvidence), restarts: restarts.map(undatedEvidence))
  }

  /// Only for the list of events.
  @_spi(Story) public var undatedEvents: [Occurrence] { log.undated.lines }

  func undatedEvidence(_ line: Event) -> Evidence { log.evidence(line, at: nil) }
}
