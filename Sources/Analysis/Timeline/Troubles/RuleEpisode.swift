package import Model

/// The repetitions of one trouble on one node; it holds no events, so it outlives those of a long log.
package struct RuleEpisode: Hashable, Sendable {
  struct Key: Hashable {
    struct Details: Hashable {
      var reason: String?
      var state: String?
      var closesEntrance: Bool
    }

    var subject: String
    var member: String?
    var source: String?
    var rules: [String?]
    var details: Details
  }

  let key: Key
  package let answer: LineAnswer
  package let component: Component
  /// The parser's message; empty if there is none.
  package let message: String
  /// Whether the tracks know its lines, too.
  package let hasEvent: Bool
  package var first: Evidence
  package var last: Evidence
  package var began: Instant
  package var latest: Instant
  package var count = 0
  /// The line of its record that says why.
  package var detail: Evidence?
  /// The text of the record's further lines, without their heads.
  package var words: String?
  /// Further sentences on its meaning.
  package var addition = ""
  package var isOpen = false
  /// Whether a later line shows its end.
  package var isMended = false
  /// Whether it is open, and no later line shows its program at work.
  var isLastWord = false
  /// Whether no line has shown its program at work since it began.
  package var hasNoWorkSince = false
  /// The seconds between its lines; nil unless they go on up to the end of the log.
  package var pace: Double?
  /// Whether the cluster works in spite of it.
  package var isMinor = false
  /// False for the last words of a program that crashes, which have no head.
  var isRecord = true
  /// Whether a server says it of one of its standbys.
  package var isOfUpstream = false
  /// Whether every repetition was followed at once by its end.
  package var isPassing = true
  /// Whether a repetition that did not pass at once lies outside all incidents.
  package var isAside = false
  /// Whether an incident or a finding cites one of its lines.
  package var isCited = false
  /// Whether the proxy or pooler that it stopped is still stopped.
  package var closesEntrance = false

  /// Whether something does not work because of it.
  package var isBreaking: Bool {
    let isCrash = isLastWord && answer.isFatal && !answer.isKnown && !isRecord
    return answer.isLasting || severity == .critical || isCrash
  }
  package var member: String? { Unnamed.name(key.member) }
  package var severity: Severity {
    let usual = answer.severity(isOpen: isOpen)
    guard !isMinor else { return usual == .info ? .info : .warning }
    let stopsProgram = isLastWord && answer.isFatal && answer.isKnown && (isAside || answer.rank == .cause)
    return closesEntrance || stopsProgram ? .critical : usual
  }
}
