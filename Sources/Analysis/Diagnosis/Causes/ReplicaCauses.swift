import Model

// Why a member that is not the leader failed, does not start or does not follow.

extension RootCauseReader {
  static let replicaMeanings: Glossary = """
    timeline_divergence: A member's WAL differs from the primary's
      The member wrote or replayed WAL that is not part of the primary's history.
      Why it happens: It was primary when another member was promoted, or it followed such a primary.
      In the logs: `requested timeline N is not a child of this server's history`, `does not contain minimum recovery
      point`, or `forked off current database system timeline`.
      What to do next: Save the writes that only it has, then rewind or reinitialise it.
      See timeline_split, rewind_member, reinit_member
    authentication_failure: A login was refused
      A password, a certificate or pg_hba.conf refused a connection that the cluster needs.
      Why it happens: A password that was changed on one side only, a missing pg_hba.conf line for a new address, or an
      expired certificate.
      In the logs: `password authentication failed for user`, `no pg_hba.conf entry for replication connection`.
      What to do next: Use the same credentials in the Patroni configuration of all members. Put pg_hba rules there too,
      or Patroni overwrites them.
      See replication_broken, fix_configuration
    replica_lag: A replica was too far behind
      A replica lagged so much that Patroni did not promote it, or that it served old data.
      Why it happens: A long query on the replica that blocks replay, a slow disk or network, or a bulk load on the
      primary.
      In the logs: `My wal position exceeds maximum replication lag`, or `recovery still waiting after ... ms`.
      What to do next: In pg_stat_replication, the first position that falls behind (sent, write, flush, replay) shows
      the cause.
      See no_promotable_member, replica_lagging
    """

  var replicaCauses: [Hypothesis] {
    [walRemoved, divergence, systemID, authentication, network, cutOff, standstill, synchronousStall, lag]
  }

  private var name: String { facts.subject ?? "a standby" }

  private func hypothesis(_ code: RootCauseCode, _ component: String = "postgresql") -> Hypothesis {
    Hypothesis(code, member: facts.subject, component: component)
  }

  private var walRemoved: Hypothesis {
    let removal = facts.episode(.missingWAL) ?? facts.episode(.lostSlot)?.on(facts.subject)
    var cause = hypothesis(.walRemoved)
    cause.support(0.9, from: removal) { _ in "The upstream no longer has the WAL that \(name) needs." }
    let history = facts.episode(.missingHistory, of: facts.subject)?.last
    cause.support(0.8, by: [history]) { "The upstream lacks \(history?[.path] ?? "a file"), which \(name) needs." }
    return cause
  }

  private var divergence: Hypothesis {
    var cause = hypothesis(.timelineDivergence)
    // Without a known leader, the divergence may be left over from an earlier failover.
    let isAlone = facts.tracks.leadership.terms.isEmpty
    let own = facts.episode(.divergence)?.on(facts.subject, nil)?.first
    cause.support(isAlone ? 0.5 : 0.7, by: [own]) { "The data of \(name) has diverged from its upstream." }
    let slot = facts.episode(.missingSlot, of: own?.member)?.last
    cause.support(0, if: own != nil && slot?.index ?? -1 > own?.index ?? .max, by: [slot]) {
      "The replication slot that it needs does not exist either."
    }
    let rewind = facts.episode(.failedRewind)?.explained?.last
    cause.support(0.2, by: [rewind]) { "pg_rewind could not repair it: \(rewind?[.error]?.prefix(200) ?? "")." }
    cause.support(0.6, by: [facts.lead?.first]) { "The upstream has less WAL than \(name)." }
    cause.refute(0.8, if: facts.has(.foreignData)) { "The data belongs to another cluster." }
    cause.refute(0.5, if: facts.has(.damagedData)) { "The data itself is damaged." }
    return cause
  }

  private var systemID: Hypothesis {
    var cause = hypothesis(.systemIDMismatch, facts.tracks.manager.component)
    cause.support(0.95, by: [facts.episode(.foreignData)?.first]) {
      "The data of \(name) belongs to another cluster."
    }
    return cause
  }

  private var authentication: Hypothesis {
    var cause = hypothesis(.authenticationFailure)
    let logins = facts.episode(.unreachableUpstream)?.because(.authentication)
    let firsts = logins?.members.prefix(3).map { logins?.on($0)?.first } ?? []
    cause.support(0.7, by: (firsts + [logins?.last]).distinct) {
      logins?.first.value(of: .lockedRole).map { "The replication role \($0) was not permitted to log in." }
        ?? "The upstream refused the replication login."
    }
    if logins == nil, let member = facts.subject, facts.has(.failedCopy, of: member) {
      cause.support(
        0.65,
        by: [(facts.episode(.refusedLogin, of: member) ?? facts.episode(.refusedLogin)?.because(.hba))?.first]
      ) {
        "The member that the data is copied from refuses the login."
      }
    }
    return cause
  }

