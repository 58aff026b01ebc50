import Model

/// The title of a ticket, a page and the summary in JSON.
extension Summary {
  static let longestSubject = 100

  /// What happened, or the state if no incident accounts for it.
  var subject: String {
    let count = report.chosenIncident == nil ? report.incidents.count : 1
    guard let main, !isStateMoreUrgent else {
      let rest = count > 1 ? Self.note(on: report.incidents, "incident") : ""
      return Self.first(of: title.leadingSentences, fittingBefore: rest)
    }
    let others = count > 1 ? report.incidents.filter { $0.id != main.incident.id } : []
    let titles = [opensWithState ? nil : main.title, main.incident.title, main.incident.shortTitle]
    return Self.first(of: titles.compactMap(\.self), fittingBefore: Self.note(on: others, "more incident"))
  }

  /// The state of the cluster, without the sentences that the subject has; nil if the subject tells all of it.
  var stateBelowSubject: String? {
    guard opensWithState else { return nil }
    let (title, subject) = (title, subject)
    // Before its count of incidents, the subject has no full stop.
    let told = title.leadingSentences.first { subject.hasPrefix($0.hasSuffix(".") ? $0.dropLast() : $0[...]) } ?? ""
    let rest = title.dropFirst(told.count).drop(while: \.isWhitespace)
    return rest.isEmpty ? nil : String(rest)
  }

  private var isStateMoreUrgent: Bool {
    guard report.chosenIncident == nil else { return false }
    let isOutageUnexplained = report.verdict.status == .outage && report.currentIncident?.status != .ongoing
    return report.verdict.asked != nil || report.isPastBesideTrouble || isOutageUnexplained
  }

  /// Counts the incidents that the title does not name; their harm to the data outlasts them.
  private static func note(on incidents: [Incident], _ noun: String) -> String {
    guard !incidents.isEmpty else { return "" }
    let impacts = incidents.map(\.impact)
    let harms: [(count: Int, words: String)] = [
      (impacts.count { $0.lostWrites.verdict == .confirmed }, "lost writes"),
      (impacts.count { $0.dualPrimary == .proven }, "two primaries"),
      (impacts.count(where: \.isLossSuspected), "possible loss"),
    ]
    let worst = harms.first { $0.count > 0 }.map { ", \($0.count) with \($0.words)" } ?? ""
    return " (\(countText(incidents.count, noun))\(worst))"
  }

  /// The first title that has room beside the note, or else the beginning of the last.
  private static func first(of titles: [String], fittingBefore note: String) -> String {
    let room = longestSubject - note.count
    let plain = titles.map { $0.hasSuffix(".") && !note.isEmpty ? String($0.dropLast()) : $0 }
    if let whole = plain.first(where: { $0.unicodeScalars.count <= room }) { return whole + note }
    let beginning = String(String.UnicodeScalarView((plain.last ?? "").unicodeScalars.prefix(room)))
    // A clause may be left out only after the one that says what is wrong.
    if let wrong = beginning.firstRange(of: ", but "), let comma = beginning[wrong.upperBound...].lastIndex(of: ",") {
      return beginning[..<comma] + note
    }
    let end = beginning.lastIndex(of: " ") ?? beginning.index(before: beginning.endIndex)
    return beginning[..<end] + "…" + note
  }
}

extension String {
  /// The whole text, and then with one sentence less each time, down to the first.
  fileprivate var leadingSentences: [String] {
    [self] + ranges(of: ". ").prefix(8).reversed().map { self[..<$0.lowerBound] + "." }
  }
}
