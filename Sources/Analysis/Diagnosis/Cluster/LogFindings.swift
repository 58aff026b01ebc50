import Model

/// Findings outside of incidents: the quality of the log, clocks, and trouble without consequences.
struct LogFindings: ReadsObservations {
  static let meanings: Glossary = """
    dcs_single_member: The DCS has only one member
      If it fails, the whole database cluster stops accepting writes.
      Why it happens: It was set up that way, often copied from an example.
      In the logs: One member in etcd's initial-cluster, one host in Patroni's DCS section.
      What to do next: Extend it to three members on different hosts. Two are worse than one: the loss of either ends
      the quorum.
      See resize_dcs, enable_failsafe
    standby_leader: The leader is a standby leader
      This is a standby cluster: its leader replicates from a primary in another cluster and does not accept writes.
      Why it happens: The configuration has a standby_cluster section.
      In the logs: `promoted self to a standby leader`, role Standby Leader in patronictl list.
      What to do next: Nothing, unless this cluster should accept writes. To promote it, remove that section.
      See read_only_writes
    standby_stalled: A standby stood still for a while
      Its Patroni missed several rounds and then went on, so it could not have taken over in that time.
      Why it happens: An overloaded or suspended machine, a hanging disk, or a paused container.
      In the logs: A gap between its heartbeats that is longer than ttl, and then `Loop time exceeded`.
      What to do next: Check CPU steal, I/O wait and suspensions of that host.
      See patroni_stalled
    clock_skew: A clock is wrong
      The clock of one log differs from the others by more than the measurement error. The times in the report are
      corrected.
      Why it happens: Time synchronisation is missing or broken, or failscope guessed the time zone wrongly.
      In the logs: Effects appear before their causes: a connection is accepted before it is opened, or a lock is seen
      before it is taken.
      What to do next: Repair NTP or chrony on that host. If only the time zone is wrong, set it with --timezone.
      See fix_clock
    missing_source: The log of a member is missing
      Other logs name this member, but failscope did not get its own log.
      Why it happens: The log was not collected, the container is gone, or the log has another name for the node.
      In the logs: Patroni, HAProxy or PostgreSQL name a member that no log belongs to.
      What to do next: Fetch its log for the same minutes; the report says what it could change. Without the logs of all
      members, a second primary cannot be ruled out.
      See collect_more_logs
    known_problem: The lines show a problem whose cause is known
      A parser file lists these lines with their cause and the next step; for a bug, also the versions that fix it.
      Why it happens: A setting, a missing right or package, or a bug that others have met before.
      In the logs: The finding quotes the line, which may stand inside a traceback.
      What to do next: Take the step that the report gives. For a bug, compare `patroni --version` within its branch.
      See fix_known_problem

    harmless_message: A message looks alarming and is harmless
      It needs no repair, and it says nothing about whether the cluster is well.
      Why it happens: Health checks that hang up, and normal steps of recovery, are logged as errors.
      In the logs: The finding quotes the line.
      What to do next: Nothing. If there is a problem, look for its cause in other lines.
      See known_problem

    misconfiguration: A configuration that was given explains the problem
      A rule of `failscope audit` applies, and the log shows its consequence, or shows no other cause.
      Why it happens: A value stands at the wrong place, or two programs' files do not fit together.
      In the logs: Nothing; the finding cites the line of the configuration.
      What to do next: Run `failscope audit` on the same files, which prints what to write instead.
      See fix_known_problem, configuration_error

    truncated_log: The log begins or ends during an incident
      Something was already wrong at the first line, or still wrong at the last.
      Why it happens: Only the last lines were fetched, the log was rotated, or a time filter was too narrow.
      In the logs: Failing clients or a missing leader at the beginning or end of the log.
      What to do next: Fetch ten more minutes on that side.
      See collect_more_logs, ongoing
    """

  let observations: Observations
  let incidents: [IncidentFacts]
  /// At the end of the log.
  let writes: Writes?
  /// Says what earlier parts of the log have shown, and whether others follow.
  let options: CorrelationOptions
  /// The times of incidents that did not only affect replicas.
  private let outages: [Window]

