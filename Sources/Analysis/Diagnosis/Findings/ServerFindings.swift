import Model

extension FindingDetectors {
  static let serverMeanings: Glossary = """
    member_start_failed: PostgreSQL does not start on a member
      Patroni tried to start PostgreSQL, and it stopped again, usually over and over.
      Why it happens: Diverged timelines, missing WAL, a wrong parameter, permissions, a full disk, or a port in use.
      In the logs: `failed to start postgres`, state `start failed`. The reason is the FATAL or PANIC line in
      PostgreSQL's log just before.
      What to do next: Read that line first. A restart does not help if the data has diverged, and a reinit does not
      help against a wrong parameter.
      See reinit_member, restart_member
    postgres_stalled: PostgreSQL runs but does not answer
      The processes exist and connections may even open, but queries hang, so Patroni cannot see the server's state.
      Why it happens: The disk does not respond, all connection slots are in use, a lock blocks Patroni's query, or the
      process is stopped.
      In the logs: `Error communicating with PostgreSQL. Will try again later`, and timeouts of clients without error
      lines.
      What to do next: Check I/O and processes in state D on that host, and pg_stat_activity if you can still connect.
      See investigate_stall, connections_exhausted
    data_directory_lost: A data directory is missing or empty
      Patroni or PostgreSQL found no data where there had been some.
      Why it happens: A volume that was not mounted, a new empty volume, deleted files, or the wrong owner after a
      restore.
      In the logs: `data directory is not accessible`, `released leader key voluntarily as data dir empty and currently
      leader`, or `data directory lock file is invalid`.
      What to do next: Check the mount before you initialise anything: the data may be intact. If it is really gone and
      a leader is healthy, reinitialise the member.
      See reinit_member, restore_from_backup
    wal_corrupt: WAL cannot be read
      The server needs WAL that is damaged or belongs to another cluster.
      Why it happens: Storage faults, an incomplete copy, or files of another cluster or timeline in pg_wal or the
      archive.
      In the logs: `could not locate a valid checkpoint record`, `out-of-sequence timeline ID`, `WAL file is from
      different database system`. An `invalid record length` at the very end of WAL is normal.
      What to do next: Keep the files, check the storage, and rebuild the member from a healthy one. Never run
      pg_resetwal on the only copy.
      See reinit_member, restore_from_backup
    history_file_invalid: A timeline history file is wrong
      A .history file contradicts the WAL or cannot be read, so recovery does not know which timeline to follow.
      Why it happens: Files of another cluster in the archive, files that were deleted or copied by hand, or a promotion
      during a restore.
      In the logs: `invalid data in history file`, or `according to history file, WAL location ... belongs to timeline`.
      What to do next: Do not edit or delete history files. Check that the archive belongs to this cluster, then rebuild
      the member.
      See reinit_member, restore_from_backup
    control_file_rewritten: The control file was overwritten
      pg_control is not as PostgreSQL wrote it, so the data of this copy may not be consistent.
      Why it happens: A storage fault, an interrupted copy or pg_rewind, or an attempt to make a server start by force.
      In the logs: `incorrect checksum in control file`, `system ID is invalid`.
      What to do next: Use this copy only to rescue data with pg_dump. Rebuild the cluster from a healthy copy or a
      backup.
      See restore_from_backup, reinit_member
    unclean_stop: PostgreSQL had stopped without a clean shutdown
      At its next start, PostgreSQL noticed this and ran crash recovery.
      Why it happens: A crash, SIGKILL, a power failure, or an immediate shutdown.
      In the logs: `database system was interrupted; last known up at`, `database system was not properly shut down`.
      What to do next: Crash recovery repairs the data. To find out what stopped the server, read the lines before the
      gap and the kernel's log.
      See investigate_crash, postmaster_crash
    crash_restart: One crash ended all sessions
      A backend crashed, PostgreSQL ended all others, and the server restarted.
      Why it happens: Shared memory may be damaged after a crash. Patroni sets restart_after_crash to off and decides
      itself whether to restart.
      In the logs: `was terminated by signal`, `terminating any other active server processes`, `all server processes
      terminated; reinitializing` or `shutting down because restart_after_crash is off`.
      What to do next: The line `Failed process was running` shows the statement. Signal 9 suggests a lack of memory, 11
      and 6 a bug.
      See investigate_crash, backend_crash
    """

