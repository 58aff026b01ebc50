extension [String] {
  /// The texts with `separator` between them.
  ///
  /// Replaces `joined` on the startup path: the first call of that generic function makes the runtime scan all protocol
  /// conformances.
  public func list(separator: String = ", ") -> String {
    var text = ""
    for (index, item) in enumerated() {
      if index > 0 { text += separator }
      text += item
    }
    return text
  }
}

extension StringProtocol {
  public var capitalised: String { prefix(1).uppercased() + dropFirst() }
}
