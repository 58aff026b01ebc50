public import Model

/// At or above this uncertainty in seconds, milliseconds are meaningless and not printed.
let coarseUncertainty = 0.5

/// The zone of all times that people read.
public var zoneName: String { DisplayZone.current.name }

/// The time of day: `21:57:23.629`, or `21:57:23 ±0.5 s` if it is uncertain.
public func clockText(_ instant: Instant, uncertainty: Double = 0) -> String {
  guard uncertainty >= coarseUncertainty else { return instant.timeOfDay }
  return "\(coarseClockText(instant)) \(marginText(uncertainty))"
}

/// An uncertainty in seconds with its unit: `±0.5 s`.
func marginText(_ uncertainty: Double) -> String {
  "±" + (uncertainty < 60 ? "\(shortNumber(uncertainty)) s" : durationText(uncertainty))
}

/// The time of day in whole seconds, such as `21:57:23`.
func coarseClockText(_ instant: Instant) -> String { String(instant.timeOfDay.prefix(8)) }

/// The date, such as `2025-08-10`.
func dateText(_ instant: Instant) -> String { String(instant.displayText.prefix { $0 != "T" }) }

/// When something began: `2025-08-10 21:57:23`; without a date or as `?` if no line has one.
func startText(_ instant: Instant) -> String {
  guard instant.isDated else { return "?" }
  return (instant.hasDay ? dateText(instant) + " " : "") + coarseClockText(instant)
}

/// A number with one digit after the point, or none from 10 on or where the digit is zero.
func shortNumber(_ value: Double) -> String {
  guard value.isFinite, abs(value) < 1e15 else { return "?" }
  return abs(value) >= 10 ? String(Int(value.rounded())) : decimal(value)
}

/// A number with one digit after the point, or none where it is zero.
func decimal(_ value: Double) -> String {
  let tenths = Int((value * 10).rounded())
  return tenths % 10 == 0 ? String(tenths / 10) : "\(tenths < 0 ? "-" : "")\(abs(tenths) / 10).\(abs(tenths) % 10)"
}

/// Two instants, with one date if it is the same: `2025-08-10 21:57:23.201 to 21:57:59.526 UTC`.
func spanText(from: Instant, to: Instant) -> String {
  let day = dateText(from) == dateText(to) ? "" : dateText(to) + " "
  return "\(dateText(from)) \(from.timeOfDay) to \(day)\(to.timeOfDay) \(zoneName)"
}

extension Incident {
  /// A time in whole seconds, with the date if it is 12 hours or more from the incident's start.
  func timeText(_ instant: Instant) -> String {
    startedAt.isDated && abs(instant.seconds(since: startedAt)) >= 12 * 3600
      ? startText(instant) : coarseClockText(instant)
  }
}
