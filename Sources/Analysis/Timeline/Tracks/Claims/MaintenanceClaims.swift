import Algorithms
import Model

extension Track<Bool> {
  init(maintenanceIn occurrences: Occurrences, coverage: LogCoverage) {
    let orders: Set<EventKind> = [
      .agentHeartbeat, .agentPauseChanged, .clusterMaintenanceListed, .operatorCommand, .operatorAnswered,
    ]
    let lines = occurrences.all.drop { Self.isPaused(after: $0) != true }.filter {
      $0[.paused] != nil || orders.contains($0.kind)
    }
    self.init(
      lines,
      in: coverage.reach,
      lifetime: { _ in .bridges(.infinity) },
      claim: { Self.isPaused(after: $0).map { .found($0) } }
    )
  }

  private static func isPaused(after line: Occurrence) -> Bool? {
    switch line.kind {
    case .agentPauseChanged: line.state == .paused
    case .clusterMaintenanceListed: true
    case .operatorCommand, .operatorAnswered:
      line.state != .failed && [.pause, .resume].contains(line.action) ? line.action == .pause : nil
    case .agentHeartbeat: line[.paused] != nil
    default: line[.paused] == nil ? nil : true
    }
  }
}
