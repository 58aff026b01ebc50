import Model

extension Notable {
  /// The member, what the line means, and how often it occurs.
  var sentence: String {
    (open == false ? "Over by now: " : "") + placedMeaning
      + (count > 1 ? " (\(countText(count, "time")))" : "")
  }
}

extension Input {
  /// The time that the log covers, as a sentence.
  var periodText: String {
    guard let first = firstAt, let last = lastAt, first.isDated, first.hasDay else {
      return "The time of the log is not known: none of the analyzed lines has a date."
    }
    if first == last { return "The log is from \(dateText(first)) \(first.timeOfDay) \(zoneName)." }
    return "The log covers \(spanText(from: first, to: last)), \(durationText(last.seconds(since: first)))."
  }

  var linesText: String {
    let counts = "\(countText(lines, "line")) read, \(groupedText(isRecognised ? recognisedLines : 0)) recognised"
    guard let proseLines, let configurationLines else { return counts }
    let rest = [
      (configurationLines, "of configuration"), (proseLines, "of prose"),
      (lines - recognisedLines - proseLines - configurationLines, "not understood"),
    ]
    return counts + rest.filter { $0.0 > 0 }.map { ", \(groupedText($0)) \($1)" }.joined()
  }
}
