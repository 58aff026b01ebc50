public import Model

/// Parses the results of `ServerQuestions`.
public enum ServerReader {
  private static let mostRows = 500

  /// Parses the result of `ServerQuestions.facts`.
  public static func facts(_ json: JSONValue) -> ServerFacts? {
    guard let isInRecovery = json["in_recovery"]?.boolean else { return nil }
    var facts = ServerFacts()
    facts.isInRecovery = isInRecovery
    facts.position = json["position"]?.lsn
    facts.isReplayPaused = json["replay_paused"]?.boolean
    facts.timeline = json["wal_file"]?.shortText.flatMap(timelineOfFile)
    for setting in json["settings"]?.elements?.prefix(mostRows) ?? [] {
      if let name = setting["name"]?.shortText { facts.settings[name] = setting["value"]?.shortText ?? "" }
    }
    if let modes = json["commit_modes"]?.elements {
      facts.commitSettings = CommitSettings(
        synchronousCommit: facts.settings["synchronous_commit"],
        ofRoles: modes.compactMap(\.shortText),
        fsync: facts.settings["fsync"]
      )
    }
    readReceiver(json["receiver"], into: &facts)
    facts.standbys = (json["standbys"]?.elements ?? []).prefix(mostRows).compactMap(\.standby)
    facts.slots = (json["slots"]?.elements ?? []).prefix(mostRows).compactMap(slot)
    facts.lastArchived = instant(json["last_archived"])
    facts.lastArchivingFailure = instant(json["last_failed"])
    facts.sessions = json["sessions"]?.integer
    facts.replayed = json["replayed"]?.lsn
    facts.hasBlockedWriters = (json["blocked_writers"]?.integer ?? 0) > 0
    facts.flushed = json["flushed"]?.lsn
    facts.isAwaitingDelay = json["replay_waits_for"]?.string?.hasSuffix("RecoveryApplyDelay") == true
    facts.isReadOnly = json["read_only"]?.boolean ?? false
    // Without `pg_monitor`, neither sessions nor the states of standbys are seen.
    if !isInRecovery, facts.sessions != nil {
      let ready = json["standbys"]?.elements?.count(where: \.isSynchronous)
      facts.doCommitsWait = ready ?? 0 < neededStandbys(facts.settings)
    }
    return facts
  }

  /// Compares two results of `ServerQuestions.facts` that are more than a second apart, unless they differ.
  package static func addSecondLook(_ later: JSONValue, after first: JSONValue, to facts: inout ServerFacts) {
    func commits(_ json: JSONValue) -> Set<String> {
      Set(json["waiting_commits"]?.elements?.compactMap(\.string) ?? [])
    }
    if !commits(first).isDisjoint(with: commits(later)) { facts.doCommitsWait = true }
    guard let replayed = facts.replayed, later["replayed"]?.lsn == replayed, let received = first["position"]?.lsn,
      received > replayed, facts.isStreaming == true, !facts.isDelayed
    else { return }
    // WAL is sent up to the end of a record or of a page, and only the latter can leave a record unfinished.
    let hasWholeRecord = received.bytes % 8192 != 0 || received.bytes - replayed.bytes > 1 << 20
    let wait = later["replay_waits_for"]?.string ?? ""
    let yieldsToQuery = wait.contains("RecoveryConflict") || wait.hasPrefix("Lock ") || wait.hasPrefix("BufferPin")
    facts.isReplayStuck = hasWholeRecord && (!yieldsToQuery || facts.settings["max_standby_streaming_delay"] == "-1")
  }

  /// From `pg2`, `2 (pg2, pg3)` or `ANY 2 (pg2, pg3)`.
  private static func neededStandbys(_ settings: [String: String]) -> Int {
    guard let names = settings["synchronous_standby_names"], !names.isEmpty,
      !["off", "local"].contains(settings["synchronous_commit"])
    else { return 0 }
    return names.firstIndex(of: "(").flatMap { Int(names[..<$0].filter(\.isNumber)) } ?? 1
  }

  /// Adds the result of `ServerQuestions.controlData`.
  public static func addControlData(_ json: JSONValue, to facts: inout ServerFacts) {
    facts.systemIdentifier = json["system_identifier"]?.shortText
    guard facts.isInRecovery == true else { return }
    let newest = json["newest_wal_file"]?.shortText.flatMap(timelineOfFile)
    let timelines = [json["checkpoint_timeline"]?.integer, json["recovery_timeline"]?.integer, facts.timeline, newest]
    facts.timeline = timelines.compactMap { $0 }.filter { $0 > 0 }.max()
  }

  private static func readReceiver(_ json: JSONValue?, into facts: inout ServerFacts) {
    guard facts.isInRecovery == true, let json else { return }
    // Without `pg_monitor`, all columns but the process id are null.
    guard let status = json["status"]?.shortText else {
      if json == .null { facts.isStreaming = false }
      return
    }
    let connection = json["conninfo"]?.shortText ?? ""
    facts.isStreaming = status == "streaming"
    facts.receiver = ServerFacts.Receiver(
      sender: json["sender_host"]?.shortText.map { Place(host: $0, port: json["sender_port"]?.integer ?? 5432) },
      slot: json["slot_name"]?.shortText,
      applicationName: value(of: "application_name", in: connection)
    )
    facts.timeline = json["received_tli"]?.integer ?? facts.timeline
    facts.position = [json["flushed_lsn"]?.lsn, facts.position].compactMap { $0 }.max()
  }

  private static func slot(_ json: JSONValue) -> ServerFacts.Slot? {
    guard let name = json["slot_name"]?.shortText else { return nil }
    return ServerFacts.Slot(
      name: name,
      isActive: json["active"]?.boolean ?? false,
      isPhysical: json["slot_type"]?.shortText == "physical",
      walStatus: json["wal_status"]?.shortText
    )
  }

  /// Milliseconds since 1970.
  private static func instant(_ json: JSONValue?) -> Instant? {
    json?.integer.map { Instant(milliseconds: Int64($0)) }
  }

  /// The first eight hexadecimal digits of a WAL file's name.
  private static func timelineOfFile(_ name: String) -> Int? { Int(name.prefix(8), radix: 16) }

  /// The value of a keyword in a connection string as libpq prints it.
  static func value(of keyword: String, in connection: String) -> String? {
    for word in connection.split(separator: " ") where word.hasPrefix("\(keyword)=") {
      let value = word.dropFirst(keyword.count + 1).filter { $0 != "'" }
      return value.isEmpty ? nil : String(value)
    }
    return nil
  }
}