  init(observations: Observations, incidents: [IncidentFacts], writes: Writes?, options: CorrelationOptions) {
    self.writes = writes
    self.observations = observations
    self.incidents = incidents
    self.options = options
    outages = incidents.compactMap { $0.kind == .replicaOutage ? nil : $0.window }
  }

  func findings(beside risks: [RiskSpan]) -> [Finding] {
    skewedClocks + missingSources + truncatedLogs + store + killedAgents + frozenStandbys
      + [standbyLeader, nearWraparound(among: risks)].compactMap { $0 }
      + rebuiltMembers + listedTroubles
  }

  /// What `patronictl list` shows, as far as no incident explains it.
  private var listedTroubles: [Finding] {
    guard !incidents.contains(where: { $0.status == .ongoing }), let listing = conditions.listing,
      incidents.isEmpty || listing.isLatest
    else { return [] }
    let told = incidents.filter { $0.status != .resolved }.flatMap {
      $0.draft.lostMembers + [$0.subject].compactMap(\.self)
    }
    let first = listing.lacksLeader ? listing.lastRow : nil

    let lost = first.map { observations.finding(.leaderLost, .critical, by: [$0]) { "No leader is listed." } }
    let paused = listing.pause.map {
      observations.finding(.clusterPaused, .warning, by: [$0]) { "Maintenance mode is on: no standby takes over." }
    }
    let troubles = listing.troubles.filter { !told.contains($0.by.member ?? "") }.map { trouble in
      trouble.code.map {
        observations.finding($0, .warning, member: trouble.by.member, by: [trouble.by]) {
          trouble.text.capitalised + "."
        }
      }
    }
    return ([lost] + troubles + [paused]).compactMap(\.self)
  }

  /// Clocks that are wrong by more than their uncertainty; less than a second may be a collector's delay.
  private var skewedClocks: [Finding] {
    zip(log.sources, log.clocks).compactMap { source, clock in
      guard clock.offsetFrom == .inferred, let offset = clock.offset, let lower = clock.lower, let upper = clock.upper,
        abs(offset) >= 1, lower > 0 || upper < 0
      else { return nil }
      let direction = offset > 0 ? "ahead of" : "behind"
      let seconds = tenthsText(abs(offset))
      let member = log.directory.canonical(source.name)
      return observations.finding(.clockSkew, .warning, member: member, confidence: 0.9, by: []) {
        "The clock of \(source.name) is \(seconds) \(direction) the others; the times in this report are corrected."
      }
    }
  }

  private var missingSources: [Finding] {
    // The missing lines may still follow.
    guard !options.goesOn else { return [] }
    let missing = log.directory.members.filter { member in
      let isKnown = options.earlier?.heardMembers.contains(member) ?? false
      return !isKnown && !log.isHeard(member)
    }
    guard !missing.isEmpty else { return [] }

    let naming = log.mentions(of: Set(missing))
    return missing.map { member in
      observations.finding(.missingSource, .warning, member: member, confidence: 0.9, by: [naming[member]]) {
        "Other logs mention \(member), but its own log is missing."
      }
    }
  }

  /// Logs that begin or end during an incident: all of them, or a single file.
  private var truncatedLogs: [Finding] {
    let periods = incidents.map(\.period)
    let all = log.edges()
    var findings: [Finding] = []
    func add(_ member: String?, by line: Occurrence?, _ summary: () -> String) {
      findings.append(observations.finding(.truncatedLog, .info, member: member, confidence: 0.9, by: [line], summary))
    }
    if options.earlier?.isBeforeSilence != false, incidents.contains(where: \.beginsUnseen) {
      add(nil, by: all.first) { "The log begins during an incident and does not show what led to it." }
    }
    if !options.goesOn, incidents.contains(where: \.endsUnseen) {
      add(nil, by: all.last) { "The log ends during an incident and does not show how it ended." }
    }
    for member in log.directory.members {
      guard !periods.isEmpty, let source = log.directory.source(of: member),
        case let times = tracks.coverage.times(of: source), let first = times.first, let last = times.last
      else { continue }
      switch silences.missingPart(of: source, incidents: periods) {
      case .beginning where options.earlier?.heardMembers.contains(member) != true:
        add(member, by: log.edges(of: source).first) {
          "The log of \(member) begins at \(first.timeOfDay), after the beginning of an incident that other logs show."
        }
      case .end where periods.contains { $0.to ?? log.lastAt > last }:
        add(member, by: log.edges(of: source).last) {
          "The log of \(member) ends at \(last.timeOfDay), before the end of an incident that other logs show."
        }
      default: break
      }
    }
    return findings
  }

