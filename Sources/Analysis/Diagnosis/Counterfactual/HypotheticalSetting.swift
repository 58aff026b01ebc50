/// A setting with a value that the user wants to try: `patroni.ttl=15`, `haproxy.inter=1s`.
public struct HypotheticalSetting: Hashable, Sendable {
  public var name: SettingName
  /// Seconds for a duration, a number for a count, 1 or 0 for on and off.
  public var value: Double

  /// What is wrong with the text of a setting.
  public enum Mistake: Error, Hashable, Sendable {
    case noValue
    case unknown(String)
    case badValue(SettingName)

    /// The error message, without a full stop.
    public var message: String {
      switch self {
      case .noValue: "Write settings as patroni.ttl=15,haproxy.inter=1s"
      case .unknown(let name):
        "Unknown setting '\(name.prefix(80))'; known settings are "
          + SettingName.allCases.map(\.rawValue).joined(separator: ", ")
      case .badValue(let name):
        switch name.kind {
        case .duration: "\(name.rawValue) must be a time below one day, such as 15, 3s or 500ms"
        case .count: "\(name.rawValue) must be a number from 1 to 100"
        case .onOff: "\(name.rawValue) must be true or false"
        }
      }
    }
  }

  /// Parses settings separated by commas.
  public static func list(_ text: String) throws(Mistake) -> [HypotheticalSetting] {
    try text.split(separator: ",", omittingEmptySubsequences: false).map(HypotheticalSetting.init(_:))
  }

  private static func trimmed(_ text: Substring) -> String {
    String(text.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
  }

  private static func seconds(_ text: String, unit: Double) -> Double? {
    let units = [("ms", 0.001), ("min", 60), ("m", 60), ("s", 1)]
    let found = units.first { text.hasSuffix($0.0) }
    let digits = found.map { text.dropLast($0.0.count) } ?? text[...]
    guard let number = Double(digits), digits.allSatisfy({ $0.isNumber || $0 == "." }) else { return nil }
    let seconds = number * (found?.1 ?? unit)
    return seconds < 86_400 ? seconds : nil
  }

  /// The value as a person writes it: `15 s`, `3`, `true`.
  public var valueText: String {
    switch name.kind {
    case .duration: secondsText(value)
    case .count: String(Int(value))
    case .onOff: value > 0 ? "true" : "false"
    }
  }
}

extension HypotheticalSetting {
  /// Parses one setting.
  ///
  /// A bare number is in the component's own unit: milliseconds for HAProxy and for PostgreSQL's `wal_receiver_timeout`
  /// and `tcp_user_timeout`, else seconds.
  init(_ text: Substring) throws(Mistake) {
    guard let equals = text.firstIndex(of: "=") else { throw .noValue }
    let spelled = Self.trimmed(text[..<equals])
    guard let name = SettingName(spelled: spelled) else { throw .unknown(spelled) }
    let value = Self.trimmed(text[text.index(after: equals)...]).lowercased()
    let number: Double? =
      switch name.kind {
      case .duration(let unit): Self.seconds(value, unit: unit)
      case .count: Int(value).flatMap { (1...100).contains($0) ? Double($0) : nil }
      case .onOff: ["true": 1, "on": 1, "yes": 1, "false": 0, "off": 0, "no": 0][value]
      }
    guard let number else { throw .badValue(name) }
    self.init(name: name, value: number)
  }
}

/// Seconds with at most one decimal: `36 s`, `36.3 s`.
func tenthsText(_ seconds: Double) -> String { secondsText((seconds * 10).rounded() / 10) }

/// Seconds with up to three decimals, without zeros at the end: `3 s`, `0.5 s`, `16.054 s`.
func secondsText(_ seconds: Double) -> String {
  let milliseconds = Int((min(max(seconds, -1e9), 1e9) * 1000).rounded())
  guard milliseconds % 1000 != 0 else { return "\(milliseconds / 1000) s" }
  var digits = String(abs(milliseconds) % 1000)
  digits = String(repeating: "0", count: 3 - digits.count) + digits
  while digits.hasSuffix("0") { digits.removeLast() }
  return "\(milliseconds < 0 ? "-" : "")\(abs(milliseconds) / 1000).\(digits) s"
}
