import Model

extension FindingDetectors {
  static let agentMeanings: Glossary = """
    patroni_start_failed: Patroni exits when it starts
      Patroni does not run on this member, so nothing manages its PostgreSQL.
      Why it happens: An error in the configuration, a missing or wrong DCS section, a missing Python library, or two
      members with the same name.
      In the logs: `Config is invalid`, `Can not find suitable configuration of distributed configuration store`, `there
      is already a node named`, followed by the exit.
      What to do next: Run patroni --validate-config on the file, as the user of the service.
      See fix_configuration
    patroni_killed: Patroni died and PostgreSQL ran on
      PostgreSQL continues to serve clients, but nothing would demote it.
      Why it happens: kill -9, the OOM killer, or a crash of the Python process.
      In the logs: Heartbeats end suddenly, without shutdown lines of Patroni and without a shutdown of PostgreSQL.
      What to do next: Start Patroni again. A watchdog limits how long this state can last.
      See restart_patroni, enable_watchdog, unmanaged_primary
    watchdog_unavailable: The watchdog is configured but not active
      Patroni could not open the watchdog device. In mode automatic it continues without one. In mode required the
      member cannot lead.
      Why it happens: The softdog module is not loaded, /dev/watchdog belongs to root, or the container has no access to
      the device.
      In the logs: `Could not activate Linux watchdog device`, `Watchdog device is not usable`.
      What to do next: Load softdog and give the Patroni user access to the device. Pass the device into the container.
      See enable_watchdog, dual_primary
    """

  var patroniStartFailed: Finding? {
    guard let line = facts.episode(.failedAgentStart)?.last else { return nil }
    return facts.finding(.patroniStartFailed, .critical, member: line.member, by: [line]) {
      "\(facts.tracks.agentName) on \(line.member ?? "a member") cannot start."
    }
  }

  var patroniKilled: Finding? {
    if let change = facts.draft.changes.first, !change.isPlanned, let stall = facts.silence, stall.extent == .agentOnly
    {
      let last = facts.tracks.agents[change.oldPrimary]?.lastSign(upTo: stall.window.from)
      let lines = [stall.killed ?? last, stall.lifeSign]
      let confidence = stall.killed == nil ? 0.85 : 0.95
      return facts.finding(.patroniKilled, .warning, member: change.oldPrimary, confidence: confidence, by: lines) {
        let condition = stall.isDead.map { $0 ? "dead" : "frozen" } ?? "dead or frozen"
        return "\(facts.tracks.agentName) on \(change.oldPrimary) was \(condition) while PostgreSQL kept running."
      }
    }
    if let killed = facts.episode(.orphanedServer)?.first {
      return facts.finding(.patroniKilled, .warning, member: killed.member, by: [killed]) {
        "\(facts.tracks.agentName) on \(killed.member ?? "a member") was killed while PostgreSQL kept running."
      }
    }
    // Nothing listened on the port that the proxy's check asks, although PostgreSQL kept running.
    guard facts.kind == .routingOutage, let absence = facts.agentAbsences.first else { return nil }
    return facts.finding(.patroniKilled, .warning, member: absence.member, confidence: 0.8, by: absence.evidence) {
      "\(facts.tracks.agentName) on \(absence.member) was down for a while; PostgreSQL kept running."
    }
  }

  var watchdogUnavailable: Finding? {
    guard let line = facts.episode(.missingWatchdog)?.first else { return nil }
    let member = facts.tracks.shows(.unfitPeer, line) ? line[.member] : line.member
    return facts.finding(.watchdogUnavailable, .info, member: member, by: [line]) {
      "The watchdog of \(member ?? "a member") is not active."
    }
  }
}
