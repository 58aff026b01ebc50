import Diagnosis
import Model

// Phrases that several answers share.

extension Question {
  /// An answer with the command that lists the members.
  func dangerous(_ reason: String) -> RemedyAnswer { .dangerous(reason, look: [list]) }

  func unclear(_ reason: String, tell: String) -> RemedyAnswer { .unclear(reason, tell: tell, look: [list]) }

  var withoutTarget: RemedyAnswer {
    unclear("The report does not name the member.", tell: "Read the log lines that the report cites.")
  }

  /// Of two primaries without a lock holder, either may be the right one.
  var withoutLock: RemedyAnswer {
    unclear(
      "\(name) is a primary, and no source shows which member holds the leader lock.",
      tell: "Query Patroni: --patroni or --patronictl-list."
    )
  }

  var withoutConfiguration: RemedyAnswer {
    .unclear("No source shows Patroni's configuration.", tell: "Query Patroni: --patroni.", look: [showConfiguration])
  }

  /// The answer for a remedy that is done once the member leads or streams.
  var decisionByCondition: RemedyAnswer {
    switch condition {
    case .settled(.streaming), .settled(.leader): .done("\(summary).")
    case .settled(.startFailed), .settled(.down): .needed("\(summary).")
    default: unclear("\(summary).", tell: "Read \(name)'s log.")
    }
  }

  /// The member's condition as a sentence without its full stop.
  var summary: String {
    switch condition {
    case .busy(let state): "\(name) is \(state)"
    case .settled(.leader): "\(name) is the leader"
    case .settled(.primary): "\(name) is a primary without the leader lock"
    case .settled(.streaming): "\(name) is streaming\(member.onTimeline)"
    case .settled(.running):
      cluster.isOnOlderTimeline(member, than: leader)
        ? "\(name) is on timeline \(member.timeline?.value ?? 0), \(leaderName) on \(leader.timeline ?? 0)"
        : "\(name) is running, but not streaming"
    case .settled(.diverged):
      "\(name) has diverged: it has WAL beyond the end of timeline \(member.timeline?.value ?? 0)"
    case .settled(.startFailed): "PostgreSQL on \(name) does not start (\(member.state?.value ?? "start failed"))"
    case .settled(.down): "\(name) is down\(cause)"
    case .settled(.unreachable) where member.isOnlyAgentDown:
      "\(name)'s Patroni is stopped\(cause), but its PostgreSQL may still run"
    case .settled(.unreachable):
      cluster.isAbsentFromStore(member)
        ? "\(name) has no key in \(cluster.store): its Patroni is stopped or cut off\(cause)"
        : "\(name) does not answer\(cause)"
    case .settled(.unknown): "No source shows the state of \(name)"
    }
  }

  /// Why the member did not answer, in parentheses.
  private var cause: String {
    let problem = (member.serverProblem ?? member.agentProblem)?.words ?? member.state.map { "state \($0.value)" } ?? ""
    return problem.isEmpty ? "" : " (\(problem))"
  }

  var onTimeline: String { leader.timeline.map { " on timeline \($0)" } ?? "" }

  var leaderTrouble: String {
    switch leader.health {
    case .healthy: "the leader is healthy"
    case .missing(let why), .unknown(let why): why
    }
  }
}
