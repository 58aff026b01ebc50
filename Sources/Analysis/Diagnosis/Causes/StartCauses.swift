import Model

// Settings and damaged data that keep a server, an agent or a new cluster from starting.

extension RootCauseReader {
  static let startMeanings: Glossary = """
    configuration_error: A setting is wrong
      A component followed its configuration, and the configuration was wrong.
      Why it happens: A typing error, timeouts that contradict each other, a missing section, or a parameter of another
      version.
      In the logs: A component refuses to start and names its configuration, or behaves in a way that only a setting
      explains.
      What to do next: Run patroni --validate-config on the file, or haproxy -c -f, before you restart anything.
      See fix_configuration, patroni_start_failed
    data_corruption: Data or WAL is damaged
      The server read data that is damaged, and refuses to continue.
      Why it happens: Storage that loses writes which it had confirmed, an interrupted copy, deleted or foreign WAL
      files, or pg_resetwal.
      In the logs: `could not locate a valid checkpoint record`, `invalid page in block`, `out-of-sequence timeline ID`,
      `unexpected timeline ID`.
      What to do next: Leave the damaged copy untouched and work from a healthy member or a backup. pg_resetwal destroys
      consistency and repairs nothing.
      See wal_corrupt, restore_from_backup
    """

  var startCauses: [Hypothesis] { [configuration, corruption, emptiness] }

  /// Only a member's own lines say something about its settings; a bootstrap may fail on any member.
  private func own(_ trouble: Sign) -> Episode? {
    // A cluster without a leader has no subject, unless the log knows only one member.
    let subject = facts.subject ?? (facts.kind == .primaryOutage ? facts.log.directory.members.only : nil)
    return facts.kind == .bootstrapFailure ? facts.episode(trouble) : facts.episode(trouble)?.on(subject)
  }

  private var configuration: Hypothesis {
    let lock = own(.failedStart)?.because(.lockFile)?.first
    let settings = serverSettings
    let component = settings == nil && lock == nil ? facts.tracks.manager.component : "postgresql"
    var cause = Hypothesis(.configurationError, member: facts.subject, component: component)
    cause.support(0.75, by: [own(.failedAgentStart)?.first]) { "\(facts.tracks.agentName) refuses to start." }
    let failures = own(.failedBootstrap)
    // Patroni gives up only in its next round after the server did.
    let starts = failures.flatMap {
      facts.episode(
        .failedStart,
        of: $0.member,
        in: Window(from: $0.first.at - facts.tracks.timing.ttl, to: $0.first.at)
      )
    }
    let error = (failures?.explained ?? starts?.explained)?.first
    cause.support(0.5, by: (failures?.evidence ?? []) + [error]) {
      "Initialising the cluster failed" + (error?[.error].map { ": \($0)" } ?? "") + "."
    }
    cause.support(0.8, by: [settings]) { settings.map(Self.refusal) ?? "" }
    cause.support(0.6, by: [lock]) {
      lock?[.error].map { "PostgreSQL cannot write its lock file \(lock?[.path] ?? "postmaster.pid"): \($0)." }
        ?? "Another server uses the data directory, or has left its lock file behind."
    }
    cause.support(0.6, by: [facts.failedRestore].filter { $0?.reason == .backup }) {
      "Recovery does not get the WAL that the backup begins with: restore_command does not deliver it, or is not set."
    }

    // Patroni drops the slot of a member that is away.
    if cause.confidence == 0 { cause.earliest = own(.missingSlot).map { $0.first.at - facts.tracks.timing.ttl } }
    cause.support(0.5, from: own(.missingSlot)?.atLeast(2)) { slots in
      "The replication slot \(slots.last[.slot].map { "\($0.prefix(200)) " } ?? "")that it needs does not exist."
    }
    return cause
  }

  /// What the server cannot work with, as its line names it.
  private static func refusal(_ line: Occurrence) -> String {
    if let setting = line[.setting] {
      return "PostgreSQL cannot work with \(setting)\(line[.value].map { " = \($0)" } ?? " as it is")."
    }
    if line.reason == .rights, let path = line[.path] { return "The owner or the permissions of \(path) are wrong." }
    if line.reason == .bind { return "PostgreSQL cannot listen on its address and port." }
    if line.reason == .memory {
      return "PostgreSQL does not get the shared memory or the semaphores that it asks for."
    }
    if let path = line[.path], line.shows(.fileUnusable) {
      return "PostgreSQL cannot use \(path.prefix(200))\(line[.error].map { ": \($0.prefix(200))" } ?? "")."
    }
    return line.reason == .version
      ? "The data directory belongs to another major version or build of PostgreSQL."
      : "PostgreSQL cannot work with its settings or its data directory as they are."
  }

  /// A start that failed because of a setting, or replay that waits for another one.
  private var serverSettings: Occurrence? {

    let refused = own(.failedStart)?.because(.configuration, .version, .bind, .memory, .rights)?.first
    // Another line may name the setting.
    if let refused, refused.reason != .configuration || own(.wrongSetting) == nil { return refused }
    let paused = own(.pausedReplay)?.because(.parameters)?.first
    let failed = own(.failedStart)?.first
    // A wrong setting does no harm while the server runs.
    return paused
      ?? failed.flatMap { start in
        let near = Window(
          from: max(facts.window.from, start.at - facts.tracks.timing.ttl),
          to: start.at + facts.tracks.timing.ttl
        )
        return facts.episode(.wrongSetting, of: start.member, in: near)?.told(by: .server)?.first
      }
  }

  /// The member that the DCS names as leader releases the lock because it has no data.
  private var emptiness: Hypothesis {
    let given = facts.emptyLeader
    var cause = Hypothesis(.dataDirectoryLost, member: given?.member, component: "postgresql")
    cause.support(0.8, by: facts.kind == .bootstrapFailure ? [given] : []) {
      "\(given?.member ?? "The member") held the leader lock but has no data any more."
    }
    return cause
  }

  private var corruption: Hypothesis {
    var cause = Hypothesis(.dataCorruption, member: facts.subject, component: "postgresql")
    guard facts.failedRestore?.reason != .backup else { return cause }

    cause.support(0.85, from: own(.damagedData)) { _ in "A data, WAL or timeline history file is damaged." }
    let records = facts.badRecords
    cause.support(0.6, by: records) {
      "Replay does not get past the WAL record at \(records.first?[.lsn] ?? "one position"): it is damaged, or does not "
        + "continue the WAL before it."
    }
    cause.support(0.7, by: [own(.failedStart)?.because(.checkpoint, .backup)?.first]) {
      "Recovery cannot find the checkpoint to start from."
    }
    return cause
  }
}
