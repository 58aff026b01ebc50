/// What must be true before the commands of a step are run.
enum Condition: Hashable, Sendable {
  /// The last leader still runs as the leader.
  case leaderRuns
  /// No member but this one has become the leader.
  case noLeaderBut(String)
  case hostAnswers(String)
  case containerRuns(String)
  /// An earlier step copies this member's data. A script waits for a person unless that step can run as it is.
  case dataIsCopied(String, needsPerson: Bool)
  /// An earlier step counts the commits that only this member has, and the user has copied them if there are any.
  case commitsAreCounted(String)
  /// A clause such as "if the maintenance is over", which only a person can judge.
  case decision(String)
  /// The same, for a step whose summary already says it.
  case statedDecision(String)
  /// A clause that is nearly always true, so that a script need not wait for it.
  case proviso(String)
  /// An instruction that protects data or clients, and so belongs on the first screen.
  case precaution(String)

  static let corrected = Condition.statedDecision("after the correction")

  /// The clause for a script; nil if a script need not wait.
  var awaited: String? {
    switch self {
    case .containerRuns(let name): "when \(name) runs"
    case .dataIsCopied(_, needsPerson: true): "after the copy, or if you need none"
    case .commitsAreCounted: "if the count is 0, or after the copy"
    case .decision(let clause), .statedDecision(let clause): clause
    case .leaderRuns, .noLeaderBut, .hostAnswers, .dataIsCopied, .proviso, .precaution: nil
    }
  }
}
