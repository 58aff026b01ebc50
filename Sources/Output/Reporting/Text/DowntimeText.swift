import Model

extension SettingAdvice {
  /// The advice in words: `Patroni's ttl seems to be 30 s; try 20 s`.
  var text: String {
    let name = "\(owner) \(setting)"
    return switch (observed, suggested) {
    case (let observed?, let suggested?): "\(name) seems to be \(observed); try \(suggested)"
    case (let observed?, nil): "\(name) seems to be \(observed)"
    case (nil, let suggested?): "\(name): try \(suggested)"
    case (nil, nil): "It depends on \(name)"
    }
  }

  private var owner: String {
    let names = [
      "patroni": "Patroni", "haproxy": "HAProxy", "pgbouncer": "PgBouncer", "postgresql": "PostgreSQL",
      "repmgr": "repmgr",
    ]
    return (names[component] ?? "The \(component)") + "'s"
  }
}

extension [DowntimeSegment] {
  /// Each segment's share of the outage in percent; empty while the outage is ongoing.
  var shares: [String] {
    let durations = compactMap(\.duration)
    guard durations.count == count else { return map { _ in "" } }
    return wholePercents(durations).map { $0 == 0 ? "<1 %" : "\($0) %" }
  }
}

/// Shares of the sum in whole percent, rounded so that they add up to 100 (largest remainder method).
func wholePercents(_ values: [Double]) -> [Int] {
  let total = values.reduce(0, +)
  guard total.isFinite, total > 0, values.allSatisfy({ $0 >= 0 }) else { return values.map { _ in 0 } }
  let exact = values.map { $0 / total * 100 }
  var whole = exact.map { Int($0.rounded(.down)) }
  let byRemainder = exact.indices.sorted { (exact[$0] - Double(whole[$0]), $1) > (exact[$1] - Double(whole[$1]), $0) }
  for index in byRemainder.prefix(max(0, 100 - whole.reduce(0, +))) { whole[index] += 1 }
  return whole
}

extension WhatIf {
  /// The settings as they would be typed: `patroni ttl 15 s, haproxy inter 1 s`.
  var settingsText: String {
    settings.map { "\($0.component) \($0.setting) \($0.value)" }.joined(separator: ", ")
  }

  /// The recalculated length with its bounds, and the actual length.
  func lengthText(was: Double?) -> String {
    guard let duration else { return "not known" }
    let length = durationText(duration, minimum: minimum, maximum: maximum)
    return was.map { "\(length) instead of \(durationText($0))" } ?? length
  }
}
