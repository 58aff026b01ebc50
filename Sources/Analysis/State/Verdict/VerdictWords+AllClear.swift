import Model

extension VerdictWords {
  var silence: String? {
    grounds.past?.silence.map { "there are no lines from \($0.lowerBound.dateAndTime) to \($0.upperBound.dateAndTime)" }
  }

  var allClear: Wording {
    let clear = AllClear(end)
    guard let last = report.incidents.last else {
      let calm = silence.map { "The log shows no incident, and the primary is working; \($0)" } ?? grounds.calm
      let doubts = end.members.count < 2 && end.present == nil ? ["whether a standby replicates"] : []
      guard let refusal = grounds.refusal else {
        // After a check, a row of its own says who does what.
        let title = end.present == nil ? "\(clear.standing) \(calm)." : nil
        return clear.words(calm).titled(title, doubts: doubts)
      }
      return clear.words("\(refusal.sentence) \(calm)")
        .titled(silence == nil ? "\(refusal.sentence) \(clear.standing)" : nil, by: refusal.evidence)
    }
    let doubts = [diskDoubt, end.isHeard ? nil : "whether all members are back"].compactMap(\.self)
    let standing = clear.standing
    return clear.words(recovery(after: last))
      .titled(standing + (doubts.isEmpty ? "" : " The log does not show \(listText(doubts))."))
      .explained(service: standing, doubts: doubts)
  }

  /// Small writes fit on a disk that is still almost full.
  private var diskDoubt: String? {
    grounds.incidents.flatMap(\.findings).last {
      $0.code == .diskFull && end.present?.member($0.member)?.isDiskFull == nil
    }.map {
      "whether \($0.member ?? "the server") has enough disk space again"
    }
  }

  /// Harm to the data outlasts an incident, so then it is never "all is well".
  private func recovery(after last: Incident) -> String {
    if let diskDoubt { return "\(end.working) after \(count), but the log does not show \(diskDoubt)" }
    guard end.isHeard else {
      return "\(end.working) after \(count). Whether all members are back, only their own logs show"
    }
    let worst =
      report.incidents.last(where: \.impact.isDataHarmed) ?? report.incidents.last(where: \.impact.isLossSuspected)
    return worst.map {
      "\(end.working) again after \(count), the worst: \($0.title)"
    }
      ?? "All is well again after \(count), the last: \(last.title)"
  }
}
