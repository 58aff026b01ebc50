import Model

enum FixClock: RemedyDefinition {
  static let kind = RemedyKind(.fixClock, .findsOut)
  static let meanings: Glossary = """
    fix_clock: Synchronise the clock
      What it does: Sets up chrony or NTP on the host whose clock is wrong.
      Why it helps: Logs with different clocks cannot be compared by hand, and certificates and leases depend on the
      time.
      When to do it: The clock of a log differs from the others by more than the measurement error.
      Before and after: On a running primary, adjust the clock gradually (slew) instead of in one step. Check with
      chronyc tracking.
      In failscope check: Done if the clock is within 0.5 s of the others, needed if it is further off. Undecided if
      only one server was queried.
      See clock_skew
    """

  static func remedies(in advice: Advice) -> [Step] {
    advice.incident.findings.filter { $0.code == .clockSkew }.map { finding in
      let member = finding.member.map { advice.context.member($0) }
      let check = "chronyc tracking"
      return Step(
        code: code,
        urgency: .soon,
        member: finding.member,
        summary: "Synchronise the clock of \(finding.member ?? "the source") with NTP: a wrong clock can break leases "
          + "and certificates.",
        commands: [member.map { $0.runtime.readingOnHost(check) } ?? Command(check, .reads)],
        risk: "If the clock jumps, leases may expire early: correct it gradually (slew).",
        verify: ["chronyc tracking shows an offset below 0.1 s on every host"],
        answers: [.clockSkew]
      )
    }
  }

  /// Compares the clocks of all servers that answered.
  static func check(_ question: Question) -> RemedyAnswer {
    guard let target = question.target else { return question.withoutTarget }
    let others = question.cluster.members.filter { $0.name != target }.compactMap { $0.server?.clockOffset }
    guard let own = question.member.server?.clockOffset, let first = others.first else {
      return .unclear(
        "Comparing clocks needs at least two servers.",
        tell: "Query PostgreSQL on several members with --dsn, or run chronyc tracking on \(target)."
      )
    }
    let all = others.dropFirst().reduce(first) { min($0.lowerBound, $1.lowerBound)...max($0.upperBound, $1.upperBound) }
    let least = max(own.lowerBound - all.upperBound, all.lowerBound - own.upperBound, 0)
    let most = max(own.upperBound - all.lowerBound, all.upperBound - own.lowerBound)
    if least > tolerableOffset {
      return .needed("\(target)'s clock differs from the others by at least \(short(least)) s.")
    }
    let text = "\(target)'s clock differs from the others by at most \(short(most)) s."
    return most <= tolerableOffset ? .done(text) : .unclear(text, tell: "Run chronyc tracking on \(target).")
  }

  /// The report, too, ignores smaller differences.
  private static let tolerableOffset = 0.5

  private static func short(_ seconds: Double) -> String {
    let hundredths = Int((min(seconds, 1e9) * 100).rounded(.up))
    return "\(hundredths / 100).\((hundredths % 100).digits(2))"
  }
}
