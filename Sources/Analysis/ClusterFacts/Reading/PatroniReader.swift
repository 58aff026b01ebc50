public import Model

/// Parses the JSON of Patroni's REST API and of `patronictl`.
///
/// The formats are those of Patroni 2.1 to 4.1: `cluster_as_json` (`patroni/utils.py`), `do_GET_patroni`,
/// `do_GET_history` and `do_GET_config` (`patroni/api.py`), `output_members` and `history` (`patroni/ctl.py`).
public enum PatroniReader {
  /// No real cluster has more.
  private static let mostMembers = 200
  private static let mostPromotions = 10_000

  /// Parses `GET /patroni`; nil for other JSON.
  public static func agent(_ json: JSONValue) -> AgentFacts? {
    guard json["state"]?.shortText != nil || json["patroni"] != nil else { return nil }
    var facts = AgentFacts()
    facts.scope = json["patroni"]?["scope"]?.shortText
    facts.name = json["patroni"]?["name"]?.shortText
    facts.role = json["role"]?.shortText
    facts.state = json["state"]?.shortText
    facts.replicationState = json["replication_state"]?.shortText
    facts.timeline = timeline(json["timeline"])
    let log = json["xlog"]
    facts.position = (log?["location"] ?? log?["received_location"] ?? log?["replayed_location"])?.lsn
    facts.replayed = log?["replayed_location"]?.lsn
    facts.isReplayPaused = log?["paused"]?.boolean
    facts.systemIdentifier = json["database_system_identifier"]?.shortText
    facts.isPaused = json["pause"]?.boolean ?? false
    facts.isFailsafeActive = json["failsafe_mode_is_active"]?.boolean ?? false
    facts.isWatchdogFailed = json["watchdog_failed"]?.boolean ?? false
    facts.isRestartPending = json["pending_restart"]?.boolean ?? false
    facts.storeSeen = instant(json["dcs_last_seen"])
    facts.standbys = (json["replication"]?.elements ?? []).prefix(mostMembers).compactMap(\.standby)
    let tags = json["tags"]
    let priority = tags?["failover_priority"].flatMap { $0.integer ?? $0.string.flatMap { Int($0) } } ?? 1
    facts.refusesFailover = isSet(tags?["nofailover"]) ?? (priority <= 0)
    facts.followsArchive = isSet(tags?["nostream"]) ?? false
    return facts
  }

  /// Parses `GET /cluster`; nil for other JSON.
  public static func cluster(_ json: JSONValue) -> Listing? {
    guard let members = json["members"]?.elements else { return nil }
    return Listing(
      scope: json["scope"]?.shortText,
      members: members.prefix(mostMembers).compactMap(member),
      isPaused: json["pause"]?.boolean ?? false
    )
  }

  private static func member(_ json: JSONValue) -> ListedMember? {
    guard let name = json["name"]?.shortText, let role = json["role"]?.shortText else { return nil }
    return ListedMember(
      name: name,
      role: role,
      state: json["state"]?.shortText ?? "",
      timeline: timeline(json["timeline"]),
      lag: ["lag", "receive_lag", "replay_lag"].compactMap { json[$0]?.byteCount }.max(),
      place: json["host"]?.shortText.map { Place(host: $0, port: port(json["port"]) ?? 5432) },
      agentPlace: json["api_url"]?.shortText.flatMap { place(ofURL: $0) },
      isRestartPending: json["pending_restart"]?.boolean ?? false
    )
  }

  /// Parses `patronictl list --format json`; nil for other JSON.
  public static func list(_ json: JSONValue) -> Listing? {
    guard let rows = json.elements, !rows.isEmpty else { return nil }
    let members = rows.prefix(mostMembers).compactMap(row)
    guard members.count == min(rows.count, mostMembers) else { return nil }
    let scopes = Set(rows.compactMap { $0["Cluster"]?.shortText })
    return Listing(scope: scopes.count == 1 ? scopes.first : nil, members: members)
  }

