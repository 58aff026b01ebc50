import Model

// Causes that stop a member's server, container or host.

extension RootCauseReader {
  static let primaryMeanings: Glossary = """
    container_stopped: The container or service was stopped or killed
      The whole container or service with Patroni and PostgreSQL ended, and its runtime logged that.
      Why it happens: docker stop, docker kill, a redeployment, an eviction, or a stop whose grace period ended before
      PostgreSQL was down. Exit code 137 means SIGKILL, 143 SIGTERM, 0 a normal exit.
      In the logs: `pg1 exited with code 137` or systemd's `Main process exited`, at the moment when the other members
      lose their connections.
      What to do next: Find out who or what stopped it: docker events, the orchestrator's events, the shell history.
      Before a planned stop, a switchover avoids most of the outage.
      See host_lost, out_of_memory, restart_member
    host_lost: The host went down, stood still or became unreachable
      Everything on the host stopped logging at once, and nothing reported an exit.
      Why it happens: Power, hardware, a kernel panic, or a virtual machine that was stopped or migrated. From other
      hosts, a broken network looks the same.
      In the logs: Connections to it time out instead of being refused, its name may disappear from DNS, and all its
      logs end at the same time.
      What to do next: Check the hypervisor's or cloud's events, and the first lines after the next boot. If its log
      continues after the gap without a restart, the host was suspended or overloaded.
      See network_partition, container_stopped
    out_of_memory: Memory ran out
      The kernel killed a process, or PostgreSQL could not allocate memory.
      Why it happens: work_mem times many sessions, a container limit below what PostgreSQL uses, or memory overcommit
      on the host.
      In the logs: `Out of memory: Killed process ... (postgres)` or oom-kill in the kernel's or systemd's log, signal 9
      on a backend, or PostgreSQL's `out of memory` with its DETAIL.
      What to do next: Set vm.overcommit_memory=2 on the host, lower work_mem or the number of sessions, and compare the
      container's limit with shared_buffers.
      See backend_crash, postmaster_crash
    postmaster_crash: PostgreSQL's main process died
      The postmaster was gone while Patroni on the same node still ran and noticed it.
      Why it happens: A person or the kernel's OOM killer killed it with SIGKILL, its data directory disappeared, or it
      stopped with a PANIC.
      In the logs: Patroni logs `Postgresql is not running.`, backends log `terminating connection due to unexpected
      postmaster exit`, and nobody had requested a shutdown.
      What to do next: Read the kernel's log of that second (`Out of memory: Killed process`), and PostgreSQL's last
      lines.
      See out_of_memory, unclean_stop, investigate_crash
    backend_crash: One server process crashed, and PostgreSQL ended all sessions
      A backend or worker crashed. PostgreSQL cannot trust shared memory after that, so it ended all sessions and ran
      crash recovery.
      Why it happens: A bug in an extension or in PostgreSQL (signal 11), the OOM killer or kill -9 (signal 9), an
      assertion or PANIC (signal 6).
      In the logs: `server process (PID n) was terminated by signal 11`, then `terminating any other active server
      processes`.
      What to do next: The DETAIL line `Failed process was running:` shows the statement. For signal 11 or 6, get a core
      dump.
      See crash_restart, out_of_memory
    patroni_stalled: Patroni hung
      Patroni was running but did not complete its loop, so it did not renew the leader lock.
      Why it happens: An overloaded or suspended machine, a hanging disk, a blocked call to PostgreSQL or the DCS, or
      SIGSTOP.
      In the logs: On the leader, a gap between heartbeats longer than ttl. After it, the same process continues, often
      with `Loop time exceeded` or `lost leader lock`.
      What to do next: Check CPU steal, I/O wait and suspensions of that host. With a watchdog, the machine is reset
      before another member takes over.
      See stall, unmanaged_primary, enable_watchdog
    patroni_stopped: Patroni stopped or crashed
      Patroni ended, so nothing renewed the leader lock any more.
      Why it happens: A restart of the service, kill, a Python error, or an exit on purpose such as a name conflict. On
      SIGTERM Patroni also stops PostgreSQL; on SIGKILL it cannot.
      In the logs: Heartbeats end without a shutdown of PostgreSQL, or the log ends with the unit's `Stopped` line or a
      traceback.
      What to do next: Start Patroni again; it takes over the running PostgreSQL. Then find out why it ended.
      See patroni_killed, unmanaged_primary, restart_patroni
    """

