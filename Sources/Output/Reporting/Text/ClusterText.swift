import Model

extension Member {
  var row: [String] {
    let start = words(of: roleAtStart.rawValue)
    let end = words(of: roleAtEnd.rawValue)
    let role = start == end ? end : "\(start) → \(end)"
    return [
      name, role, words(of: stateAtEnd.rawValue), timelineAtEnd.map { String($0) } ?? "?",
      aliases.filter { $0 != name }.list(),
    ]
  }
}

extension ObservedSetting {
  var name: String { "\(component) \(setting)" }

  /// The value, or its bounds if only those are known.
  var valueText: String {
    let bounds = lower.flatMap { lower in upper.map { "\(shortNumber(lower)) to \(shortNumber($0))" } }
    if let value, let bounds, lower != upper { return "\(value) (\(bounds))" }
    return value ?? bounds ?? "?"
  }
}

extension SourceClock {
  /// Smaller offsets are not reported, in seconds.
  private static let minOffset = 0.2

  /// Describes an offset or an unusual time zone; nil if there is none.
  var note: String? {
    var parts: [String] = []
    if let offset, abs(offset) >= Self.minOffset, (lower ?? offset) > 0 || (upper ?? offset) < 0 {
      let side = offset > 0 ? "ahead of" : "behind"
      parts.append("\(durationText(abs(offset))) \(side) the others\(bounds), which this report corrects")
    }
    if zoneFrom == .assumed {
      parts.append("the log does not show the time zone, \(zone) is assumed")
    } else if zone != "UTC", zone != "+00:00", zone != "Z" {
      parts.append("time zone \(zone), \(zoneFrom.label)")
    }
    return parts.isEmpty ? nil : parts.list(separator: "; ")
  }

  private var bounds: String {
    guard let lower, let upper, upper - lower >= 0.1 else { return "" }
    return " (\(durationText(min(abs(lower), abs(upper)))) to \(durationText(max(abs(lower), abs(upper)))))"
  }
}

extension Coverage {
  /// Whether the log is incomplete in a way that could change a conclusion.
  var isIncomplete: Bool { source == nil || !gaps.isEmpty || isBarelyRecognised || wouldChange != nil }

  var incompleteText: String { source == nil ? "missing" : gaps.isEmpty ? "partly recognised" : "has gaps" }

  var isBarelyRecognised: Bool { lines > 20 && unrecognisedLines > lines / 2 }

  /// The member and the component: `pg1 patroni`.
  var name: String { member.map { "\($0) \(component)" } ?? component }
}
