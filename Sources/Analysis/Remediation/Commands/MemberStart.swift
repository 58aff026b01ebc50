import Diagnosis
import Model

/// Starts a member, which may be frozen and not stopped, as both leave the same lines.
///
/// A frozen primary is killed and not thawed, as it would accept writes beside its successor.
struct MemberStart {
  private(set) var commands: [Command]
  private(set) var sequels: [Step.Sequel] = []
  /// With a leading blank.
  private(set) var explanation = ""
  private(set) var risk: String?

  init(_ member: MemberOutlook, in advice: Advice) {
    let (place, start) = (member.runtime, advice.commands.start(member))
    let kill = Command("\(place.docker) kill \(place.word)")
    let isUnclear = member.mayBeFrozen && member.condition == .unreachable && !place.isStoppedBySupervisor("patroni")
    let check = [advice.commands.dueCheck?.essential].compactMap(\.self)
    commands = advice.halted(member.name)?.commands ?? [start]
    switch place.container?.state {
    // The step before has stopped it.
    case _ where place.isDocker && advice.plan(for: member).contains(.fence):
      commands = [place.kind == .container ? Command("docker start \(place.word)") : place.startingContainer]
    case "paused" where Self.mayBeSuperseded(member, in: advice):
      explanation = " It is paused and still takes itself for the primary, so it is killed first."
      commands = [kill, Command("docker start \(place.word)")]
      risk = "The kill ends its sessions."
    case "running" where isUnclear:
      explanation = " Its container runs, but Patroni is silent."
      (commands, sequels) = ([advice.commands.look], [Step.Sequel("if it is still missing", [kill, start])])
    case nil where isUnclear && member.silence == .outlasted && member.name != advice.context.leader:
      explanation =
        " It has only fallen silent\(place.isDocker ? ", so check first" : ""); if it runs, the start changes nothing."
      if place.isDocker { commands = check + commands }
    case nil where isUnclear && place.isDocker:
      // Docker answers the start of a paused container with the advice to unpause it.
      let warning = Self.mayBeSuperseded(member, in: advice) ? " Never unpause it: that can cause split brain." : ""
      explanation = " It may be frozen instead, so check first." + warning
      (commands, sequels) = (
        check + [start], [Step.Sequel("if it is paused, or runs and stays silent", [kill, start])]
      )
    case nil where isUnclear && place.kind == .host:
      explanation = " If its host is frozen, reset it instead of resuming it; if Patroni hangs there, restart that."
    // A container that is off its network and silent may be stopped, or disconnected and frozen.
    case nil where place.isDocker && member.condition == .unreachable && !place.isStoppedBySupervisor("patroni"):
      explanation = " If its container runs but is disconnected, the start changes nothing."
    default: break
    }
  }

  /// Whether it was the primary, and another member is or may become that.
  private static func mayBeSuperseded(_ member: MemberOutlook, in advice: Advice) -> Bool {
    guard !member.hasNeverWritten else { return false }
    guard member.name == advice.context.leader else { return advice.state(of: member).isOldPrimary }
    return !advice.context.isPaused && advice.context.members.contains { $0.name != member.name && !$0.isHalted }
  }
}

extension Runtime {
  /// With a leading blank; a paused container logs as little as a stopped one.
  static let ifPaused = " If its container is paused, the start fails: use `docker unpause`."
}