  var primaryCauses: [Hypothesis] { facts.subject.map { LossSigns(of: $0, facts: facts).causes } ?? [] }
}

extension LossSigns {
  var causes: [Hypothesis] {
    // Only Patroni loses the lead when it stops while its server runs on.
    let ofAgent = facts.tracks.manager.hasLock ? [patroniStalled, patroniStopped] : []
    return [containerStopped, hostLost, outOfMemory, postmasterCrash, backendCrash] + ofAgent
      + [dataLost, postgresStalled]
  }

  private var agentOnMember: String { "\(facts.tracks.agentName) on \(member)" }
  private var host: Episode? { facts.episode(.hostEvent, of: member, in: facts.onset) }

  /// Patroni may have stopped the server itself, in lines that are missing.
  private var mayLackOrders: Bool { facts.tracks.coverage.mayLackOrders(ofAgentOf: member) }

  private var hasServerLog: Bool { facts.tracks.servers[member]?.hasServerLog == true }

  /// A write that the server confirmed when its silent agent was long overdue.
  private var lateWrite: Occurrence? {
    guard let agent = facts.tracks.agents[member], agent.pace.isObserved, member == facts.oldPrimary,
      let last = agent.lastSign(upTo: loss.change?.acquiredAt ?? facts.log.lastAt), loss.wentSilent
    else { return nil }
    let overdue = Window(
      from: last.at + agent.pace.round + Slack.step,
      to: loss.change?.acquiredAt ?? facts.draft.outages.first?.at ?? last.at
    )
    let commit = loss.change.flatMap { facts.tracks.lastCommit(of: member, replacedAt: $0.acquiredAt) }
    return facts.tracks.clients.writesSucceeded.within(overdue).first
      ?? commit.flatMap { overdue.contains($0.at) ? $0.by : nil }
  }

  /// Why Kubernetes deletes a pod.
  private static let removals: [Reason: String] = [
    .drained: "somebody drained its node", .evicted: "its node was short of memory or disk space",
    .preempted: "a more important pod needed the room", .nodeGone: "its node was lost or reserved",
    .replaced: "it was replaced, as in a rolling update",
  ]

  /// The request to stop a container that was killed when its grace period had ended.
  private func stopOrder(before exit: Occurrence) -> Occurrence? {
    guard exit[.code] == "137", loss.memoryKiller == nil else { return nil }
    let grace = Window(from: exit.earliest - ServerTime.shutdown, to: exit.latest)
    // A pasted command has no time, only a place before the exit.
    let pasted: Occurrence? = facts.last(.stopOrder, of: member, in: .upTo(exit.latest)).flatMap {
      facts.tracks.coverage.hasTime($0) ? nil : $0
    }
    guard let order = facts.last(.stopOrder, of: member, in: grace) ?? pasted, order.index < exit.index else {
      return nil
    }
    let hasRestarted: Bool = facts.first(.launch, of: member, in: Window(from: order.at, to: exit.earliest)) != nil
    return hasRestarted ? nil : order
  }

  /// Only a server whose log is here shows that it never began to shut down.
  private var reasonForKill: String {
    let isIgnored: Bool = hasServerLog && loss.anyShutdown == nil && loss.agentStopping == nil && !mayLackOrders
    return isIgnored ? " because it ignored the stop signal" : " because it did not stop in time"
  }

