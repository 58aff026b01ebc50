import Model

/// How long something took, or has taken at least: `36.3 s`, `> 40.0 s`, `no end`.
func durationText(_ seconds: Double?, atLeast minimum: Double?) -> String {
  seconds.map { durationText($0) } ?? minimum.map { "> \(durationText($0))" } ?? "no end"
}

/// A duration with its bounds: `36.3 s (35.9 to 36.8 s)`.
///
/// Bounds that round to the same text are left out.
func durationText(_ seconds: Double, minimum: Double?, maximum: Double?) -> String {
  let text = durationText(seconds)
  guard let minimum, let maximum, maximum - minimum >= 0.1 else { return text }
  let lower = durationText(minimum)
  let upper = durationText(maximum)
  guard lower != upper else { return text }
  let lowerNumber = lower.hasSuffix(" s") && maximum < 59.95 ? String(lower.dropLast(2)) : lower
  return "\(text) (\(lowerNumber) to \(upper))"
}
