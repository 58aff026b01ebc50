import Model

// The waits of a primary that recovers in place: after a crash, a full disk or a stall.

extension WaitList {
  /// A resource that ran out did so while the primary was running.
  var restart: [Wait?] { facts.kind == .saturation ? [room] : [notice, recovery] }

  private var member: String { facts.subject ?? "the primary" }

  /// When the agent found its server stopped; nil if the server restarted by itself.
  private var found: Instant? {
    let span = Window(from: facts.start, to: milestones.writableAt)
    return facts.subject.flatMap {
      facts.first(.foundStopped, of: $0, in: span)?.at
    }
  }

  private var notice: Wait? {
    found.map { found in
      let absence = Window(from: facts.start - Slack.step, to: found)
      let hasEnded = facts.has(.exit, of: member, in: absence) || facts.draft.stackStop != nil
      if hasEnded || facts.first(.agentStart, of: member, in: absence) != nil {
        return Wait(.notice, after: [.fault], until: found, "\(member) to be started again") {
          OpenWait(facts: facts).refusal ?? "No other member took over."
        }
      }
      let middle: Instant = facts.start + found.seconds(since: facts.start) / 2
      if facts.tracks.agents[member]?.silence(reaching: middle) != nil {
        return Wait(.notice, after: [.fault], until: found, "PostgreSQL on \(member) to be started again") {
          "\(facts.tracks.agentName) logged nothing for longer than a loop, so it was probably stopped, too, or hung."
        }
      }
      return Wait(.notice, after: [.fault], until: found, "\(facts.tracks.agentName) on \(member) to notice") {
        "\(facts.tracks.agentName) checks PostgreSQL once per loop."
      }.bounded(.haLoop, by: [advice(.loopWait)])
    }
  }

  private var recovery: Wait {
    let isStalled = facts.draft.all(.primaryInterruption).contains { disturbance in
      !disturbance.evidence.isEmpty && disturbance.evidence.allSatisfy { facts.tracks.shows(.stall, $0) }
    }
    func wait(_ goal: String, _ explanation: () -> String) -> Wait {
      let waitingFor = "PostgreSQL\(Unnamed.name(member).map { " on \($0)" } ?? "") to \(goal)"
      return Wait(.recovery, after: [.fault, .notice], until: milestones.writableAt, waitingFor, explanation)
    }
    if isStalled { return wait("answer again") { "PostgreSQL was running but did not answer." } }
    let hasStart = facts.subject.map { subject in
      facts.first(.start, of: subject, in: facts.window) != nil
    }
    let settings = [advice("postgresql", "checkpoint_timeout"), advice("postgresql", "max_wal_size")]
    // Nobody else can take over while Patroni waits for a server that recovers by itself.
    let isHeld = facts.tracks.manager.hasLock && facts.showsNoTakeover && facts.tracks.agents[member]?.isHeard == true
    let replay = "replay its WAL" + (isHeld ? ", while Patroni kept the leader lock" : "")
    return wait(found == nil && facts.has(.crashRestart, of: member) ? replay : "accept writes again") {
      "PostgreSQL had to \(hasStart == true ? "start" : "end all sessions") and replay its WAL since the last "
        + "checkpoint."
    }.bounded(
      found == nil ? .unsettable : .crashRecovery,
      by: settings + (found == nil ? [] : [advice(.primaryStartTimeout)])
    )
  }

  private var room: Wait {
    let end =
      milestones.writableAt ?? facts.draft.disturbances.filter { $0.kind != .client }.compactMap(\.window.to).max()
    if facts.draft.has(.diskFull) {
      return Wait(.recovery, after: [.fault], until: end, "free disk space on \(member)") { "The disk was full." }
    }
    return Wait(.recovery, after: [.fault], until: end, "free connection slots on \(member)") {
      "PostgreSQL refused new connections."
    }.bounded(by: [advice("postgresql", "max_connections", suggested: "a connection pooler in front of PostgreSQL")])
  }
}