  var failedStarts: [Finding] {
    facts.log.directory.members.compactMap { member in
      let listed = facts.episode(.listedFailedStart, of: member)
      let isLoop = facts.status != .resolved && facts.conditions.keepsFailingInRedo(member)
      guard let first = (facts.episode(isLoop ? .failedStart : .lastingFailedStart, of: member) ?? listed)?.first else {
        return nil
      }
      let last = listed?.last == first ? nil : listed?.last
      return facts.finding(.memberStartFailed, .critical, member: member, by: [first, last]) {
        "PostgreSQL on \(member) does not start."
      }
    }
  }

  var postgresStalled: Finding? {
    guard let stall = facts.episode(.stall)?.atLeast(2), let member = stall.member,
      facts.first(.stop, of: member) == nil
    else { return nil }
    return facts.finding(.postgresStalled, .critical, member: member, confidence: 0.7, by: stall.evidence) {
      "PostgreSQL on \(member) is running but does not answer \(facts.tracks.agentName)."
    }
  }

  var damagedData: [Finding] {
    let codes: [(Reason, FindingCode, String)] = [
      (.wal, .walCorrupt, "WAL is damaged"), (.history, .historyFileInvalid, "A timeline history file is invalid"),
      (.controlFile, .controlFileRewritten, "The control file is damaged"),
    ]
    let lost = (facts.episode(.lostDirectory)?.first ?? facts.emptyLeader).map { line in
      facts.finding(.dataDirectoryLost, .critical, member: line.member, by: [line]) {
        "The data directory of \(line.member ?? "a member") is missing or cannot be read."
      }
    }
    // PostgreSQL calls a checkpoint record invalid even if the whole segment is missing.
    let damage = facts.failedRestore?.reason == .backup ? nil : facts.episode(.damagedData)
    let damaged = codes.map { reason, code, words in
      damage?.because(reason).map(\.first).map { line in
        facts.finding(code, .critical, member: line.member, by: [line]) { "\(words) on \(line.member ?? "a member")." }
      }
    }
    return ([lost] + damaged).compactMap { $0 } + (damaged[0] == nil ? brokenChain : [])
  }

  /// A start fetches the segment again, so only a record that is still bad after one counts as damage.
  private var brokenChain: [Finding] {
    guard let last = facts.badRecords.last, let member = last.member,
      let start = facts.observations.tracks.last(.start, of: member), start.index < last.index,
      facts.tracks.replication[member]?.lastingStream(after: start.at) == nil
    else { return [] }
    return [
      facts.finding(.walCorrupt, .critical, member: member, confidence: 0.8, by: [start, last]) {
        "Even after a start, \(member) does not get past a bad WAL record."
      }
    ]
  }

  var uncleanStop: Finding? {
    guard [.primaryOutage, .failover, .replicaOutage].contains(facts.kind), let member = facts.subject else {
      return nil
    }
    guard let line = facts.episode(.uncleanStart, of: member)?.first, !facts.tracks.isOfNewData(line) else {
      return nil
    }
    return facts.finding(.uncleanStop, .warning, member: member, by: [line]) {
      "PostgreSQL on \(member) had stopped without a clean shutdown."
    }
  }

  var crashRestart: Finding? {
    guard let crash = facts.episode(.crash)?.first,
      let reset = (facts.episode(.sessionReset) ?? facts.episode(.crashRestart))?.first
    else { return nil }
    return facts.finding(.crashRestart, .critical, member: crash.member, by: [crash, reset].distinct) {
      "A server process on \(crash.member ?? "the primary") crashed, so PostgreSQL ended all sessions."
        + (facts.repeatedCrashes(of: crash.member).map { " " + $0 } ?? "")
    }
  }
}

extension IncidentFacts {
  /// The lines of a replica that keeps failing at one WAL record until the log ends, and has no other complaint.
  var badRecords: [Occurrence] {
    guard kind == .replicaOutage, let subject else { return [] }
    return tracks.badRecord(of: subject, in: window)
  }

  /// A further sentence on how often the member's server has crashed; nil for a single crash.
  func repeatedCrashes(of member: String?) -> String? {
    let earlier = member == subject ? draft.precedents.reduce(0) { $0 + $1.crashes } : 0
    let count = earlier + (episode(.crashRestart, of: member)?.count ?? 0)
    return count > 1 ? "This happened \(count) times." : nil
  }
}
