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

  /// The lines that state that row; nil for a silence.
  var statement: TimelineRow.Statement? {
    switch code {
    case _ where isOfWholeStack: nil
    case .containerStopped: .init(kinds: [.runtimeExited], member: member)
    case .backendCrash: .init(kinds: [.serverBackendCrashed, .serverResettingSessions], member: member)
    case .outOfMemory: .init(kinds: [.faultOutOfMemory], member: member)
    case .diskFull: .init(kinds: [.faultDiskFull], member: member)
    case .patroniStopped: .init(kinds: [.agentStopping, .runtimeStateChanged], member: member, reach: 3)
    case .operatorSwitchover, .operatorFailover: .init(kinds: [.operatorRequested])
    case .operatorRestart: .init(kinds: [.serverShutdownRequested], member: member)
    case .proxyRestart: .init(kinds: [.proxyStopping, .runtimeExited], lines: evidence)
    case .poolerRestart: .init(kinds: [.poolerStopping, .runtimeExited], lines: evidence)
    case .connectionsExhausted: .init(kinds: [.faultConnectionsExhausted])
    default: nil
    }
  }
}

extension Risk {
  /// The first and the last row of a lasting trouble.
  var words: (beginning: String, end: String) {
    switch code {
    case .archiving: ("WAL archiving fails on \(subject)", "WAL archiving no longer fails")
    case .subscription: ("a subscription fails on \(subject)", "the subscription no longer fails")
    case .wraparound: ("\(subject) warns of transaction ID wraparound", "the warnings end")
    case .damage: ("\(subject) finds damaged data", "the errors about damaged data end")
    case .storage: ("the disk of \(subject) reports errors", "the disk's errors end")
    case .slot: ("the replication slot \(subject) is lost", "the slot's errors end")
    case .replay: ("replay is paused on \(subject)", "replay goes on")
    case .configuration: ("\(subject) finds errors in its configuration", "the configuration's errors end")
    case .dcsMember: ("\(subject) stops, or is cut off", "\(subject) is back")
    case .dcsContact: ("\(subject) loses contact with the DCS", "\(subject) reaches the DCS again")
    case .route: ("the proxy keeps \(subject) marked DOWN", "the proxy marks \(subject) UP")
    case .entrance: ("\(subject) stops", "\(subject) runs again")
    case .repeatedError, .noAllClear: ("\(subject) logs the error for the first time", "the errors end")
    }
  }
}
