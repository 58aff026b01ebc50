import Diagnosis
import Model

/// Starts a member, also if it is frozen and not stopped, which leaves the same lines.
///
/// A frozen primary is killed and not thawed, as it would accept writes beside its successor.
struct MemberStart {
  private(set) var commands: [String]
  /// With a leading blank.
  private(set) var explanation = ""
  private(set) var risk: String?

  init(_ member: MemberOutlook, in advice: Advice) {
    let (place, start) = (member.runtime, advice.commands.start(member))
    let kill = "docker kill \(place.containerWord)"
    let isUnclear = member.mayBeFrozen && member.condition == .unreachable
    commands = [start]
    switch place.container?.state {
    case "paused" where advice.state(of: member).isOldPrimary:
      explanation = " It is paused and still takes itself for the primary, so it is killed first."
      commands = ["\(place.status()) | grep paused && \(kill); docker start \(place.word)"]
    case "running" where isUnclear:
      explanation = " Its container runs, but Patroni is silent."
      commands = [advice.commands.list, "# if the list lacks it:", kill, start]
    case nil where isUnclear && member.silence == .unexplained && member.name != advice.context.leader:
      explanation = " It has only fallen silent; if it runs, the command changes nothing."
      if place.isDocker { commands = [place.waking("patroni")] }
    case nil where isUnclear && place.isDocker && member.beatsInContainerLog && member.silence != .unexplained:
      // Docker shows the silence at the time of pasting, so a member that is back is not killed; "Error" is Docker's own.
      let rounds = "\(place.docker) logs --since \(advice.context.ttl)s \(place.word) 2>&1 | grep -cE 'INFO|Error'"
      explanation = " It is stopped or frozen: the command kills it first if Patroni is still silent."
      commands = ["\(rounds) || \(kill); \(start)"]
      let harm = member.name == advice.context.leader ? ", and writes stop until a member leads again" : ""
      risk = "The kill ends its sessions\(harm); for a stopped container it only prints an error."
    case nil where isUnclear && place.isDocker:
      explanation = " It is stopped or frozen: the first command shows which."
      commands = [place.status(), start, "# if it is paused, or runs and stays silent:", kill, start]
    case nil where isUnclear && place.kind == .host:
      explanation = " If its host is frozen, reset it instead of resuming it; if Patroni hangs there, restart that."
    default: break
    }
    if let leader = RestartMember.leaderToWaitFor(member, in: advice) {
      commands.insert("# when \(advice.commands.name(leader)) leads again:", at: 0)
    }
  }
}
