import Diagnosis
import Model

enum RestartOnFailure: RemedyDefinition {
  static let kind = RemedyKind(.restartOnFailure, .changesSurroundings, isForPatroni: true)
  static let meanings: Glossary = """
    restart_on_failure: Restart failed components automatically
      What it does: Sets restart: unless-stopped in compose, or Restart=on-failure in the systemd unit, for the proxy,
      the pooler and the members.
      Why it helps: A component that restarts by itself within seconds needs nobody at night.
      When to do it: A member failed and stayed down. This is not advised for one that was stopped on purpose or runs in
      a pod.
      Before and after: It does not repair a member whose data has diverged. Set a restart delay, so that a component
      that fails at once does not restart in a tight loop.
      See container_stopped, pooler_restart, leader_lost, patroni_killed
    """

  static func remedies(in advice: Advice) -> [Step] {
    advice.concerned.filter { isAdvised(for: $0, in: advice) }.map { member in
      Step(
        code: code,
        urgency: .later,
        member: member.name,
        summary: "Let \(member.name) restart automatically when it fails.",
        commands: member.runtime.kind == .container
          ? [Command("docker update --restart unless-stopped \(member.runtime.word)")] : [],
        sequels: settings(for: member),
        risk: "A program that fails at every start is restarted again and again. A restart does not tell you why it "
          + "failed.",
        verify: ["\(member.name) comes back after its main process was killed in a test"],
        answers: advice.found(.leaderLost, .patroniKilled)
      )
    }
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the hosts", tell: "Read the restart policy of the unit or container.")
  }

  /// Only for a failure, not for an ordered stop, after which nothing restarted it.
  private static func isAdvised(for member: MemberOutlook, in advice: Advice) -> Bool {
    guard advice.has(.leaderLost, .patroniKilled), member.condition.isStopped else { return false }
    guard let code = advice.incident.exitCodes[member.name] else { return false }
    return code != 0 && code != 143 && member.runtime.kind != .pod
  }

  private static func settings(for member: MemberOutlook) -> [Step.Sequel] {
    let file = "/etc/systemd/system/patroni.service.d/restart.conf on \(member.runtime.word)"
    return switch member.runtime.kind {
    case .host: [Step.Sequel(file, settings: ["[Service]", "Restart=on-failure"])]
    case .composeService: [Step.Sequel("compose.yaml, in the service", settings: ["restart: unless-stopped"])]
    case .container, .pod: []
    }
  }
}
