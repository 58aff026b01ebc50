import Model

// Settings in Patroni's configuration, and their values.

extension Question {
  /// The value that the remedy's command sets.
  func wantedSetting(_ name: String) -> String? {
    let word = remedy.commands.flatMap { $0.split(separator: " ") }.first { $0.hasPrefix("\(name)=") }
    return word.map { String($0.dropFirst(name.count + 1)) }
  }

  static func isOn(_ value: String?) -> Bool { ["on", "true", "yes", "1"].contains(value?.lowercased() ?? "") }

  /// `2GB`, `2048MB`, or a number without a unit, which `wal_keep_size` takes as megabytes.
  static func megabytes(_ text: String) -> Int? { number(text, units: ["": 1, "MB": 1, "GB": 1024, "TB": 1_048_576]) }

  /// `24h`, `30min`, or a number of seconds.
  static func seconds(_ text: String) -> Int? {
    number(text, units: ["": 1, "s": 1, "min": 60, "h": 3600, "d": 86_400])
  }

  private static func number(_ text: String, units: [String: Int]) -> Int? {
    let digits = text.prefix { $0.isASCII && $0.isNumber }
    let unit = text.dropFirst(digits.count).filter { $0 != " " }
    guard let number = Int(digits), let factor = units[String(unit)] else { return nil }
    let product = number.multipliedReportingOverflow(by: factor)
    return product.overflow ? nil : product.partialValue
  }
}
