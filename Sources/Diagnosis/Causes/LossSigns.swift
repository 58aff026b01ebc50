import Algorithms
import Model

/// A member's loss in its incident, from which hypotheses about the cause are weighed.
struct LossSigns {
  let facts: IncidentFacts
  let loss: MemberLoss

  var member: String { loss.member }

  init(of member: String, facts: IncidentFacts, in further: LeadershipChange? = nil) {
    let change = further ?? facts.draft.changes.first
    // A pooler or a proxy may have gone down long before the member did.
    let ownFault = facts.draft.disturbances.first { $0.isTrigger && ![.poolerDown, .proxyRestart].contains($0.kind) }?
      .start
    let outage = Window(
      from: further?.faultAt ?? ownFault ?? facts.milestones.faultAt ?? facts.start,
      to: change?.acquiredAt ?? facts.milestones.writableAt
    )
    self.facts = facts
    loss = MemberLoss(
      of: member,
      in: outage,
      until: facts.window.to,
      change: change,
      among: facts.draft.disturbances,
      facts.observations
    )
  }
}
