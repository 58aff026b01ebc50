extension LayoutStep {
  func `is`(_ kinds: Kind...) -> Bool { kinds.contains(kind) }

  /// Empty unless the step is a literal.
  var bytes: [UInt8] { self.is(.literal) ? (0..<number).map { UInt8(truncatingIfNeeded: text >> ($0 * 8)) } : [] }

  /// Whether the next step has to delimit it.
  var takesAnything: Bool { self.is(.field, .skip, .message) }

  var isTime: Bool { (Kind.dateTime.rawValue...Kind.fraction.rawValue).contains(kind.rawValue) }

  /// Ignores the blanks after the steps.
  func isAlike(_ other: LayoutStep) -> Bool {
    (kind, number, text) == (other.kind, other.number, other.text)
      && (fractionMark, isFractionOptional) == (other.fractionMark, other.isFractionOptional)
  }
}