  private var containerStopped: Hypothesis {
    var cause = Hypothesis(.containerStopped, member: member, component: loss.isPod ? "kubernetes" : "docker")
    let end = loss.exit?.reason == .unit ? nil : loss.exit
    cause.earliest = end.map { min($0.earliest - RuntimeTime.stopGrace, (loss.removal ?? loss.anyShutdown ?? $0).at) }
    if end == nil, loss.removal == nil {
      cause.guess =
        loss.unorderedShutdown == nil ? "\(member) was killed" : "the container or service of \(member) was stopped"
    }
    let isSignalled = end?[.code] == "137" || end?[.code] == "143"
    let order: Occurrence? = end.flatMap(stopOrder)
    cause.support(isSignalled ? 0.88 : 0.8, by: [end, order]) {
      "\(member)'s container \(end?.ending ?? "stopped")\(order == nil ? "" : reasonForKill)."
    }
    if let removal = loss.removal, let why = Self.removals[removal.reason ?? .other] {
      cause.support(0.85, by: [removal]) { "\(member)'s pod was deleted: \(why)." }
    }
    // Without the agent's log, the request may still have come from it.
    let hasAgentLines = facts.tracks.agents[member]?.isHeard == true
    cause.support(hasAgentLines ? 0.55 : 0.4, by: mayLackOrders ? [] : [loss.unorderedShutdown]) {
      loss.unorderedShutdown?.mode == .immediate
        ? "PostgreSQL on \(member) was told to stop at once (immediate shutdown)."
        : "PostgreSQL on \(member) was shut down."
    }
    cause.support(
      // A frozen or lost host is as silent.
      loss.cameBackUnclean ? 0.4 : 0.25,
      if: loss.wentSilent,
      by: loss.cameBackUnclean && !loss.restartLines.isEmpty ? loss.restartLines : [loss.lastLine, loss.uncleanStart]
    ) {
      // That the logs of a stopped container stop goes without saying.
      let rest = loss.cameBackUnclean ? " and start again after an unclean shutdown" : ""
      return end == nil ? "All its logs stop at once\(rest)." : ""
    }
    cause.refute(0.5, if: loss.memoryKiller != nil) {
      "The OOM killer ended it, and the container stopped because of that."
    }
    cause.refute(0.9, if: loss.isAlive) { "\(agentOnMember) kept logging." }
    cause.refute(0.8, if: loss.agentOutlivedServer && loss.exit == nil) {
      "\(agentOnMember) was still running and found PostgreSQL stopped."
    }
    cause.refute(0.8, if: loss.agentExit != nil) {
      "The service of \(facts.tracks.agentName) failed, and no line shows a stopped container."
    }
    cause.refute(0.7, if: loss.agentExit == nil && loss.exit == nil && loss.agentStopping != nil) {
      "The service of \(facts.tracks.agentName) was stopped, and no line shows a stopped container."
    }
    cause.refute(0.5, if: loss.isHost && loss.exit == nil) {
      "The log comes from a host, and no line shows a stopped container."
    }
    return cause
  }

