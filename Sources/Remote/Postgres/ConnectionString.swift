import CLoading

/// A connection string, `host=… port=…` or `postgresql://…`, as libpq reads it.
///
/// Missing settings come from the `PG*` variables, the service file and `.pgpass`, as for every libpq client.
public struct ConnectionString: Sendable {
  /// The settings of one connection attempt, by libpq's keywords.
  public typealias Settings = [String: String]

  /// The libpq that has read the string, and connects with it.
  let library: Library
  private var given: Settings
  /// Includes the settings from the environment and the service file.
  private var effective: Settings

  /// Parses `text`; if it is empty, all settings come from the environment.
  ///
  /// Throws `PostgresError.notConnected`, which quotes nothing of the text, since it may contain a password.
  public init(_ text: String, library: Library) throws(PostgresError) {
    let functions = library.functions
    var words: UnsafeMutablePointer<CChar>?
    guard let options = functions.PQconninfoParse(text, &words) else {
      defer { functions.PQfreemem(words) }
      let reason = Self.withoutQuotes(words.map { String(cString: $0) })
      throw .notConnected(.init(message: "the connection string is invalid: \(reason)"))
    }
    defer { functions.PQconninfoFree(options) }
    self.library = library
    given = Self.settings(options)
    let defaults = functions.PQconndefaults()
    defer { functions.PQconninfoFree(defaults) }
    effective = (defaults.map(Self.settings) ?? [:]).merging(given) { $1 }
  }

  /// Adds server settings that apply from the start of the session (libpq's `options`).
  ///
  /// Names and values must not contain spaces or backslashes.
  package func settingSession(_ parameters: [(name: String, value: String)]) -> ConnectionString {
    let words = [self["options"]].compactMap { $0 } + parameters.map { "-c \($0.name)=\($0.value)" }
    var changed = self
    changed.given["options"] = words.joined(separator: " ")
    changed.effective["options"] = changed.given["options"]
    return changed
  }

  /// The value of a libpq keyword, such as `connect_timeout`, also from the environment; nil if it is not set.
  public subscript(keyword: String) -> String? {
    effective[keyword].flatMap { $0.isEmpty ? nil : $0 }
  }

  private static func settings(_ options: UnsafeMutablePointer<PQconninfoOption>) -> Settings {
    var settings: Settings = [:]
    var option = options
    while let keyword = option.pointee.keyword {
      if let value = option.pointee.val { settings[String(cString: keyword)] = String(cString: value) }
      option += 1
    }
    return settings
  }

  /// Removes the quoted part of libpq's error message, which may be a password with a space in it (`conninfo_parse` and
  /// `conninfo_uri_parse_options` in fe-connect.c).
  private static func withoutQuotes(_ words: String?) -> String {
    let own = (words ?? "").prefix { $0 != "\"" && $0 != "\n" }
    let text = own.split(separator: " ").joined(separator: " ")
    // libpq's text is `missing "=" after …`, and ends at the first quote here.
    if text == "missing" { return "a setting lacks its \"=\"" }
    return text.isEmpty ? "it has an error" : text.hasSuffix(":") ? String(text.dropLast()) : text
  }

  // MARK: - Attempts

  /// The connection attempts, one for each host.
  ///
  /// libpq tries the hosts by itself, but its asynchronous calls cannot skip a host that does not answer.
  var attempts: [Settings] {
    let single = perHost
    // libpq does the same for `prefer-standby` (fe-connect.c).
    guard single.count > 1, self["target_session_attrs"] == "prefer-standby" else { return single }
    return single.map { $0.merging(["target_session_attrs": "standby"]) { $1 } }
      + single.map { $0.merging(["target_session_attrs": "any"]) { $1 } }
  }

  private var perHost: [Settings] {
    let hosts = list("host")
    let addresses = list("hostaddr")
    let ports = list("port")
    let count = max(hosts.count, addresses.count)
    let fits = [hosts, addresses].allSatisfy { [0, count].contains($0.count) } && [0, 1, count].contains(ports.count)
    // libpq reports lists of different lengths.
    guard count > 1, fits else { return [complete(given)] }
    return (0..<count).map { index in
      var settings = given
      if !hosts.isEmpty { settings["host"] = hosts[index] }
      if !addresses.isEmpty { settings["hostaddr"] = addresses[index] }
      if !ports.isEmpty { settings["port"] = ports.count == 1 ? ports[0] : ports[index] }
      return complete(settings)
    }
  }

  /// Splits a list at its commas; empty elements stand for defaults.
  private func list(_ keyword: String) -> [String] {
    self[keyword]?.split(separator: ",", omittingEmptySubsequences: false).map(String.init) ?? []
  }

  private func complete(_ settings: Settings) -> Settings {
    settings.merging(["client_encoding": "UTF8", "fallback_application_name": "failscope"]) { $1 }
  }
}
