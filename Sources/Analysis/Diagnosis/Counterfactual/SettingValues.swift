import Model

/// The values of settings in the log, and the hypothetical ones.
struct SettingValues: Sendable {
  private var observed: [SettingName: Estimate] = [:]
  /// Settings for which the log shows a value, not only bounds.
  private var stated: Set<SettingName> = []
  private var hypotheses: [SettingName: Double] = [:]
  /// The longest `ttl` that the DCS grants by default, in seconds; nil if it has no limit.
  var longestTTL: Double?

  init(observed settings: [ObservedSetting], hypotheses: [HypotheticalSetting] = []) {
    for setting in settings where setting.problem == nil {
      // PostgreSQL prints its settings in various units, and none of them but connect_timeout limits a wait.
      guard let name = SettingName.bySpelling[[setting.component, setting.setting]],
        setting.component != "postgresql" || name == .connectTimeout, observed[name] == nil
      else { continue }
      observed[name] = Self.estimate(of: setting)
      if setting.value != nil { stated.insert(name) }
    }
    for hypothesis in hypotheses { self.hypotheses[hypothesis.name] = hypothesis.value }
  }

  private static func estimate(of setting: ObservedSetting) -> Estimate? {
    let digits = setting.value.map { $0.prefix { $0.isNumber || $0 == "." } }
    let value = digits.flatMap { Double($0) } ?? (setting.value == "true" ? 1 : setting.value == "false" ? 0 : nil)
    guard let lower = setting.lower, let upper = setting.upper else { return value.map { Estimate($0) } }
    guard let value else { return Estimate(between: lower, and: upper) }
    return Estimate(lower: lower, likely: value, upper: upper)
  }

  /// The value in the log; nil if the log does not show it.
  func was(_ name: SettingName) -> Estimate? { observed[name] }

  /// The hypothetical value, else the one in the log.
  func now(_ name: SettingName) -> Estimate? { hypotheses[name].map { Estimate($0) } ?? observed[name] }

  /// The values as Patroni 3.2 and later would correct them: it lowers `loop_wait`, and if necessary `retry_timeout`,
  /// until loop_wait + 2 × retry_timeout ≤ ttl.
  var adjustedByPatroni: SettingValues {
    guard isAsked(.ttl, .loopWait, .retryTimeout) else { return self }
    var result = self
    let times = SettingRules.leasts.compactMap { name, least in
      result.hypotheses[name] = asked(name).map { max(least, $0) }
      return now(name).map { max(least, $0.likely.rounded()) }
        ?? (name == .retryTimeout && assumesDefaultRetry ? PatroniDefaults.retryTimeout : nil)
    }
    guard times.count == 3 else { return result }
    let (ttl, loop, retry) = (times[0], times[1], times[2])
    guard loop + 2 * retry > ttl else { return result }
    let isTight = 1 + 2 * retry > ttl
    result.hypotheses[.loopWait] = isTight ? 1 : ttl - 2 * retry
    if isTight { result.hypotheses[.retryTimeout] = ((ttl - 1) / 2).rounded(.down) }
    return result
  }

  /// Whether an unknown `retry_timeout` is taken to be the default; not if the log's other settings leave no room for it.
  var assumesDefaultRetry: Bool {
    let (ttl, loop) = (was(.ttl)?.likely.rounded() ?? .infinity, was(.loopWait)?.likely.rounded() ?? 0)
    return isAsked(.ttl) && loop + 2 * PatroniDefaults.retryTimeout <= ttl
  }

  /// The hypothetical value, if there is one.
  func asked(_ name: SettingName) -> Double? { hypotheses[name] }

  func isAsked(_ names: SettingName...) -> Bool { names.contains { hypotheses[$0] != nil } }

  /// The value in the log in words: `3 s`, `16 to 24 s`; nil if the log does not show it.
  func text(_ name: SettingName) -> String? {
    guard let value = observed[name] else { return nil }
    let lower = value.lower.rounded(.up)
    let upper = value.upper.rounded(.down)
    switch name.kind {
    case .onOff: return value.likely > 0 ? "true" : "false"
    case .count: return stated.contains(name) ? "\(Int(value.likely))" : "\(Int(lower)) to \(Int(upper))"
    case .duration:
      if stated.contains(name) { return secondsText(value.likely) }
      return lower < upper ? "\(Int(lower)) to \(Int(upper)) s" : secondsText(value.likely)
    }
  }
}