  /// The stream broke while both servers kept running.
  private var network: Hypothesis {
    // The upstream reports the timeout of the same stream as well.
    let own = facts.episode(.brokenStream)?.on(facts.subject)?.because(.timeout, .noRoute)
    let upstreams = facts.episode(.lostStandby)?.because(.timeout, .noRoute)
    let streams = facts.subject.flatMap { facts.tracks.replication[$0]?.streams } ?? []
    let isIntermittent = streams.count { facts.window.contains($0.from) } > 1
    var cause = hypothesis(isIntermittent ? .networkDegraded : .networkPartition, "network")
    cause.guess = "the network between \(name) and its upstream failed"
    guard let own, own.count >= 2 || upstreams != nil else { return cause }
    cause.support(0.5, by: own.evidence + [upstreams?.last]) {
      upstreams == nil && own.evidence.allSatisfy { facts.tracks.shows(.unreachableUpstream, $0) }
        ? "\(name) got no answer when it tried to connect to its upstream."
        : "The replication stream timed out while both servers kept running."
          + (own.first.reason == .timeout && upstreams != nil
            ? " By then it had been silent for wal_receiver_timeout, 60 s by default." : "")
    }
    cause.support(0.3, by: [facts.subject.flatMap { facts.episode(.storeFailure, of: $0)?.first }]) {
      "\(name) could not reach the DCS either."
    }
    return cause
  }

  /// Without the DCS, a standby does not learn of a new leader, and Patroni drops its slot.
  private var cutOff: Hypothesis {
    var cause = hypothesis(.dcsUnreachable, facts.storeComponent)
    let cut = facts.subject.flatMap {
      facts.tracks.store.unreachable(for: $0, in: Window(from: facts.start, to: facts.start)).first
    }
    let isStreamLost = facts.tracks.shows(.brokenStream, facts.draft.disturbances.first?.evidence.first)
    cause.support(
      0.55,
      by: [cut?.by].filter { isStreamLost && $0?.at ?? facts.start < facts.start - facts.tracks.timing.slowRound }
    ) {
      "\(name) could not reach the DCS, which tells it whom to follow."
    }
    return cause
  }

  /// Commits wait for a standby until both ends of its stream give up; nil if they did not.
  var cutStream: Hypothesis? {
    guard let own = facts.episode(.brokenStream)?.because(.timeout)?.first,
      let upstream = facts.episode(.lostStandby)?.because(.timeout)?.first
    else { return nil }
    var cause = Hypothesis(.networkPartition, member: own.member, component: "network")
    cause.guess = "the network between the servers failed"
    cause.support(0.5, by: [own, upstream]) {
      "The stream to \(own.member ?? "a standby") timed out while both servers kept running."
    }
    return cause
  }

  /// A standby that wakes up finds its stream dead, or its slot dropped.
  private var standstill: Hypothesis {
    var cause = hypothesis(.patroniStalled, facts.tracks.manager.component)
    let pause = facts.subject.flatMap {
      facts.tracks.standstills(of: $0).last { $0.silence.widened(bySeconds: Slack.report).contains(facts.start) }
    }
    cause.support(0.55, by: [pause?.last]) {
      "\(facts.tracks.agentName) on \(name) had logged nothing\(pause?.silence.lengthText ?? ""): it stood still, or its whole host did."
    }
    return cause
  }

  private var synchronousStall: Hypothesis {
    var cause = hypothesis(.patroniStalled, facts.tracks.manager.component)
    guard let stall = facts.synchronousStall else { return cause }
    cause.support(0.6, by: [stall.last, stall.replacement]) {
      "The synchronous standby \(name) stood still, or its \(facts.tracks.agentName) did, until the leader replaced it."
    }
    return cause
  }

  private var lag: Hypothesis {
    var cause = hypothesis(.replicaLag)
    cause.support(0.7, by: facts.draft.all(.replicaLag).first?.evidence ?? []) {
      "Several listings in a row show \(name) far behind."
    }
    return cause
  }

  // MARK: - What stops a whole replica

  /// The causes that can stop a primary, and lost data.
  var replicaLossCauses: [Hypothesis] {
    let isStartedAgain = facts.subject.map { facts.has(.failedAgentStart, of: $0) } ?? false
    return primaryCauses.map { cause in
      var cause = cause
      // A container that ends because Patroni exits was not stopped by anyone.
      let isStop = [.containerStopped, .patroniStopped, .hostLost].contains(cause.code)
      cause.refute(0.6, if: isStop && isStartedAgain) {
        "It was started again, but \(facts.tracks.agentName) exits by itself."
      }
      return cause
    } + [vanishedData]
  }

  /// A member that had been running copies its data again although nobody removed it, so the data was lost.
  private var vanishedData: Hypothesis {
    var cause = hypothesis(.dataDirectoryLost)
    guard let member = facts.subject, !facts.has(.lostData, of: member) else { return cause }
    cause.support(0.85, by: [facts.tracks.unorderedCopy(to: member, in: facts.window)]) {
      "\(facts.tracks.agentName) found no data on \(member), although it had been running before."
    }
    return cause
  }
}

extension IncidentFacts {
  /// Nil unless the incident begins with it.
  var synchronousStall: SynchronousStall? {
    subject.flatMap { tracks.synchronousStalls(of: $0).first { $0.window.from == start } }
  }

  /// Whether a synchronous standby stood still, and no client is seen to write meanwhile.
  var mayCommitsHaveWaited: Bool {
    guard kind == .replicaOutage, let stall = synchronousStall else { return false }
    let certain = Window(from: stall.last.at + tracks.timing.round, to: stall.replacement.at - Slack.step)
    return tracks.clients.writesSucceeded.within(certain).isEmpty
  }
}
