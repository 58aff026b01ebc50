import Model

/// What the calculation cannot answer: settings without effect, waits with slack, values that the log does not show.
struct UnansweredSettings: Sendable {
  let graph: WaitGraph
  let stop: WritesStop
  let replay: WaitReplay
  let hypotheses: [HypotheticalSetting]

  func sentences() -> [String] {
    let names = hypotheses.map(\.name)
    let bound = names.compactMap(sentence)
    let asked = Set(names)
    let doubts = graph.waits.flatMap { wait in
      asked.isDisjoint(with: wait.bound.settings) ? [] : replay.outcomes[wait.name]?.doubts ?? []
    }
    return (bound + doubts).distinct
  }

  private func sentence(about name: SettingName) -> String? {
    if stop.settings.contains(name) {
      return stop.reason == nil
        ? "\(name.rawValue): the log does not show its actual value, so the effect is not known." : nil
    }
    let bounded = graph.waits.filter { $0.bound.settings.contains(name) }
    guard !bounded.isEmpty else { return "\(name.rawValue) has no effect on this outage: \(purpose(of: name))." }
    let onPath = Set(graph.path.map(\.wait.name)).union(replay.parts(from: 0).keys)
    guard let idle = bounded.only, !onPath.contains(idle.name), let slack = graph.slack(of: idle.name)
    else { return nil }
    return "\(name.rawValue) limits the wait for \(idle.waitingFor), which could have taken "
      + "\(tenthsText(slack)) longer without prolonging the outage."
  }

  /// Why a setting did not matter in this outage.
  private func purpose(of name: SettingName) -> String {
    switch name {
    case .ttl: "no lock had to expire"
    case .loopWait: "nothing waited for Patroni's next loop"
    case .retryTimeout, .failsafeMode: "no leader stepped down because of the DCS"
    case .primaryStartTimeout: "nothing waited for a crashed primary"
    case .inter, .fastinter, .downinter, .rise: "nothing waited for the proxy's health checks"
    case .fall, .timeoutCheck: "it decides when the proxy marks a server DOWN, and nothing waited for that"
    case .serverConnectTimeout, .serverLoginRetry: "the log shows no failed connection attempt of the pooler"
    case .queryWaitTimeout: "it disconnects waiting clients, but does not end what they wait for"
    case .connectTimeout: "the promotion did not wait for a WAL receiver"
    case .walReceiverTimeout: "it lets a standby notice a dead stream, but candidates take the lock without that"
    case .tcpUserTimeout, .tcpKeepalivesIdle:
      "it closes connections to a lost host, and the log does not show that anything waited for that"
    case .retryInterval: "the log shows no waiting client"
    }
  }
}
