import Model

/// Finds settings that lines print, and those that can be inferred from the times of lines.
struct SettingsReader: ReadsObservations {
  let observations: Observations
  let incidents: [IncidentFacts]

  func settings() -> [ObservedSetting] {
    let proxy = ProxySettings(observations: observations, incidents: incidents)
    var known =
      (tracks.manager == .patroni ? patroniSettings : []) + proxy.settings() + poolerSettings
      + tracks.serverSettings
    // What a line prints is newer than a file, and a file is more exact than what times suggest.
    for written in log.configuration.settings
    where written.component != "patroni" || tracks.timing.isAsConfigured {
      let place = known.firstIndex { $0.component == written.component && $0.setting == written.setting }
      guard let place else { known.append(written); continue }
      let isPossible = written.lower.map { $0 >= known[place].lower ?? $0 && $0 <= known[place].upper ?? $0 } ?? true
      if known[place].from == .inferred, isPossible { known[place] = written }
    }
    let ttl = known.firstIndex { $0.component == "patroni" && $0.setting == SettingName.ttl.setting }
    if let ttl, SettingRules(values: SettingValues(observed: known)).isBroken {
      known[ttl].problem =
        "loop_wait + 2 × retry_timeout is more than ttl: the leader lock may expire while Patroni still tries to renew "
        + "it."
    }
    return known + tracks.brokenRules
  }

}

extension Observations {

  /// A number that a line prints, which is also both its bounds.
  func logged(_ name: SettingName, exactly number: Int, by line: Occurrence) -> ObservedSetting {
    var setting = tracks.logged(name.component, name.setting, String(number), by: line)
    (setting.lower, setting.upper) = (Double(number), Double(number))
    return setting
  }

  /// A setting that follows from the times of lines: its bounds, and the value if there is a single one.
  func inferred(
    _ name: SettingName,
    _ value: String? = nil,
    from lower: Double,
    to upper: Double,
    by lines: [Occurrence]
  ) -> ObservedSetting {
    ObservedSetting(
      component: name.component,
      setting: name.setting,
      value: value,
      lower: lower.roundedToMilliseconds,
      upper: upper.roundedToMilliseconds,
      from: .inferred,
      evidence: lines.map(tracks.evidence)
    )
  }
}
