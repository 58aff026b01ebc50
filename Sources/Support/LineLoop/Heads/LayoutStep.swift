/// One part of a layout such as `{time hh:mm:ss} {level}: {message}`.
public struct LayoutStep: BitwiseCopyable, Sendable {
  public enum Kind: UInt8, BitwiseCopyable, Sendable {
    /// Only the blanks that follow.
    case blanks
    /// The first `number` bytes of `text`, little-endian.
    case literal
    /// `YYYY-MM-DD hh:mm:ss`; `number` is the date's separator, and `text` the byte before the time.
    case dateTime
    case clock, year, month, monthName, day
    /// A day with or without a leading zero or blank.
    case looseDay
    case hour, minute, second, fraction
    /// Seconds since 1970, with a fraction or without.
    case epoch
    case zone, level, pid
    /// The shortest text after which the following steps match.
    case skip
    /// The field `number`, up to a blank, or to the literal that follows.
    case field
    case message
  }

  /// The blanks and literals behind a step as lines usually have them, so that one comparison passes them all.
  struct Sequel: BitwiseCopyable, Sendable {
    var text: UInt64 = 0
    /// Of the bits of `text` that count; without any, nothing is passed.
    var mask: UInt64 = 0
    var length: Int16 = 0
    /// The number of further steps that it covers.
    var steps: Int16 = 0
    /// The first byte of the literal that ends a field, or a blank.
    var stop: UInt8 = .blank
    var endsInBlank: Bool = false
    private var padding: UInt16 = 0
  }

  var sequel = Sequel()
  public let text: UInt64
  public let number: Int32
  public let kind: Kind
  /// The byte before a fraction that follows this part of a time, or 0.
  public var fractionMark: UInt8 = 0
  public var isFractionOptional: Bool = false
  /// Whether one or more blanks or tabs follow, or the end of the line.
  public var takesBlanks: Bool

  public init(_ kind: Kind, _ number: Int = 0, text: UInt64 = 0) {
    (self.kind, self.number, self.text, takesBlanks) = (kind, Int32(number), text, kind == .blanks)
  }
}

extension [LayoutStep] {
  /// The steps as `HeadMatcher` runs them.
  public var withSequels: [LayoutStep] {
    indices.map { index in
      var step: LayoutStep = self[index]
      var bytes: [UInt8] = step.takesBlanks ? [.blank] : []
      for next in self[(index + 1)...].prefix(while: { $0.kind == .literal }) {
        let own: [UInt8] = (0..<next.number).map { UInt8(truncatingIfNeeded: next.text >> ($0 * 8)) }
        if bytes.isEmpty { step.sequel.stop = own[0] }
        guard bytes.count + own.count + (next.takesBlanks ? 1 : 0) <= 8 else { break }
        bytes += own + (next.takesBlanks ? [.blank] : [])
        step.sequel.steps += 1
      }
      step.sequel.text = bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }
      step.sequel.mask = ~(UInt64.max << (8 * bytes.count))
      (step.sequel.length, step.sequel.endsInBlank) = (Int16(bytes.count), bytes.last == .blank)
      return step
    }
  }
}
