import Model

extension Conditions {
  /// Whether a disturbance lasts only because its programs were told to stop, and none has been started since.
  package func isPlannedStop(_ disturbance: Disturbance) -> Bool {
    guard disturbance.window.to == nil, let first = disturbance.evidence.first else { return false }
    switch disturbance.kind {
    case .stackStop:
      let stops: [Occurrence] = disturbance.evidence.filter { $0.member != nil }
      return disturbance.isPresumedStop || stops.allSatisfy(isLastingCleanStop)
    case .replicaTrouble: return isLastingCleanStop(first)
    case .poolerDown, .proxyRestart: return first.kind == .poolerStopping || first.kind == .proxyStopping
    default: return false
    }
  }

  private func isLastingCleanStop(_ line: Occurrence) -> Bool {
    let isClean: Bool =
      switch line.kind {
      case .serverShutdownRequested: line.mode != .immediate
      case .serverShutDown: shutdownRequest(before: line).map { $0.mode != .immediate } ?? false
      case .agentStopping: true
      case .runtimeExited: line.integer(.code) == 0
      default: false
      }
    let later = Window(from: line.at + Slack.tick, to: nil)
    return isClean && !log.occurrences.contains(StackStopFinder.startKinds, member: line.member, in: later)
  }

  private func shutdownRequest(before end: Occurrence) -> Occurrence? {
    let before = Window(from: end.at - Horizon.recent, to: end.at)
    return log.occurrences.last(.serverShutdownRequested, member: end.member, in: before)
  }
}
