import Diagnosis
import Model

/// Starts a member, which may be frozen and not stopped, as both leave the same lines.
///
/// A frozen primary is killed and not thawed, as it would accept writes beside its successor.
struct MemberStart {
  private(set) var commands: [String]
  /// With a leading blank.
  private(set) var explanation = ""
  private(set) var risk: String?

  init(_ member: MemberOutlook, in advice: Advice) {
    let (place, start) = (member.runtime, advice.commands.start(member))
    let kill = "\(place.docker) kill \(place.word)"
    let isUnclear = member.mayBeFrozen && member.condition == .unreachable
    commands = [start]
    switch place.container?.state {
    // The step before has stopped it.
    case "paused" where advice.plan(for: member).contains(.fence): commands = ["docker start \(place.word)"]
    case "paused" where Self.mayBeSuperseded(member, in: advice):
      explanation = " It is paused and still takes itself for the primary, so it is killed first."
      commands = [kill, "docker start \(place.word)"]
      risk = "The kill ends its sessions."
    case "running" where isUnclear:
      explanation = " Its container runs, but Patroni is silent."
      commands = [advice.commands.look, "# if it is still missing:", kill, start]
    case nil where isUnclear && member.silence == .unexplained && member.name != advice.context.leader:
      explanation = " It has only fallen silent; if it runs, the start changes nothing."
      if place.isDocker, let check = advice.commands.dueCheck { commands.append(check) }
    case nil where isUnclear && place.isDocker:
      // Docker answers the start of a paused container with the advice to unpause it.
      let warning = Self.mayBeSuperseded(member, in: advice) ? " Do not unpause it: it would accept writes again." : ""
      let check = advice.commands.dueCheck
      explanation = " It is stopped or frozen: the \(check == nil ? "first command" : "check") shows which." + warning
      commands =
        check.map { [start, $0] } ?? [
          place.status(), start, "# if it is paused, or runs and stays silent:", kill, start,
        ]
    case nil where isUnclear && place.kind == .host:
      explanation = " If its host is frozen, reset it instead of resuming it; if Patroni hangs there, restart that."
    default: break
    }
    if let leader = RestartMember.leaderToWaitFor(member, in: advice) {
      commands.insert("# when \(advice.commands.name(leader)) leads again:", at: 0)
    }
  }

  /// Whether it was the primary, and another member is or may become that.
  private static func mayBeSuperseded(_ member: MemberOutlook, in advice: Advice) -> Bool {
    guard member.name == advice.context.leader else { return advice.state(of: member).isOldPrimary }
    return !advice.context.isPaused && advice.context.members.contains { $0.name != member.name && !$0.isHalted }
  }
}
