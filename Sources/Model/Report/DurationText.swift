/// How long something took, as a person writes it: `36.3 s`, `2 min 05 s`, `1 h 03 min`, `2 d 04 h`.
///
/// Uses at most two units, to be readable at a glance. NaN and infinity are `?`.
public func durationText(_ seconds: Double) -> String {
  guard seconds.isFinite, abs(seconds) < 1e11 else { return "?" }
  if seconds < 0 { return "-" + durationText(-seconds) }
  let milliseconds = Int((seconds * 1000).rounded())
  switch milliseconds {
  case 0: return "0 s"
  case ..<100: return "0." + milliseconds.digits(3) + " s"
  case ..<59_950:
    let tenths = (milliseconds + 50) / 100
    return "\(tenths / 10).\(tenths % 10) s"
  default: return wholeUnits(seconds: (milliseconds + 500) / 1000)
  }
}

private func wholeUnits(seconds: Int) -> String {
  if seconds < 3600 { return "\(seconds / 60) min \((seconds % 60).digits(2)) s" }
  let minutes = (seconds + 30) / 60
  if minutes < 24 * 60 { return "\(minutes / 60) h \((minutes % 60).digits(2)) min" }
  let hours = (minutes + 30) / 60
  return "\(hours / 24) d \((hours % 24).digits(2)) h"
}

/// A duration without a zero after the point: `11 s`, `36.3 s`, `2 min 05 s`.
package func briefDurationText(_ seconds: Double) -> String {
  let text: String = durationText((seconds * 10).rounded() / 10)
  return text.hasSuffix(".0 s") ? text.dropLast(4) + " s" : text
}

/// A duration that is known only by its bounds: `1.5 to 11 s`, `up to 11 s` or `at least 1.5 s`.
///
/// Nil if neither bound says anything.
package func boundsText(_ least: Double, _ most: Double?) -> String? {
  let hasLowerBound: Bool = least >= 0.05
  guard let most else { return hasLowerBound ? "at least \(briefDurationText(least))" : nil }
  guard hasLowerBound else { return "up to \(briefDurationText(most))" }
  let sharesUnit: Bool = most < 59.95
  return "\(briefDurationText(least).dropLast(sharesUnit ? 2 : 0)) to \(briefDurationText(most))"
}
