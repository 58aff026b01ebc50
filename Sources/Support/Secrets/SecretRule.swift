/// Says what is secret, for every output and for the script that runs on a host.
///
/// In free text, a value is secret if its name says so. In a configuration, it is secret unless it is known to be safe.
public enum SecretRule {
  /// Stands in a text for what was taken out.
  public static let mark = "[hidden]"

  /// A name with one of these anywhere is that of a secret.
  public static let secretWords: [StaticString] = [
    "password", "passphrase", "passwd", "passcode", "pwd", "secret", "token", "api_key", "api-key", "apikey",
    "access_key", "authorization", "cookie",
  ]
  /// These count only at the end of a name, as too many other words contain them.
  public static let secretEndings: [StaticString] = [
    "pass", "key", "auth", "_pw", "_pin", "salt", "credential", "credentials", "signature",
  ]
  /// No list could name all the ways in which programs take a password.
  public static let commandEndings: [StaticString] = ["command", "_cmd"]

  private static let textNames = words(
    """
    scope name namespace listen connect_address host hosts protocol data_dir bin_dir config_dir dir username user database
    dbname mode level certfile initdb encoding locale type plugin version hostname container_name image failover node_name
    ttl loop_wait retry_timeout port group nofailover nosync failover_priority failsafe_mode use_pg_rewind use_slots
    initial_cluster initial_cluster_state advertise_client_urls listen_client_urls config_file auto_compaction_mode
    auto_compaction_retention pool_mode listen_addr listen_addresses auth_type sslmode application_name cluster_name
    primary_slot_name archive_mode password_encryption timezone datestyle search_path huge_pages unix_socket_directories
    wal_level wal_compression wal_sync_method log_destination log_directory log_filename log_line_prefix log_statement
    log_timezone log_error_verbosity shared_preload_libraries default_text_search_config sslkey site
    primary_race_backoff
    """
  )
  private static let textBeginnings = words(
    "synchronous_ log_min_ lc_ default_transaction_ recovery_target pg_stat_statements. auto_explain. pgaudit."
  )
  /// Parts of the names of numbers; any other number might be a password.
  private static let numberWords = words(
    """
    ttl wait time retry max min size count segments port priority retention pool group mem buffers cost factor target
    delay interval limit workers connections concurrency threshold attempts margin keepalives vacuum log_ node_id
    """
  )
  private static let switchValues = words("on off true false yes no 0 1 quorum all none null ~")
  private static let units = words("us ms s m min h d b kb mb gb tb")
  /// Their variables are named after their settings.
  private static let programs = words("patroni_ etcd_")

  private static let (wordTexts, endingTexts) = (secretWords.map(\.description), secretEndings.map(\.description))

  /// The lists by the names that they have in the host's script.
  public static var lists: [(name: String, words: [String])] {
    [
      ("secret_words", wordTexts), ("secret_endings", endingTexts),
      ("command_endings", commandEndings.map(\.description)), ("text_names", textNames.sorted()),
      ("text_beginnings", textBeginnings.sorted()), ("number_words", numberWords.sorted()),
      ("switch_values", switchValues.sorted()), ("amount_units", units.sorted()),
      ("variable_beginnings", programs.sorted()), ("access_types", accessTypes.sorted()),
      ("proxy_verbs", proxyVerbs.map { "\($0)=\($1)" }.sorted()), ("proxy_switches", proxySwitches.sorted()),
      ("proxy_options", proxyOptions.sorted()), ("proxy_roles", roles),
    ]
  }

  public static func namesSecret(_ name: String) -> Bool {
    let name = normal(name)
    return !textNames.contains(name) && (endingTexts.contains(where: name.hasSuffix) || has(wordTexts, in: name))
  }

  public static func namesCommand(_ name: String) -> Bool {
    let name = normal(name)
    return commandEndings.contains { name.hasSuffix($0.description) }
  }

  /// Whether a value of a configuration, without its quotes, may leave; the items of a list have the list's name.
  public static func isSafe(_ value: String, named name: String) -> Bool {
    let (name, value) = (normal(name), value.lowercased())
    guard !value.isEmpty, !namesSecret(name), !namesCommand(name) else { return value.isEmpty }
    if switchValues.contains(value) { return true }
    let unit = value.drop { "0123456789.- ".contains($0) }
    if unit.startIndex > value.startIndex, unit.isEmpty ? has(numberWords, in: name) : units.contains(String(unit)) {
      return true
    }
    let isKnown =
      textNames.contains(name) || textBeginnings.contains(where: name.hasPrefix)
      || programs.contains(where: name.hasPrefix) && textNames.contains { name.hasSuffix("_" + $0) }
    // An address may come with a login or with options.
    return isKnown && !value.contains { $0 == "@" || $0 == "?" || $0 == "=" && !name.hasSuffix("initial_cluster") }
  }

  /// For a parameter that a log prints: PostgreSQL's own have no dot, and their names tell what they hold.
  public static func isSecret(_ value: String, ofParameter name: String) -> Bool {
    (namesSecret(name) || namesCommand(name) || name.contains(".")) && !isSafe(value, named: name)
  }

  private static func normal(_ name: String) -> String {
    String(decoding: name.lowercased().utf8.map { $0 == UInt8(ascii: "-") ? UInt8(ascii: "_") : $0 }, as: UTF8.self)
  }

  private static func has(_ parts: some Sequence<String>, in name: String) -> Bool {
    parts.contains { name.contains($0) }
  }

  static func words(_ text: String) -> Set<String> { Set(text.split(whereSeparator: \.isWhitespace).map(String.init)) }
}
