import Model

// PostgreSQL's settings that were printed because they changed.

extension SettingsReader {
  var serverSettings: [ObservedSetting] { [connectTimeout].compactMap { $0 } + changed }

  /// The limit of reported settings.
  private static let most = 12
  /// Settings with these words in their names may contain secrets.
  private static let confidential = ["password", "passphrase", "command", "conninfo", "secret"]

  /// The last printed value of each setting, in the order in which they first appear.
  private var changed: [ObservedSetting] {
    var names: [String] = []
    var last: [String: Occurrence] = [:]
    for line in observations.occurrences.of(.serverParameterChanged) {
      guard let name = line[.setting], let value = line[.value], !value.isEmpty,
        !Self.confidential.contains(where: { name.lowercased().contains($0) })
      else { continue }
      if last[name] == nil { names.append(name) }
      last[name] = line
    }
    return names.prefix(Self.most).compactMap { name in
      last[name].map { observations.logged("postgresql", name, $0[.value], by: $0) }
    }
  }

  /// `connect_timeout` in the last complete `primary_conninfo`; 0, which means none, if it is not in there.
  private var connectTimeout: ObservedSetting? {
    let line = observations.occurrences.of(.serverParameterChanged).last {
      $0[.setting] == "primary_conninfo" && $0.shows(.wholeConnectionString)
    }
    guard let line, let seconds = Int(line.value(of: .connectTimeout) ?? "0"), (0...1_000_000).contains(seconds) else {
      return nil
    }
    return observations.logged("postgresql", SettingName.connectTimeout.setting, String(seconds), by: line)
  }
}
