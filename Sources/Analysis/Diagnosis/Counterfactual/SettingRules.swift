import Model

/// The rules for Patroni's times, from its documentation of the dynamic configuration.
///
/// Patroni 3.2 and later correct values that break the rule about the three times, and log that.
struct SettingRules: Sendable {
  let values: SettingValues

  /// Patroni's minimum values, in seconds.
  static let leasts: [(SettingName, Double)] = [(.ttl, 20), (.loopWait, 1), (.retryTimeout, 3)]

  /// The rules that the hypothetical settings break, or may break.
  func violations() -> [String] {
    let low = Self.leasts.compactMap { name, least -> String? in
      guard let value = values.asked(name), value < least else { return nil }
      return "\(name.rawValue)=\(secondsText(value)): Patroni's minimum is \(secondsText(least))."
    }
    guard values.isAsked(.ttl, .loopWait, .retryTimeout) else { return low }
    return low + [cap, times].compactMap { $0 }
  }

  private var cap: String? {
    guard let limit = values.longestTTL, let ttl = values.now(.ttl), ttl.lower > limit else { return nil }
    let rule = "loop_wait + 2 × retry_timeout must not exceed that"
    return "ZooKeeper grants a ttl of at most \(secondsText(limit)) unless its maxSessionTimeout is raised; \(rule)."
  }

  /// Whether the values in the log certainly break the rule about the three times.
  var isBroken: Bool {
    guard let ttl = values.now(.ttl), let loop = values.now(.loopWait), let retry = values.now(.retryTimeout) else {
      return false
    }
    return loop.lower + 2 * retry.lower > ttl.upper
  }

  /// What the rule about the three times says; if one of them is not known, what would have to hold.
  private var times: String? {
    let rule = "loop_wait + 2 × retry_timeout ≤ ttl"
    guard let ttl = values.now(.ttl), let loop = values.now(.loopWait), let retry = values.now(.retryTimeout) else {
      return unknownTimes(rule)
    }
    let sum = loop + retry + retry
    let numbers = "\(text(loop)) + 2 × \(text(retry)) against \(text(ttl))"
    if sum.lower > ttl.upper {
      return "\(rule) is broken: \(numbers). Patroni would use \(corrections) instead."
    }
    return sum.upper > ttl.lower + 0.5 ? "\(rule) may be broken: \(numbers)." : nil
  }

  private func unknownTimes(_ rule: String) -> String {
    guard let ttl = values.now(.ttl), let loop = values.now(.loopWait) else {
      let unknown = [SettingName.ttl, .loopWait, .retryTimeout].filter { values.now($0) == nil }
      let names = unknown.map(\.setting).joined(separator: " and ")
      return "\(rule) cannot be checked: the log does not show \(names)."
    }
    let most = max(0, (ttl.likely - loop.likely) / 2)
    return "\(rule) holds only if retry_timeout, which the log does not show, is at most "
      + "\(tenthsText(most)); Patroni's default is 10 s."
      + (values.assumesDefaultRetry && most < PatroniDefaults.retryTimeout
        ? " With that, it would use \(corrections), as the estimate does." : "")
  }

  private var corrections: String {
    let taken = values.adjustedByPatroni
    return [SettingName.loopWait, .retryTimeout].compactMap { name in
      taken.asked(name).map { "\(name.setting)=\(Int($0))" }
    }.joined(separator: " and ")
  }

  private func text(_ value: Estimate) -> String {
    value.upper - value.lower < 1.1
      ? secondsText(value.likely.rounded()) : "\(Int(value.lower.rounded(.up))) to \(Int(value.upper.rounded(.down))) s"
  }
}
