import Algorithms
import Model

/// A member's loss in its incident, from which hypotheses about the cause are weighed.
final class LossSigns {
  let facts: IncidentFacts
  let loss: MemberLoss

  var member: String { loss.member }

  init(of member: String, facts: IncidentFacts) {
    let change = facts.draft.changes.first
    let outage = Window(
      from: facts.milestones.faultAt ?? facts.start,
      to: change?.acquiredAt ?? facts.milestones.writableAt
    )
    self.facts = facts
    loss = MemberLoss(
      of: member,
      in: outage,
      until: facts.window.to,
      change: change,
      among: facts.draft.disturbances,
      facts.changes
    )
  }
}