  private func isInsideIncident(_ window: Window) -> Bool { outages.contains { $0.overlaps(window) } }

  /// Trouble of the DCS in which no leader stepped down or needed failsafe mode, and its lack of redundancy.
  private var store: [Finding] {
    let store = tracks.store
    // A single member of the DCS without a leader may be cut off itself.
    let isSeenWhole = store.storeSources.count > 1 || tracks.has(.lostQuorum)
    let leaderless = store.withoutQuorum.first { span in
      !isInsideIncident(span.window) && (span.window.seconds ?? .infinity) > Slack.burst
    }
    let lost = store.memberLosses.first { !isInsideIncident(Window(from: $0.at, to: $0.at + StoreTime.lossNoticed)) }
    func keepsQuorum(_ losses: [Occurrence]) -> Bool {
      // Members that stop together leave nobody to log that the quorum is lost.
      let isMinority: Bool = losses.count * 2 < max(3, store.storeSources.count)
      return store.storeSources.count > 1 && isMinority
        && !store.withoutQuorum.contains { $0.window.widened(bySeconds: StoreTime.aftermath).contains(losses[0].at) }
    }
    let slow = tracks.episode(.storeDelay)?.outside(outages)?.atLeast(5)
    let cut = store.unreachable.filter { !isInsideIncident($0.window) }
    let findings = [
      (isSeenWhole ? leaderless : nil).map { span in
        observations.finding(.dcsQuorumLost, .critical, by: [span.by]) {
          "The DCS had no leader for a while; no primary stepped down."
        }.ended(if: span.window.to != nil)
      },
      lost.map { loss in
        let losses: [Occurrence] = [loss] + store.losses(joining: loss)
        let lines = ([tracks.storeFailure(at: loss)].compactMap(\.self) + losses.prefix(3)).distinct
        return observations.finding(.dcsMemberLost, .warning, by: lines) {
          store.lossText(losses) + (keepsQuorum(losses) ? "; the DCS kept its quorum." : ".")
            + (tracks.lastWords(at: loss).map { " " + $0 } ?? "")
        }
      },
      slow.map { slow in
        observations.finding(.dcsSlow, .warning, by: slow.evidence) {
          "The DCS answered slowly (\(slow.count) warnings)."
        }
      },
      unusableStore(cut),
      // If its only member stops, the cluster has no leader.
      store.singleMember.map { reported in
        observations.finding(.dcsSingleMember, .info, by: [reported]) {
          "The DCS has only one member: if it stops, the primary steps down."
        }
      },
    ]
    return findings.compactMap { $0 }
  }

  /// Whether one server failed one request, which Patroni then sent to the next.
  private func isOneRequest(_ cut: StoreHistory.Unreachable) -> Bool {
    cut.by[.host] != nil && tracks.episode(.storeDenial, of: cut.member, in: cut.window)?.atLeast(2) == nil
  }

