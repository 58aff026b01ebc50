import Algorithms
import Secrets

/// One value in a configuration, with its place.
public struct Setting: Hashable, Sendable {
  /// With the keys above it, joined by dots; the items of a list are numbered.
  public let key: String
  /// Each placeholder is replaced by `Template.mark`, and so is all that may be secret.
  let text: String
  public let path: String
  public let line: Int
  var form = Form.key
  /// Whether the file lacks it, so that its place is only where it would stand.
  var isDefault = false
  /// Of a hidden value, so that two can be compared; each host has a series of its own.
  private(set) var fingerprint: Fingerprint?

  struct Fingerprint: Hashable {
    var series = ""
    let number: Int
  }

  /// How it is written, which a correction has to follow.
  enum Form: Hashable {
    case key, flag
    case variable(prefix: String)
  }

  init(_ key: String, _ text: some StringProtocol, path: String, line: Int) {
    let (name, text) = (String(key.split(separator: ".").last ?? ""), String(text))
    var isHidden = false
    if !name.isEmpty, !text.isEmpty {
      // A host has put that word in place of a value.
      let parts = text.hasPrefix("hidden-") ? text.split(separator: "-") : []
      if parts.count == 3, let number = Int(parts[2]) {
        fingerprint = Fingerprint(series: String(parts[1]), number: number)
      } else if name.hasSuffix("_command"), text.known != nil, !text.contains("hidden") {
        fingerprint = Fingerprint(number: text.filter { $0.isLetter || $0.isNumber }.hashValue)
      }
      isHidden =
        fingerprint != nil || text == "hidden" || text == SecretRule.mark || name.hasSuffix("conninfo")
        || SecretRule.namesSecret(name) || SecretRule.namesCommand(name)
    }
    (self.key, self.text, self.path, self.line) = (key, isHidden ? String(Template.mark) : text, path, line)
  }

  func with(key: String? = nil, text: String? = nil, form: Form? = nil) -> Setting {
    var changed = Setting(key ?? self.key, text ?? self.text, path: path, line: line)
    (changed.form, changed.isDefault) = (form ?? self.form, isDefault)
    if text == nil { changed.fingerprint = fingerprint }
    return changed
  }

  /// A value that is in force because no line beside this one sets it.
  func implying(_ key: String, _ text: String) -> Setting {
    var implied = with(key: key, text: text)
    implied.isDefault = true
    return implied
  }

  var unknown: Setting { with(text: String(Template.mark)) }
  var name: String { String(key.split(separator: ".").last ?? "") }
  /// Nil if it is not known.
  public var value: String? { text.known }
  /// The value, if it is known to be safe.
  var printable: String? { SecretRule.isSafe(text, named: writtenName) ? value : nil }
  var number: Int? { value.flatMap { Int32($0) }.map(Int.init) }
  var address: Address { Address(text) }
  var addresses: [Address] { text.split(separator: ",").map { Address($0.unquoted) } }

  var isOn: Bool? {
    switch value?.lowercased() {
    case "on", "true", "yes", "1", "quorum": true
    case "off", "false", "no", "0", "": false
    default: nil
    }
  }

  /// A bare number counts in `unit`.
  func seconds(unit: Double = 1) -> Double? {
    amount(["": unit, "us": 1e-6, "ms": 0.001, "s": 1, "m": 60, "min": 60, "h": 3600, "d": 86400])
  }

  var megabytes: Double? { amount(["": 1, "kb": 1 / 1024, "mb": 1, "gb": 1024, "tb": 1024 * 1024]) }

  private func amount(_ units: [String: Double]) -> Double? {
    let digits = text.prefix { $0.isNumber || $0 == "." || $0 == "-" }
    guard let number = Double(digits), abs(number) < 1e9 else { return nil }
    return units[text.dropFirst(digits.count).trimmed.lowercased()].map { $0 * number }
  }
}

/// The values of one program by their keys; a later one replaces an earlier one.
struct Settings: Sendable {
  private var values: [String: Setting]

  init(_ all: [Setting] = []) { values = Dictionary(all.map { ($0.key, $0) }) { $1 } }

  subscript(key: String) -> Setting? { values[key] }
  var all: [Setting] { values.values.sorted { ($0.path, $0.line, $0.key) < ($1.path, $1.line, $1.key) } }
  var isEmpty: Bool { values.isEmpty }

  /// What stands below a key, without that key.
  func below(_ key: String) -> Settings {
    Settings(
      values.values.filter { $0.key.hasPrefix(key + ".") }.map { $0.with(key: String($0.key.dropFirst(key.count + 1))) }
    )
  }

  func has(_ keys: String...) -> Bool {
    values.keys.contains { key in keys.contains { key == $0 || key.hasPrefix($0 + ".") } }
  }

  /// The items of a list, or a single value.
  func list(_ key: String) -> [Setting] {
    self[key].map { [$0] } ?? Array((0...).lazy.map { self["\(key).\($0)"] }.prefix { $0 != nil }.compactMap(\.self))
  }

  static func + (left: Settings, right: Settings) -> Settings {
    Settings(Array(left.values.values) + right.values.values)
  }
}

extension StringProtocol {
  var trimmed: String { String(trimming(while: \.isWhitespace)) }
  var unquoted: String { String(trimmed.trimming { $0 == "\"" || $0 == "'" }) }
  var words: [String] { split(whereSeparator: \.isWhitespace).map(\.unquoted) }
  var known: String? { contains(Template.mark) ? nil : String(self) }
}

extension Collection {
  /// Those that fit, or all if none does.
  func preferring(_ fits: (Element) -> Bool) -> [Element] {
    let fitting = filter(fits)
    return fitting.isEmpty ? Array(self) : fitting
  }
}
