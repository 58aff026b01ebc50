import Model

/// Names the settings that limit a wait, with the value that the log shows and a better one.
struct BoundingSettings: Sendable {
  let values: SettingValues

  func callAsFunction(_ name: SettingName, suggested: String? = nil) -> SettingAdvice {
    let observed = values.text(name)
    let better = suggested == observed ? nil : suggested
    return SettingAdvice(component: name.component, setting: name.setting, observed: observed, suggested: better)
  }

  /// A setting whose value no log shows.
  func callAsFunction(_ component: String, _ setting: String, suggested: String? = nil) -> SettingAdvice {
    SettingAdvice(component: component, setting: setting, observed: nil, suggested: suggested)
  }

  /// Patroni's minimum for `ttl` is 20 s, and it lowers the two other times if they do not fit.
  var ttl: SettingAdvice {
    let isLowest = values.was(.ttl).map { $0.lower < 21 } ?? false
    return self(
      .ttl,
      suggested: isLowest
        ? nil : "20, with loop_wait 5 and retry_timeout 7, because Patroni needs loop_wait + 2 × retry_timeout ≤ ttl"
    )
  }

  var inter: SettingAdvice {
    let isShort = values.was(.inter).map { $0.upper <= 1.5 } ?? false
    return self(.inter, suggested: isShort ? nil : "1s")
  }

  /// The pooler's settings; the first one is what the connection waited for.
  func pool(_ attempts: PoolerAttempts) -> [SettingAdvice] {
    let isShort = values.was(.serverLoginRetry).map { $0.likely < 1.5 } ?? false
    let hangs = attempts.longestHang > 1
    let retry = self(.serverLoginRetry, suggested: attempts.isShown && !attempts.isHanging && !isShort ? "1" : nil)
    let connect = self(.serverConnectTimeout, suggested: hangs ? "3" : nil)
    return attempts.isHanging ? [connect, retry] : [retry, connect]
  }

  var resolver: SettingAdvice {
    self(
      "system",
      "resolv.conf timeout and attempts",
      suggested: "timeout:1 attempts:1, or addresses instead of names in primary_conninfo"
    )
  }

  func clientRetry(_ rhythm: Double) -> SettingAdvice {
    var advice = self(.retryInterval)
    advice.observed = tenthsText(rhythm)
    return advice
  }
}
