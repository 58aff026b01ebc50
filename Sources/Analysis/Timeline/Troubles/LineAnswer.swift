import Algorithms
package import Model

/// What the rules say about one record: what failed, why, and what to do.
package struct LineAnswer: Hashable, Sendable {
  /// The most exact rule; nil if only the kind of its event has one, or nothing.
  package let rule: TroubleRule?
  /// The rule for the kind of its event, which gives what the exact one leaves out.
  let general: TroubleRule?
  /// A shared reason, or an error that it quotes.
  package let reason: TroubleRule?
  package let level: Level?
  /// Whether its program may not go on after such a line, and no track judges it.
  package let isFatal: Bool
  /// Whether the line is merely informational.
  private let isInformational: Bool
  /// Whether it concerns only one session, statement, role or request.
  package let isOfSession: Bool
  /// Whether it tells of more than passing trouble, however seldom it comes.
  package let isGrave: Bool
  /// The lasting trouble that it shows.
  package let risk: RiskCode?

  /// `details` are the further lines of the record, and `sequence` is a rule that it fulfils with other records.
  package init(_ line: Event, details: [Event] = [], sequence: TroubleRule? = nil, version: String? = nil) {
    // A detail with an event answers for itself, and no detail makes its record harmless.
    let further = details.flatMap { detail in
      detail.matches.filter { match in
        if match.isQuoted { return true }
        guard match.rule.needsOnlySigns else { return match.part != .message }
        return detail.kind == .remark && (match.rule.isReason || match.rule.rank == .cause)
      }
    }
    let all = (line.matches + further).whole.filter { $0.rule.affects(version) }
    var own = all.filter { !$0.rule.isReason && !$0.isQuoted }.map(\.rule)
    // Later analysis may have changed the event's kind since the rules matched.
    if own.contains(where: { !$0.events.isEmpty && !$0.events.contains(line.kind) }) {
      own.removeAll { !$0.events.contains(line.kind) }
    }
    let quoted = all.first { $0.isQuoted && $0.rule.rank != .harmless }?.rule
    let hasStatement = line.role == .server && line.level ?? .info <= .error && details.contains(where: \.text.isEmpty)
    // The error of a statement may quote any text, while PostgreSQL's own failures begin with `could not`.
    let endsInValue = line.role == .server && line.level == .error && line.text.utf8.last == UInt8(ascii: "\"")
    let isClientsText =
      (hasStatement || endsInValue) && line.kind == .remark && line[.error]?.hasPrefix("could not") == false
    let shared = isClientsText ? nil : all.first(where: \.rule.isReason)?.rule
    general = own.first { !$0.events.isEmpty && $0.signs.isEmpty && !$0.isUsers }
    var exact = own.first(where: \.isUsers) ?? sequence ?? own.first { $0.events.isEmpty || !$0.signs.isEmpty }
    // A full disk is no mistake of the statement that it stops.
    if exact?.rank == .harmless, exact?.signs.isEmpty == true, shared?.severity == .critical { exact = nil }
    let isUnknown = exact == nil && (line.message.isEmpty || general == nil)
    rule = isUnknown ? quoted : exact
    let why = !isUnknown && quoted?.rank == .cause ? quoted : shared
    reason = (rule ?? general)?.rank ?? .symptom == .symptom ? why : nil
    level = line.level
    // PostgreSQL refuses a session's setting in the same words as a setting in a configuration file.
    let isOwnSetting = line.role == .server && line.level ?? .info >= .warning
    risk = (exact?.risk ?? (exact?.isOfSession == true ? nil : general?.risk)).flatMap {
      $0 == .configuration && isOwnSetting ? nil : $0
    }
    let rules = [rule, rule?.isOfSession == true ? nil : general, reason]
    // PostgreSQL's FATAL ends only one session.
    let endsProgram = line.level == .panic || (line.role != .server && line.level == .fatal)
    isGrave = endsProgram || rules.contains { $0?.severity == .critical }
    isOfSession = line.isOfSession || (hasStatement && line.level == .error && risk == nil && !isGrave)
    let isUntracked = [.remark, .faultConfiguration, .faultOther].contains(line.kind)
    let hasFatalLevel = (line.level ?? .info) >= ([.server, .dcs].contains(line.role) ? .fatal : .error)
    isFatal = isUntracked && line.role.isOfCluster && line.reason != .noDatabase && hasFatalLevel
    let isParsed = line.kind != .remark || (!line.message.isEmpty && line.level != nil)
    isInformational = general?.rank == .harmless || (general == nil && (line.level ?? .info) < .warning && isParsed)
  }

  package var isKnown: Bool { rule != nil || general != nil }
  package var rank: TroubleRule.Rank { reason?.rank == .cause ? .cause : (rule ?? general)?.rank ?? .symptom }
  package var breaks: TroubleRule.Part? { (rule ?? general)?.breaks }
  /// Whether it says more than the event, by which remedies are chosen.
  package var isExact: Bool { rank == .cause && (rule?.signs.isEmpty == false || reason != nil) }
  package var remedies: [String] {
    (rule?.remedies ?? []) + (reason?.remedies ?? [])
      + (isExact && general?.rank != .cause ? [] : general?.remedies ?? [])
  }

  /// Whether only a line can end it, and not the mere passing of time.
  package var isLasting: Bool { breaks != nil || rule.map { $0.isUsers || !$0.until.isEmpty } ?? false }

  package var reportsLostUpstream: Bool {
    general?.events.contains { $0 == .replicationBroken || $0 == .replicationConnectFailed } ?? false
  }
  /// Whether an agent only says that its server does not answer.
  package var reportsUnresponsiveServer: Bool { rank == .symptom && general?.events == [.agentServerUnresponsive] }
  /// Whether an agent says what it is busy with, such as a start.
  package var namesTask: Bool { rule != nil && general?.events == [.agentTaskRunning] }

  package var advice: String? { allAdvice.first }

  /// The best first.
  package var allAdvice: [String] {
    let rules =
      reason?.rank == .cause
      ? [reason, rule, general] : rank == .harmless ? [rule ?? general] : [rule, general, reason]
    return rules.compactMap { $0?.advice }.filter { !$0.isEmpty }
  }

  /// `ofMessage` is the parser's sentence, or empty.
  package func meaning(_ ofMessage: String) -> String {
    let what = [rule?.says, general?.says, ofMessage].compacted().first { !$0.isEmpty }
    let why = reason.flatMap { $0.rank == .cause || !isKnown ? $0.says : nil }
    guard what != nil || why != nil else {
      return level ?? .error >= .error ? Notable.unknownError : "A warning that no parser knows."
    }
    return [what, why].compacted().joined(separator: " ")
  }

  /// The tracks judge a symptom that has an event, so its rule does not.
  package func severity(isOpen: Bool) -> Severity {
    let own = rule?.severity.map(Severity.init)
    let usual = general?.severity.map(Severity.init) ?? (isInformational && breaks == nil ? .info : nil)
    if let own { return own == .critical && breaks != nil && !isOpen ? .warning : own }
    if rank == .harmless { return .info }
    let breaksPart = breaks != nil && (rank == .cause || usual == nil)
    let isBroken = rule?.isUsers == true || reason?.severity == .critical || breaksPart
    if (isOpen && isBroken) || level == .panic { return .critical }
    return usual == .info && isOpen && rank == .cause ? .warning : usual ?? .warning
  }
}

extension Severity {
  fileprivate init(_ severity: TroubleRule.Severity) { self = Severity(rawValue: severity.rawValue) ?? .warning }
}

extension Event {
  /// Whether it concerns only one session, as a rule for it or for its kind says.
  var isOfSession: Bool {
    if kind == .faultOutOfMemory, role == .server, level == .error { return true }
    let own = matches.whole.filter { !$0.rule.isReason && !$0.isQuoted }.map(\.rule)
    return own.first?.isOfSession == true || own.first { !$0.events.isEmpty }?.isOfSession == true
  }
}
