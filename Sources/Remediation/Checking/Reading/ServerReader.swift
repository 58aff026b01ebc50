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
    readReceiver(json["receiver"], into: &facts)
    facts.standbys = (json["standbys"]?.elements ?? []).prefix(mostRows).compactMap(\.standby)
    facts.slots = (json["slots"]?.elements ?? []).prefix(mostRows).compactMap(slot)
    facts.lastArchived = instant(json["last_archived"])
    facts.lastArchivingFailure = instant(json["last_failed"])
    facts.sessions = json["sessions"]?.integer
    return facts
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
