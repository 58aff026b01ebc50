import CByteScan

typealias LayoutStep = layout_step

extension LayoutStep {
  init(_ kind: layout_kind, _ number: Int = 0, text: UInt64 = 0) {
    self.init()
    (self.kind, self.number, self.text) = (UInt8(kind.rawValue), Int32(number), text)
    takes_blanks = kind == LAYOUT_BLANKS
  }

  func `is`(_ kinds: layout_kind...) -> Bool { kinds.contains { UInt8($0.rawValue) == kind } }

  /// Empty unless the step is a literal.
  var bytes: [UInt8] { self.is(LAYOUT_LITERAL) ? (0..<number).map { UInt8(truncatingIfNeeded: text >> ($0 * 8)) } : [] }

  /// Whether the next step has to delimit it.
  var takesAnything: Bool { self.is(LAYOUT_FIELD, LAYOUT_SKIP, LAYOUT_MESSAGE) }

  var isTime: Bool { (UInt8(LAYOUT_DATE_TIME.rawValue)...UInt8(LAYOUT_FRACTION.rawValue)).contains(kind) }

  /// Ignores the blanks after the steps.
  func isAlike(_ other: LayoutStep) -> Bool {
    (kind, number, text) == (other.kind, other.number, other.text)
      && (fraction_mark, is_fraction_optional) == (other.fraction_mark, other.is_fraction_optional)
  }
}
