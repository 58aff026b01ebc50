/// How corrections are written: a line takes the place of the cited one, unless its comment says where it belongs.
extension Setting {
  /// A line in the form of this one, for its own key or for one beside it.
  func rewritten(_ value: String, key other: String? = nil) -> String {
    switch form {
    case .key: "\(other ?? ownKey): \(value)"
    case .flag: "--\(other ?? key)=\(value)"
    case .variable(let prefix):
      "\(prefix)_\(String((other ?? key).uppercased().map { ".-".contains($0) ? "_" : $0 }))=\(value)"
    }
  }

  /// The name of a parameter may have dots.
  private var ownKey: String { key.firstRange(of: "parameters.").map { String(key[$0.upperBound...]) } ?? name }

  fileprivate static let withheld = "VALUE"

  var yaml: String {
    guard let text = printable else { return Self.withheld }
    return text.isPlain && !text.isEmpty ? text : "'\(text.replacing("'", with: "''"))'"
  }
}

extension ConfiguredMember {
  /// A running cluster takes its settings only this way.
  ///
  /// Keys and values come from files, so only plain ones are printed.
  func edit(_ pairs: [(key: String, value: String)]) -> String {
    guard pairs.allSatisfy({ $0.isPlain && $1 != Setting.withheld && ($1.isPlain || Int($1) != nil) }) else {
      return "patronictl edit-config  # and copy the cited value into the editor"
    }
    return "patronictl edit-config" + pairs.map { " -s \($0)=\($1)" }.joined()
      + (own.has("bootstrap") ? "  # and the same in bootstrap.dcs" : "")
  }

  /// For values that a running cluster may have been tuned away from: there is no command unless its settings are known.
  func tune(_ pairs: [(key: String, value: String)]) -> String {
    guard stored == nil else { return edit(pairs) }
    let lines = pairs.map { key, value in
      let keys = ["bootstrap", "dcs"] + key.split(separator: ".", maxSplits: 2).map(String.init)
      return "\(keys.last ?? ""): \(value)  # in \(keys.dropLast().joined(separator: "."))"
    }
    return (lines + ["# if the cluster exists already, audit it with the output of 'patronictl show-config'"]).joined(
      separator: "\n"
    )
  }

  /// Somebody has written the opposite into the DCS.
  func doubt(about key: String) -> String? { stored?[key] == nil ? nil : "Was it turned off by mistake?" }
}
