import Algorithms
import Model

/// Cause and waits of each outage of an incident; those of the longest are the incident's own.
struct OutageAccounts {
  private(set) var rootCause: RootCause
  private(set) var path: CriticalPath
  /// In time order.
  private(set) var others: [OutageAccount] = []

  /// Each takes a pass over the incident, and a crash loop may have thousands.
  static let most = 8

  init(facts: IncidentFacts, findings: [Finding], values: SettingValues, longest: ImpactWindow?) {
    let whole = RootCauseReader(facts: facts, findings: findings).rootCause()
    rootCause = whole
    path = CriticalPath(facts: facts, outage: longest, values: values)
    guard facts.draft.outages.count > 1, let longest else { return }
    let told = facts.draft.outages.filter(\.at.isDated).max(count: Self.most) {
      ($0.window.seconds ?? .infinity, $1.at) < ($1.window.seconds ?? .infinity, $0.at)
    }
    for outage in told.sorted(by: { $0.at < $1.at }) {
      let narrow = facts.narrowed(to: outage)
      let own = RootCauseReader(facts: narrow, findings: []).rootCause()
      // All outages together say more about a cause that they share.
      let isShared =
        own.code == whole.code && own.member == whole.member
        || own.code == .unknown && Self.isEcho(outage, narrow, in: facts) && !Self.isLater(whole, than: outage)
          && !Self.isRepaired(whole, before: outage, in: facts)
      let waits = CriticalPath(facts: narrow, outage: ImpactReader(facts: facts).window(of: outage), values: values)
      if outage.at == longest.from {
        rootCause = isShared ? whole : own
        path = waits
      } else {
        others.append(OutageAccount(from: outage.at, cause: isShared ? whole : own, downtime: waits.segments()))
      }
    }
    let worst = told.first { $0.at == longest.from }
    let causes = ([whole] + others.map(\.cause)).filter { cause in
      cause.code != .unknown && worst.map { Self.isRepaired(cause, before: $0, in: facts) } != true
    }
    let further =
      causes.map { ContributingCause(code: .cause($0.code), explanation: $0.explanation) } + whole.contributing
    let main = rootCause
    rootCause.contributing = (main.contributing + further).uniqued(on: \.code).filter {
      $0.code != .cause(main.code)
    }
  }

  private static func isLater(_ cause: RootCause, than outage: WriteOutage) -> Bool {
    guard let end = outage.window.to, let first = cause.evidence.compactMap(\.at).min() else { return false }
    return first > end + Slack.stamp
  }

  /// A proxy or a pooler that has started and served clients does not explain their next outage.
  private static func isRepaired(_ cause: RootCause, before outage: WriteOutage, in facts: IncidentFacts) -> Bool {
    guard [.proxyRestart, .poolerRestart].contains(cause.code),
      let back = facts.draft.outages.last(upTo: outage.at - Slack.tick)?.client?.firstGood
    else { return false }
    return outage.at > back.at + Horizon.delay
  }

  /// Whether it has no fault of its own, and follows an earlier one as closely as a pooler's next attempt.
  private static func isEcho(_ outage: WriteOutage, _ narrow: IncidentFacts, in facts: IncidentFacts) -> Bool {
    guard outage.at != facts.draft.outages.first?.at else { return true }
    let leader = facts.tracks.leadership.leader(at: outage.at)
    let faults = facts.draft.disturbances.filter { fault in
      let isOfFormerLeader = fault.kind == .leaderWithoutStore && fault.member != leader
      return fault.isTrigger && !fault.affectsOnlyReplica && !isOfFormerLeader
    }
    return narrow.refusal == nil && !narrow.draft.disturbances.contains(where: \.stopsWrites)
      && (faults.isEmpty
        || faults.contains { $0.window.overlaps(Window(from: outage.at - ProxyTime.poolerAttempt, to: outage.at)) })
  }
}