  private var hostLost: Hypothesis {
    var cause = Hypothesis(.hostLost, member: member, component: "host")
    // A frozen agent's queue of connections fills up, and then its port times out like that of a lost host.
    let isAgentOnly = facts.tracks.shows(.peerTimeout, loss.unreachable)
    cause.support(isAgentOnly ? 0.25 : 0.35, by: [loss.unreachable]) {
      "The others could no longer reach \(isAgentOnly ? agentOnMember : "it")."
    }
    cause.support(loss.isHost ? 0.45 : 0.3, by: [loss.lastLine]) { "All its logs stop at once." }
    cause.support(0.3, if: loss.isHost && loss.wentSilent && loss.cameBackUnclean, by: loss.restartLines) {
      "It starts again after an unclean shutdown."
    }
    cause.support(0.6, from: host?.because(.machinePaused)) { _ in
      "The machine of \(member) had been paused, as its clock shows."
    }
    let neighbour = facts.tracks.lostDCSMember(beside: member, at: loss.change?.faultAt ?? facts.start)?.by
    cause.support(0.5, by: [neighbour].filter { $0?[.peer] != nil }) {
      "\(member) and the member of the DCS on its host were lost at the same time."
    }
    cause.support(0.6, by: [loss.boot]) { "The host of \(member) was rebooted." }
    let freeze = loss.silence.flatMap { $0.extent == .wholeMember && $0.hasResumed ? $0.window : nil }
    cause.support(0.75, by: [freeze.flatMap { facts.tracks.agents[member]?.lastSign(upTo: $0.from) }]) {
      "The host of \(member) stood still\(freeze?.lengthText ?? ""): all its logs stop, and go on without a restart."
    }
    if freeze == nil, loss.boot == nil, host?.because(.machinePaused) == nil {
      // A frozen container keeps its name.
      let hasEnded = loss.cameBackUnclean || facts.episode(.unreachableUpstream)?.because(.dns) != nil
      cause.guess = "\(member) was killed\(hasEnded ? "" : " or frozen"), or its host failed"
    }
    cause.refute(0.6, if: loss.exit != nil) {
      "The container runtime still reported that the container of \(loss.exit?[.name] ?? member) stopped."
    }
    cause.refute(0.8, if: loss.agentExit != nil) {
      "The host's service manager still reported that \(facts.tracks.agentName) stopped."
    }
    cause.refute(0.6, if: lateWrite != nil) { "PostgreSQL on \(member) went on confirming writes." }
    cause.refute(0.7, if: loss.unorderedShutdown != nil) { "PostgreSQL received a regular shutdown request." }
    cause.refute(0.9, if: loss.isAlive) { "\(agentOnMember) kept logging." }
    cause.refute(0.8, if: loss.agentOutlivedServer) {
      "\(agentOnMember) was still running after PostgreSQL had stopped."
    }
    cause.refute(0.8, if: loss.outlivedChange && freeze == nil) {
      "\(agentOnMember) was still running when another member was the leader."
    }
    return cause
  }

  private var outOfMemory: Hypothesis {
    var cause = Hypothesis(.outOfMemory, member: member, component: "host")
    let own = loss.memoryKiller == nil ? facts.episode(.noMemory, of: member)?.first : nil
    cause.support(0.9, by: [loss.memoryKiller]) { "The OOM killer ended a process on \(member)." }
    cause.support(0.5, by: [own]) { "PostgreSQL on \(member) ran out of memory." }
    cause.refute(0.4, if: loss.memoryKiller == nil && own == nil) { "No line mentions memory." }
    cause.support(0.15, if: loss.exit?[.code] == "137") { "Exit code 137 can also come from the OOM killer." }
    cause.support(0.25, if: loss.killedBackend?[.signal] == "9") { "The OOM killer also sends signal 9." }
    return cause
  }

  private var postmasterCrash: Hypothesis {
    var cause = Hypothesis(.postmasterCrash, member: member, component: "postgresql")
    let isAgentThere = !mayLackOrders && (loss.wasAgentAtWork && loss.isAlive || loss.agentOutlivedServer)
    cause.support(hasServerLog ? 0.7 : 0.5, by: isAgentThere ? [loss.serverFoundDown] : []) {
      "\(agentOnMember) found PostgreSQL stopped, but had not stopped it."
    }
    cause.support(0.5, by: isAgentThere ? [loss.uncleanStart] : []) {
      loss.serverFoundDown == nil
        ? "PostgreSQL stopped without a clean shutdown while \(facts.tracks.agentName) kept running."
        : "The shutdown was not clean."
    }
    let isKilled = loss.exit?.reason == .unit && loss.exit?[.signal] != nil
    if !isKilled { cause.guess = "PostgreSQL on \(member) crashed or was killed" }
    cause.support(0.7, if: isKilled, by: [loss.exit]) { "The main process of PostgreSQL was killed." }
    cause.refute(0.8, if: loss.exit != nil && !isKilled) { "The whole container stopped." }
    cause.refute(0.5, if: loss.memoryKiller != nil) { "The OOM killer ended it." }
    cause.refute(0.6, if: loss.killedBackend != nil) {
      "Another server process had crashed first, and the main process stopped after it."
    }
    cause.refute(0.8, if: loss.anyShutdown.map { $0.at <= loss.serverFoundDown?.at ?? $0.at } ?? false) {
      "PostgreSQL received a shutdown request."
    }
    cause.refute(0.6, if: !isAgentThere) { "\(facts.tracks.agentName) stopped logging as well." }
    let failures = facts.episode(.failedStart, of: member)
    cause.refute(0.8, if: failures.map { $0.first.at < loss.serverFoundDown?.at ?? $0.first.at } ?? false) {
      "PostgreSQL had failed to start."
    }
    cause.refute(0.8, if: facts.lostLock != nil) {
      "\(facts.tracks.agentName) stopped it when the leader lock was gone."
    }
    let step = facts.demotionsWithoutStore(of: member)?.first
    cause.refute(0.8, if: step.map { $0.at <= (loss.serverFoundDown ?? loss.uncleanStart)?.at ?? $0.at } ?? false) {
      "\(facts.tracks.agentName) stopped it when it stepped down."
    }
    cause.refute(0.8, if: loss.wasShutDown) { "PostgreSQL had been shut down cleanly." }
    return cause
  }