  /// The only member that could not use the DCS.
  private func unusableStore(_ cuts: [StoreHistory.Unreachable]) -> Finding? {
    guard Set(cuts.map(\.member)).count == 1,
      let cut = cuts.first(where: { $0.window.to == nil })
        ?? cuts.first(where: { !observations.context.isOfStartup($0.by) && !isOneRequest($0) })
    else { return nil }
    let denials = tracks.episode(.storeDenial, of: cut.member, in: cut.window)
    let isOpen = cut.window.to == nil
    // A standby's next request may succeed if only the last one before the end of the log failed.
    let isOneFailure =
      isOpen && cuts.count == 1 && denials?.atLeast(2) == nil
      && log.lastAt.seconds(since: cut.window.from) < tracks.timing.retryTimeout
    if isOneFailure, cut.member != tracks.leadership.terms.last?.member, writes == .work {
      return nil
    }
    return observations.finding(.dcsUnreachable, .warning, member: cut.member, by: [cut.by]) {
      // The DCS may have answered, but the lock was gone or somebody else's.
      let failure =
        tracks.shows(.renewalFailure, cut.by)
        ? "renew the leader lock"
        : tracks.has(.storeError, of: cut.member, in: cut.window) ? "use the DCS" : "reach the DCS"
      let time =
        isOpen
        ? "from \(cut.window.from.timeOfDay) on"
        : "for a short time" + (cut.window.from.isDated ? " at \(cut.window.from.timeOfDay.prefix(8))" : "")
      let refusal =
        tracks.episode(.storeRefusal, of: cut.member, in: cut.window).flatMap { StoreRefusal($0.last) }.map {
          ": \($0.reason)"
        } ?? ""
      return "\(cut.member) could not \(failure) \(time)\(refusal)."
    }.ended(if: !isOpen)
  }

  /// Agents that were killed and restarted before another member took over, while their servers kept running.
  private var killedAgents: [Finding] {
    log.directory.members.compactMap { member in
      guard let kills = tracks.episode(.orphanedServer, of: member)?.outside(outages) else { return nil }
      return observations.finding(.patroniKilled, .warning, member: member, by: kills.evidence) {
        "\(tracks.agentName) on \(member) was killed while PostgreSQL kept running; no other member took over."
      }
    }
  }

  /// The last time at which each standby stood still for so long that its key in the DCS expired.
  private var frozenStandbys: [Finding] {
    log.directory.members.compactMap { member in
      let pause = tracks.standstills(of: member).last {
        $0.last.statedRole == .replica && $0.silence.seconds ?? 0 > tracks.timing.pace(of: member).expiry
      }
      return pause.map { pause in
        observations.finding(.standbyStalled, .warning, member: member, by: [pause.last]) {
          "\(tracks.agentName) on \(member), or its whole host, stood still\(pause.silence.lengthText) and could not have taken over."
        }.ended(if: pause.silence.to != nil)
      }
    }
  }

  private var standbyLeader: Finding? {
    guard let term = tracks.leadership.terms.last, term.isStandbyLeader else { return nil }
    return observations.finding(.standbyLeader, .info, member: term.member, by: [term.began]) {
      "\(term.member) is the leader of a standby cluster, which does not accept writes by design."
    }
  }

  private func nearWraparound(among risks: [RiskSpan]) -> Finding? {
    guard risks.contains(where: { $0.risk.code == .wraparound && $0.end == nil }), !tracks.has(.wraparound),
      let warnings = tracks.episode(.nearWraparound), case let last = warnings.last
    else { return nil }
    let member = Unnamed.name(last.member)
    return observations.finding(.transactionWraparound, .warning, member: member, by: warnings.evidence) {
      "\(member ?? "the primary") will soon refuse all writes: \(last[.error]?.prefix(200) ?? "")."
    }
  }

  /// Members that had been running and were rebuilt without an incident, so on purpose.
  private var rebuiltMembers: [Finding] {
    log.directory.members.compactMap { member in
      let done = observations.tracks.last(.copied, of: member)
      guard let done, !incidents.contains(where: { $0.window.contains(done.at) }),
        let lived = tracks.agents[member]?.firstRound(after: Window.always.from), lived.at < done.at
      else { return nil }
      return observations.finding(.reinitRan, .info, member: member, by: [done]) {
        "\(member) was rebuilt from another member."
      }
    }
  }
}

extension Finding {
  fileprivate func ended(if isOver: Bool) -> Finding {
    var finding = self
    finding.over = isOver ? true : nil
    return finding
  }
}
