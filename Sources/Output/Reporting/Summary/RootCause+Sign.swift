import Model

extension RootCause {
  var isOfDCS: Bool { [.dcsQuorumLost, .dcsUnreachable, .dcsSlow, .dcsFull].contains(code) }

  /// `member` is also nil for one unnamed server, so the evidence has to come from several logs.
  private var isOfWholeStack: Bool {
    member == nil && [.containerStopped, .patroniStopped, .hostLost].contains(code)
      && Set(evidence.map(\.source)).count > 1
  }

  /// The cause as a row of the timeline; of a guess, only what was seen.
  func sign(proxy: String) -> String? {
    let name = member ?? "a server"
    let place = member.map { " on \($0)" } ?? ""
    return switch code {
    case _ where isOfWholeStack: "everything stops"
    case .containerStopped: presumed == true ? "\(name) stops" : "\(name)'s container stops"
    case .hostLost: "\(name) is lost"
    case .postmasterCrash, .backendCrash: "PostgreSQL \(presumed == true ? "stops" : "crashes")\(place)"
    case .outOfMemory: "\(name) runs out of memory"
    case .diskFull: "\(name)'s disk is full"
    case .patroniStopped where presumed != true: "Patroni stops\(place)"
    case .patroniStalled, .patroniStopped: "Patroni falls silent\(place)"
    case .postgresStalled: "PostgreSQL hangs\(place)"
    case .networkPartition: member.map { "\($0) loses contact" }
    case .dcsQuorumLost, .dcsUnreachable, .dcsSlow, .dcsFull: "requests to the DCS fail"
    case .operatorSwitchover, .operatorFailover: "a change of leader is requested"
    case .operatorRestart: "\(name) is stopped on request"
    case .proxyRestart: "\(proxy) goes down"
    case .poolerRestart: "the pooler goes down"
    case .connectionsExhausted: "connections run out"
    default: nil
    }
  }
}
