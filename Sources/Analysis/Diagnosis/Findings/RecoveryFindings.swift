import Model

extension FindingDetectors {
  static let recoveryMeanings: Glossary = """
    rewind_ran: pg_rewind brought a member back
      pg_rewind discarded the member's additional WAL and reset its data to the point where the timelines split.
      Why it happens: use_pg_rewind is on, and the old primary had diverged.
      In the logs: `running pg_rewind from ...`, `servers diverged at WAL location`, `pg_rewind exit code=0` or `Done!`.
      What to do next: This member no longer has the writes after that point. The report shows how much WAL that was.
      See timeline_split, writes_lost
    rewind_failed: pg_rewind failed
      pg_rewind may have changed part of the data directory. Do not start the member in this state.
      Why it happens: WAL is missing back to the last common checkpoint, the login failed, statement_timeout ended the
      query on the source, or files cannot be read.
      In the logs: `pg_rewind exit code=1`, `pg_rewind: error: ...`, `Failed to rewind from healthy primary`.
      What to do next: Reinitialise the member: a copy on which pg_rewind stopped halfway is not usable.
      See reinit_member, enable_rewind
    rewind_impossible: A diverged member cannot be rewound
      The member needs pg_rewind, but that is switched off or cannot run. Until then it does not follow the new primary.
      Why it happens: use_pg_rewind is off, or neither data checksums nor wal_log_hints are on.
      In the logs: A diverged timeline without an attempt to rewind, or a message that wal_log_hints or checksums are
      missing.
      What to do next: Reinitialise the member now. Enable pg_rewind for the next time.
      See reinit_member, enable_rewind
    reinit_ran: A member was copied anew
      Its data directory was deleted and copied from another member.
      Why it happens: Somebody ran patronictl reinit, or Patroni copied it after a failed rewind, if configured to.
      In the logs: `Removing data directory`, `replica has been created using basebackup`, `bootstrapped from leader`.
      What to do next: Check that the member streams. Writes that only it had are gone.
      See timeline_split
    replica_creation_failed: A base backup failed
      A replica could not be copied from its source. Patroni tries again.
      Why it happens: Credentials, pg_hba.conf, no free WAL sender, a source that changed or stopped, or too little disk
      space.
      In the logs: `Error when fetching backup: pg_basebackup exited with code=1` and pg_basebackup's own error.
      What to do next: Test the replication connection from that host, and check max_wal_senders and disk space.
      See check_clone_source, authentication_failure
    recovery_stuck: Recovery does not finish
      The server starts and replays WAL, but never becomes consistent or reaches its recovery target.
      Why it happens: WAL is missing, the recovery target lies beyond the archive, or the server waits for WAL that no
      member sends.
      In the logs: `waiting for WAL to become available`, `the database system is starting up` for minutes, repeated
      restores of the same segment.
      What to do next: Read the minimum recovery point with pg_controldata, and find the WAL segment that contains it.
      See collect_more_logs, restore_from_backup
    bootstrap_failed: The first member of the cluster could not be created
      initdb, the clone or the first start failed, so there is no primary.
      Why it happens: Permissions, a directory that is not empty, missing locales or libraries, or a failing
      post_bootstrap script.
      In the logs: `failed to bootstrap`, `initdb failed`, and a traceback or the tool's own error before it.
      What to do next: Fix what the tool reported. Patroni renames the broken directory and exits, so the next start
      tries again.
      See fix_configuration, waiting_for_leader
    waiting_for_leader: All members wait for a leader that does not exist
      The DCS says that the cluster was initialised. No member leads, and none may initialise it again.
      Why it happens: The initialize key is left over from an earlier cluster or a failed bootstrap, or the member with
      the data is not running.
      In the logs: `waiting for leader to bootstrap` in every loop of every member.
      What to do next: If a member has the data, start that one. Only if none has, remove the key and let a member
      bootstrap.
      See remove_dcs_state, restore_from_backup
    """

  var rewinds: [Finding] {
    if let done = facts.last(.rewound) {
      return [
        facts.finding(.rewindRan, .info, member: done.member, by: [done]) {
          "pg_rewind brought \(done.member ?? "the member") back onto the new timeline."
        }
      ]
    }
    let failed = facts.episode(.failedRewind).map { failures in
      let (last, reported) = (failures.last, failures.on(failures.last.member)?.explained?.last)
      return facts.finding(.rewindFailed, .critical, member: last.member, by: [reported, last].distinct) {
        let leader = last.reason == .unreachable ? last[.leader] : nil
        let reason = leader.map { " halfway because \($0) could not be reached any more" } ?? ""
        let error = reported?[.error]
        return "pg_rewind failed on \(last.member ?? "a member")\(reason)\(error.map { ": \($0.prefix(200))" } ?? "")."
      }
    }
    let impossible = facts.episode(.impossibleRewind).map(\.last).map { line in
      facts.finding(.rewindImpossible, .warning, member: line.member, by: [line]) {
        "pg_rewind cannot be used on \(line.member ?? "a member")."
      }
    }
    return [failed, impossible].compactMap { $0 }
  }

  var rebuiltMembers: [Finding] {
    facts.draft.lostMembers.compactMap { member in
      let after = Window(from: facts.draft.lossOf(member), to: facts.window.to)
      if let done = facts.last(.copied, of: member, in: after) {
        return facts.finding(.reinitRan, .info, member: member, by: [done]) {
          "\(member) was rebuilt from another member."
        }
      }
      let ordered = facts.first(.reinitOrder, of: member, in: after)
      let back = facts.conditions.restoration(of: member, after: after.from)
      guard let ordered, let back, back >= ordered.at else { return nil }
      return facts.finding(.reinitRan, .info, member: member, confidence: 0.9, by: [ordered]) {
        "\(member) was reinitialised and is replicating again."
      }
    }
  }

  var replicaCreationFailed: Finding? {
    guard let failures = facts.episode(.failedCopy) else { return nil }
    let line = failures.last
    // Patroni's last line does not say why.
    let error = line[.error] == nil ? failures.on(line.member)?.explained?.last : nil
    return facts.finding(.replicaCreationFailed, .warning, member: line.member, by: [error, line]) {
      "Copying the data to \(line.member ?? "a member") failed."
    }
  }

  var bootstrapFailed: Finding? {

    guard facts.kind == .bootstrapFailure, let failures = facts.episode(.failedBootstrap) else { return nil }
    return facts.finding(.bootstrapFailed, .critical, member: failures.member, by: failures.evidence) {
      "The new cluster could not be initialised."
    }
  }

  var waitingForLeader: Finding? {

    guard facts.kind == .bootstrapFailure, let wait = facts.episode(.waitForLeader)?.atLeast(3) else { return nil }
    return facts.finding(.waitingForLeader, .critical, member: wait.member, by: wait.evidence) {
      "\(wait.member ?? "A member") has no data and waits for a leader, but there is none."
    }
  }
}
