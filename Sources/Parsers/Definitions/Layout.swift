import CByteScan
import Model

/// The shape of a line or of a time value: literal text with parts in braces.
///
///     {time YYYY-MM-DD hh:mm:ss,S} {level}: {message}
public struct Layout: Equatable, Sendable {
  /// The layout as written.
  public var text: String

  /// What C code does to match it.
  var steps: [LayoutStep] { (try? LayoutReader(text).steps) ?? [] }
}

/// One step of a layout, as `head_match` takes it.
typealias LayoutStep = layout_step

extension LayoutStep {
  init(_ kind: layout_kind, _ number: Int = 0, text: UInt64 = 0) {
    self.init()
    (self.kind, self.number, self.text) = (UInt8(kind.rawValue), Int32(number), text)
    takes_blanks = kind == LAYOUT_BLANKS
  }

  func `is`(_ kinds: layout_kind...) -> Bool { kinds.contains { UInt8($0.rawValue) == kind } }

  /// The text of a literal; empty for other steps.
  var bytes: [UInt8] { self.is(LAYOUT_LITERAL) ? (0..<number).map { UInt8(truncatingIfNeeded: text >> ($0 * 8)) } : [] }

  /// Whether any text fits, so that what follows has to tell where it ends.
  var takesAnything: Bool { self.is(LAYOUT_FIELD, LAYOUT_SKIP, LAYOUT_MESSAGE) }

  /// Whether the step is a part of a printed time.
  var isTime: Bool { (UInt8(LAYOUT_DATE_TIME.rawValue)...UInt8(LAYOUT_FRACTION.rawValue)).contains(kind) }

  /// Whether the step is the same, but for the blanks behind it.
  func isAlike(_ other: LayoutStep) -> Bool {
    (kind, number, text) == (other.kind, other.number, other.text)
      && (fraction_mark, is_fraction_optional) == (other.fraction_mark, other.is_fraction_optional)
  }
}
