public import Model

extension ZoneRules {
  /// Parses `UTC`, `+02:00`, `-0330`, `+2` or a name in this machine's time zone database; nil for other text.
  init?(named name: String) {
    if let seconds = Self.fixedOffset(name) {
      self.init(transitions: [], offsets: [], firstOffset: seconds)
    } else {
      guard let bytes = Self.contents(ofZone: name) else { return nil }
      self.init(bytes: bytes)
    }
  }

  /// `UTC`, `+02:00`, `-03:30`.
  static func text(offset milliseconds: Int64) -> String {
    if milliseconds == 0 { return "UTC" }
    let minutes = Int(milliseconds.magnitude / 60_000)
    let sign = milliseconds < 0 ? "-" : "+"
    return sign + (minutes / 60).digits(2) + ":" + (minutes % 60).digits(2)
  }

  private static func fixedOffset(_ name: String) -> Int64? {
    if ["UTC", "Z", "GMT", "utc", "z", "gmt", "Etc/UTC"].contains(name) { return 0 }
    guard let first = name.utf8.first, first == UInt8(ascii: "+") || first == UInt8(ascii: "-") else { return nil }
    let rest = name.dropFirst().utf8
    let digits = rest.filter { $0 != UInt8(ascii: ":") }.map { Int64($0) - 48 }
    guard [1, 2, 4].contains(digits.count), digits.allSatisfy({ (0...9).contains($0) }) else { return nil }
    let hours = digits.count == 1 ? digits[0] : digits[0] * 10 + digits[1]
    let minutes = digits.count == 4 ? digits[2] * 10 + digits[3] : 0
    guard hours <= 18, minutes < 60 else { return nil }
    return (first == UInt8(ascii: "-") ? -1 : 1) * (hours * 3600 + minutes * 60)
  }
}

extension DisplayZone {
  /// An offset such as `+02:00`, or a name in this machine's time zone database; nil for other text.
  public init?(named name: String) {
    guard let rules = ZoneRules(named: name) else { return nil }
    self.init(name: name) { rules.offset(at: $0.milliseconds) }
  }
}