  private var backendCrash: Hypothesis {
    var cause = Hypothesis(.backendCrash, member: member, component: "postgresql")
    let signal = loss.killedBackend?[.signal]
    // A process that aborts itself has found an error first, which is more likely to be the cause.
    cause.support(
      signal == "6" ? 0.5 : 0.85,
      if: loss.killedBackend != nil,
      by: [loss.killedBackend, loss.reset].distinct
    ) {
      "A server process crashed\(signal.map { " (signal \($0))" } ?? ""), so PostgreSQL ended all sessions."
    }
    if loss.killedBackend != nil, let repetition = facts.repeatedCrashes(of: member) {
      cause.support(0, by: [loss.killedBackend]) { repetition }
    }
    cause.refute(0.5, if: loss.memoryKiller != nil) { "The OOM killer had ended that process." }
    cause.refute(0.5, if: facts.has(.fullDisk, of: member)) {
      "The process stopped itself because the disk was full."
    }
    cause.refute(0.5, if: facts.has(.failingDisk, of: member)) {
      "The process stopped itself because of a disk error."
    }
    return cause
  }

  private var patroniStalled: Hypothesis {
    var cause = Hypothesis(.patroniStalled, member: member, component: facts.tracks.manager.component)
    let isServerHeard = loss.silence?.extent == .agentOnly || lateWrite != nil
    cause.guess = isServerHeard ? "\(agentOnMember) hung" : "\(agentOnMember) hung, or its whole host did"
    if loss.silence == nil, let lock = facts.lostLock, lock.member == member, let stall = lock.stall {
      cause.support(0.6, by: [stall.last, lock.failure, lock.answer]) {
        "It logged nothing\(stall.silence.lengthText), and its leader lock expired."
      }
    }
    cause.support(
      0.4,
      if: loss.silence == nil && loss.exit == nil && lateWrite != nil,
      by: [loss.lastLine, lateWrite]
    ) {
      "It fell silent while PostgreSQL went on confirming writes."
    }
    guard let stall = loss.silence else { return cause }
    cause.earliest = stall.window.from
    let last = facts.tracks.agents[member]?.lastSign(upTo: stall.window.from)
    guard stall.extent == .agentOnly else {
      let hasWoken = stall.hasResumed
      cause.support(hasWoken && stall.extent == .unknown ? 0.6 : 0.4, by: [last, stall.unanswered]) {
        hasWoken
          ? "It logged nothing\(stall.window.lengthText), and went on without a restart."
          : "It fell silent and did not answer, although its host accepted connections."
      }
      return cause
    }
    cause.support(stall.isDead == nil ? 0.55 : 0.85, if: true, by: [last, stall.lifeSign]) {
      "It logged nothing\(stall.window.lengthText) while PostgreSQL kept running as primary."
    }
    cause.refute(0.8, if: stall.isDead == true) { "\(facts.tracks.agentName) was dead, not frozen." }
    return cause
  }

