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
  private func lines(_ kinds: EventKind...) -> [Occurrence] {
    // A cluster without a leader has no subject, unless the log knows only one member.
    let subject = facts.subject ?? (facts.kind == .primaryOutage ? facts.directory.members.only : nil)
    return facts.occurrences.of(kinds, in: facts.window).filter {
      facts.kind == .bootstrapFailure || $0.member == subject
    }
  }

  private var configuration: Hypothesis {
    let lock = lines(.serverStartFailed).first { $0.reason == "lock_file" }
    let settings = serverSettings
    let component = settings == nil && lock == nil ? facts.manager.component : "postgresql"
    var cause = Hypothesis(.configurationError, member: facts.subject, component: component)
    cause.support(0.75, by: [lines(.agentStartFailed).first]) { "\(facts.agentName) refuses to start." }
    let failures = lines(.bootstrapFailed)
    // Patroni gives up only in its next round after the server did.
    let starts = failures.first.map {
      facts.occurrences.of(.serverStartFailed, member: $0.member, in: Window(from: $0.at - 30, to: $0.at))
    }
    let error = (failures + (starts ?? [])).first { $0[.error] != nil }
    cause.support(0.5, by: failures.ends + [error]) {
      "Initialising the cluster failed" + (error?[.error].map { ": \($0)" } ?? "") + "."
    }
    cause.support(0.8, by: [settings]) { settings.map(Self.refusal) ?? "" }
    cause.support(0.6, by: [lock]) {
      lock?[.error].map { "PostgreSQL cannot write its lock file \(lock?[.path] ?? "postmaster.pid"): \($0)." }
        ?? "Another server uses the data directory, or has left its lock file behind."
    }
    cause.support(0.6, by: [facts.failedRestore].filter { $0?.reason == "backup" }) {
      "Recovery does not get the WAL that the backup begins with: restore_command does not deliver it, or is not set."
    }
    let slots = lines(.replicationSlotChanged).filter { $0.reason == "missing" }
    cause.support(0.5, if: slots.count >= 2, by: [slots.first, slots.last]) {
      "The replication slot \(slots.last?[.slot].map { "\($0.prefix(200)) " } ?? "")that it needs does not exist."
    }
    return cause
  }

  /// What the server cannot work with, as its line names it.
  private static func refusal(_ line: Occurrence) -> String {
    if let setting = line[.setting] {
      return "PostgreSQL cannot work with \(setting)\(line[.value].map { " = \($0)" } ?? " as it is")."
    }
    if line.reason == "rights", let path = line[.path] { return "The owner or the permissions of \(path) are wrong." }
    if line.reason == "bind" { return "PostgreSQL cannot listen on its address and port." }
    if line.reason == "memory" {
      return "PostgreSQL does not get the shared memory or the semaphores that it asks for."
    }
    if let path = line[.path], line.shows(.fileUnusable) {
      return "PostgreSQL cannot use \(path.prefix(200))\(line[.error].map { ": \($0.prefix(200))" } ?? "")."
    }
    return line[.reason] == "version"
      ? "The data directory belongs to another major version or build of PostgreSQL."
      : "PostgreSQL cannot work with its settings or its data directory as they are."
  }

  /// A start that failed because of a setting, or replay that waits for another one.
  private var serverSettings: Occurrence? {
    let reasons: Set<String> = ["configuration", "version", "bind", "memory", "rights"]
    let refused = lines(.serverStartFailed).first { reasons.contains($0.reason ?? "") }
    // Another line may name the setting.
    if let refused, refused.reason != "configuration" || lines(.faultConfiguration).isEmpty { return refused }
    let paused = lines(.recoveryPaused).first { $0.reason == "parameters" }
    let failed = lines(.serverStartFailed).first
    // A wrong setting does no harm while the server runs.
    return paused
      ?? lines(.faultConfiguration).first { line in
        line.role == .server && failed.map { abs($0.at.seconds(since: line.at)) < 30 } ?? false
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
    guard facts.failedRestore?.reason != "backup" else { return cause }
    let damaged = lines(.faultDataCorrupt)
    cause.support(0.85, by: [damaged.first, damaged.last]) { "A data, WAL or timeline history file is damaged." }
    let records = facts.badRecords.ends
    cause.support(0.6, by: records) {
      "Replay does not get past the WAL record at \(records.first?[.lsn] ?? "one position"): it is damaged, or does not "
        + "continue the WAL before it."
    }
    cause.support(0.7, by: [lines(.serverStartFailed).first { ["checkpoint", "backup"].contains($0.reason) }]) {
      "Recovery cannot find the checkpoint to start from."
    }
    return cause
  }
}
