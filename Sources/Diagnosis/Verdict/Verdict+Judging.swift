public import Model

extension Verdict {
  public init(_ status: VerdictStatus, _ sentence: String) {
    self.init(status: status, headline: sentence, state: sentence)
  }

  /// The one place that makes a verdict: from the state at the end and the rest of the report, never from another verdict.
  public init(on report: Report, at end: EndOfLog) {
    let isClear = [.healthy, .recovered].contains(end.shown.status)
    let problem = isClear || end.isWithoutReason && report.incidents.isEmpty ? Self.problem(in: report, isClear) : nil
    self =
      isClear
      ? Self.lack(in: report, end.past) ?? problem ?? Self.objection(in: report, end.past) ?? Self.allClear(report, end)
      : problem ?? end.shown
    if status == .unknown, report.incidents.isEmpty,
      let answer = report.answer(besides: end.isWithoutReason && problem == nil)
    {
      self = Verdict(.unknown, answer)
    }
    if end.logs > 1 { headline = "\(end.logs) separate logs. The worst: \(headline)" }
  }

  private static func lack(in report: Report, _ past: EndOfLog.Past?) -> Verdict? {
    past?.unhealed.map { EndOfLog(.degraded, "Writes work, but \(report.cluster.lack)", because: $0).shown }
  }

  /// A critical line that nothing explains.
  private static func problem(in report: Report, _ isClear: Bool) -> Verdict? {
    guard let worst = report.notable.first(where: { $0.isGrave(besides: report.incidents) }) else { return nil }
    let place = worst.member.map { " on \($0)" } ?? ""
    return Verdict(
      .unknown,
      "The log reports a problem\(place): \(worst.meaning)\(isClear ? " Its last lines show a working primary." : "")"
    )
  }

  /// What else forbids an all-clear although the last lines show no trouble.
  private static func objection(in report: Report, _ past: EndOfLog.Past?) -> Verdict? {
    let (incidents, cluster) = (report.incidents, report.cluster)
    if let open = incidents.last(where: { $0.impact.writeOutage.map { $0.to == nil } ?? false }) {
      return EndOfLog(.unknown, after: open, "No line shows that clients can write again.").shown
    }
    if let step = (incidents.flatMap(\.remediation) + report.remediation).first(where: { $0.urgency == .now }) {
      let clause = "Writes work, but there is something to do"
      return Verdict(status: .degraded, headline: "\(clause): \(step.summary)", state: clause + ".")
    }
    if incidents.isEmpty {
      guard let silence = past?.silence, let first = cluster.primaryAtStart, let last = cluster.primaryAtEnd,
        first != last
      else { return nil }
      return Verdict(.unknown, "The leader was \(first) and is \(last), but \(words(for: silence)).")
    }
    let absent = cluster.members.first { [.stopped, .unreachable, .startFailed, .diverged].contains($0.stateAtEnd) }
    return absent.map { Verdict(.unknown, "Writes work again, but no line shows that \($0.name) is back.") }
  }

  /// One that rests on leaving lines out says so, as the reader may know better.
  private static func allClear(_ report: Report, _ end: EndOfLog) -> Verdict {
    if let reason = end.whyIncomplete {
      return Verdict(.unknown, "The lines that arrived show no open trouble, but \(reason).")
    }
    var clear = end
    if let past = end.past, !report.incidents.isEmpty {
      clear = EndOfLog.recovered(from: report.incidents, count: past.retired + report.incidents.count)
    } else if let silence = end.past?.silence {
      clear = .clear(.healthy, "The log shows no incident, and the primary is working; \(words(for: silence))")
    }
    guard let first = end.foreignServices.first else { return clear.shown }
    let names =
      end.foreignServices.count == 1 ? "\(first) was" : "\(first) and \(end.foreignServices.count - 1) more were"
    return Verdict(clear.shown.status, "\(clear.clause); \(names) taken for no part of the cluster.")
  }

  private static func words(for silence: ClosedRange<Instant>) -> String {
    "there are no lines from \(silence.lowerBound.dateAndTime) to \(silence.upperBound.dateAndTime)"
  }
}

extension Report {
  /// What the lines do show, where they do not show whether writes work; `nothing` says that there is no other reason.
  fileprivate func answer(besides nothing: Bool) -> String? {
    if let known = findings.first(where: \.code.isAnswer) { return known.summary }
    guard nothing else { return nil }
    let trouble = findings.first { $0.severity != .info && ![.missingSource, .clockSkew].contains($0.code) }?.summary
    let line = notable.first { $0.severity != .info }.map { ($0.member.map { "\($0): " } ?? "") + $0.meaning }
    return (trouble ?? line ?? findings.first { $0.code == .harmlessMessage }?.summary).map {
      $0 + " The log does not show whether writes work."
    }
  }
}