  private var patroniStopped: Hypothesis {
    var cause = Hypothesis(.patroniStopped, member: member, component: facts.tracks.manager.component)
    if loss.agentExit ?? loss.agentStopping == nil, loss.silence?.isDead != true, host?.because(.command) == nil {
      cause.guess = "\(agentOnMember) was stopped"
    }
    if let stall = loss.silence, stall.extent == .agentOnly, stall.isDead != false {
      let isDead = stall.isDead == true
      cause.earliest = stall.start
      cause.support(isDead ? 0.85 : 0.45, if: true, by: [stall.killed, stall.lifeSign]) {
        "\(agentOnMember) was \(isDead ? "dead" : "dead or frozen")\(stall.window.lengthText) "
          + "while PostgreSQL kept running as primary."
      }
    }
    cause.support(0.6, from: host?.because(.command)) {
      "\($0.last[.user] ?? "Somebody") ran systemctl \($0.last[.action] ?? "stop") on \(member)."
    }
    cause.support(0.65, by: [loss.agentExit]) {
      let signal = loss.agentExit?[.signal].map { "was killed by signal \($0)" }
      return "\(agentOnMember) \(signal ?? "exited with status \(loss.agentExit?[.code] ?? "?")")."
    }
    cause.support(0.6, by: loss.agentExit == nil ? [loss.agentStopping] : []) {
      "\(agentOnMember) was shut down cleanly."
    }
    cause.support(0.3, by: mayLackOrders ? [] : [loss.unorderedShutdown]) {
      "PostgreSQL received a shutdown request, as it does when \(facts.tracks.agentName) is stopped."
    }
    // A server that was stopped by itself would have been started again, and Patroni logs nothing about its own end.
    let isOwnEnd = loss.isHost && loss.unorderedShutdown != nil && loss.agentExit ?? loss.agentStopping == nil
    cause.support(0.4, by: isOwnEnd ? [loss.lastLine] : []) { "\(agentOnMember) fell silent." }
    cause.support(0.3, by: loss.releaseReason == nil ? [loss.released] : []) {
      "\(facts.tracks.agentName) released the leader lock, as it does when it is stopped."
    }
    cause.refute(0.8, if: loss.isAlive) { "\(agentOnMember) kept logging." }
    cause.refute(0.7, if: loss.agentOutlivedServer) {
      "\(agentOnMember) was still running after PostgreSQL had stopped."
    }
    cause.refute(0.4, if: loss.memoryKiller != nil) { "The OOM killer ended it." }
    cause.refute(0.3, if: loss.exit != nil) { "The whole container stopped." }
    return cause
  }

  private var postgresStalled: Hypothesis {
    var cause = Hypothesis(.postgresStalled, member: member, component: "postgresql")

    // Without the server's own log, a known reason for its silence cannot be excluded.
    cause.support(hasServerLog ? 0.75 : 0.5, from: facts.episode(.stall, of: member)?.atLeast(2)) { _ in
      "PostgreSQL on \(member) was running but did not answer \(facts.tracks.agentName)."
    }
    let hasStopped = loss.anyShutdown != nil || loss.serverFoundDown != nil || loss.killedBackend != nil
    cause.refute(0.7, if: mayLackOrders) { "The lines about a stop of PostgreSQL may be missing." }
    cause.refute(0.7, if: hasStopped) { "The log shows that PostgreSQL stopped." }
    return cause
  }

  private var dataLost: Hypothesis {
    var cause = Hypothesis(.dataDirectoryLost, member: member, component: "postgresql")
    cause.support(0.85, by: [facts.episode(.lostData, of: member)?.first]) {
      "The data directory is missing or cannot be read."
    }
    cause.support(0.8, by: [facts.recreation]) { "Patroni found no data, and created a new cluster." }
    cause.support(0.8, by: [facts.emptyLeader].filter { $0?.member == member }) {
      "\(member) held the leader lock but has no data any more."
    }
    cause.refute(0.5, if: facts.has(.damagedData, of: member)) {
      "The files exist, but they are damaged."
    }
    return cause
  }
}

extension Occurrence {
  /// How a container or service ended, as its runtime reports it.
  var ending: String {
    guard let code = self[.code] else { return "stopped" }
    return code == "137" ? "was killed (exit code 137)" : "stopped (exit code \(code))"
  }
}