  /// Here, keys are column titles, roles are words (`Sync Standby`), and the lag is in MB.
  private static func row(_ json: JSONValue) -> ListedMember? {
    guard let name = json["Member"]?.shortText, let role = json["Role"]?.shortText else { return nil }
    let megabytes = ["Lag in MB", "Receive Lag", "Replay Lag"].compactMap { json[$0]?.integer }.max()
    let pending = json["Pending restart"]?.shortText
    return ListedMember(
      name: name,
      role: role.lowercased().split(separator: " ").joined(separator: "_"),
      state: json["State"]?.shortText ?? "",
      timeline: timeline(json["TL"]),
      lag: megabytes.flatMap { (0..<1_000_000_000).contains($0) ? $0 * 1_048_576 : nil },
      place: json["Host"]?.shortText.flatMap(host),
      isRestartPending: pending == "*"
    )
  }

  /// Parses `GET /history` or `patronictl history --format json`; nil for other JSON.
  public static func history(_ json: JSONValue) -> [HistoryEntry]? {
    guard let rows = json.elements else { return nil }
    let promotions = rows.suffix(mostPromotions).compactMap { row -> HistoryEntry? in
      guard let from = timeline(row[0] ?? row["TL"]) else { return nil }
      return HistoryEntry(
        from: from,
        lsn: (row[1] ?? row["LSN"])?.lsn,
        at: (row[3] ?? row["Timestamp"])?.shortText.flatMap { Instant(rfc3339: $0) },
        leader: (row[4] ?? row["New Leader"])?.shortText
      )
    }
    return promotions.count == min(rows.count, mostPromotions) ? promotions : nil
  }

  /// Parses `GET /config`; nil for other JSON.
  public static func configuration(_ json: JSONValue) -> DynamicConfiguration? {
    guard case .object = json else { return nil }
    return json.fields.mapValues { String($0.prefix(JSONValue.longestText)) }
  }
}

// MARK: - Values

extension PatroniReader {
  /// Patroni takes a tag for what Python does, so the text "false" is true.
  private static func isSet(_ tag: JSONValue?) -> Bool? {
    tag?.boolean ?? tag?.integer.map { $0 != 0 } ?? tag?.string.map { !$0.isEmpty }
  }

  private static func timeline(_ json: JSONValue?) -> Int? {
    json?.integer.flatMap { $0 > 0 && $0 <= Int(UInt32.max) ? $0 : nil }
  }

  private static func port(_ json: JSONValue?) -> Int? {
    json?.integer.flatMap { (1...65_535).contains($0) ? $0 : nil }
  }

  private static func instant(_ json: JSONValue?) -> Instant? {
    guard let seconds = json?.number, seconds > 0, seconds < 1e11 else { return nil }
    return Instant(milliseconds: Int64(seconds * 1000))
  }

  /// `pg1`, `pg1:5433`, `[::1]:5433`.
  private static func host(_ text: String) -> Place? {
    guard let colon = text.lastIndex(of: ":"), let port = Int(text[text.index(after: colon)...]) else {
      return Place(host: text, port: 5432)
    }
    let host = text[..<colon]
    guard !host.contains(":") || host.hasPrefix("[") else { return Place(host: text, port: 5432) }
    return Place(host: host.filter { $0 != "[" && $0 != "]" }, port: port)
  }

  /// Host and port of a URL such as `http://pg1:8008/patroni`.
  public static func place(ofURL url: String) -> Place? {
    guard let scheme = url.firstRange(of: "://") else { return nil }
    let authority = url[scheme.upperBound...].prefix { $0 != "/" && $0 != "?" && $0 != "#" }
    let bare = authority.split(separator: "@", omittingEmptySubsequences: false).last.map(String.init) ?? ""
    guard !bare.isEmpty else { return nil }
    let hasPort = bare.hasSuffix("]") ? false : bare.contains(":")
    return host(hasPort ? bare : "\(bare):\(url.hasPrefix("https:") ? 443 : 80)")
  }
}
