import Diagnosis
import Model

/// The step for each lasting trouble.
extension Advice {
  /// The guarded remedy if the plan has one; `ruled` is the advice for the trouble's most telling line.
  func step(for span: RiskSpan, among plan: [Remedy], ruled: String?) -> Remedy {
    let cures: [RemedyCode] =
      switch span.risk.code {
      case .archiving: [.fixArchiving]
      case .wraparound: [.vacuumDatabases]
      case .dcsMember: [.restoreDCSMember, .restoreDCS]
      case .dcsContact: [.fixNetwork, .restoreDCS]
      case .entrance: [.restartProxy, .startPooler]
      case .route: [.restartProxy]
      case .subscription, .damage, .storage, .slot, .replay, .configuration: []
      }
    return plan.first { cures.contains($0.code) } ?? span.earlier?.remediation.first
      ?? finished(ownStep(for: span, ruled: ruled))
  }

  func resumingReplay(on member: MemberOutlook) -> Remedy {
    Remedy(
      code: .fixKnownProblem,
      urgency: .now,
      member: Unnamed.name(member.name),
      summary:
        "Resume replay on \(Unnamed.name(member.name) ?? "the server"), and note that in its log, as PostgreSQL does not.",
      commands: [commands.psql("SELECT pg_wal_replay_resume()", on: member), note("replay resumed", on: member)],
      preconditions: ["nobody has paused it to save data from before a mistake"],
      answers: [.atRisk]
    )
  }

  private func note(_ words: String, on member: MemberOutlook) -> String {
    commands.psql("DO $$BEGIN RAISE LOG USING MESSAGE = $m$failscope: \(words)$m$; END$$", on: member)
  }

  private func ownStep(for span: RiskSpan, ruled: String?) -> Remedy {
    let (name, member) = (span.risk.subject, context.member(span.member ?? ""))
    var step = Remedy(
      code: .fixKnownProblem,
      urgency: .now,
      member: span.member,
      summary: ruled ?? "Check that \(name) runs, and that the network lets it through.",
      answers: [.atRisk]
    )
    switch span.risk.code {
    case .route:
      step.code = .restartProxy
      step.summary = "Reload the proxy, so that it looks up the address of \(name) anew."
      step.commands = [context.proxy.reloading("haproxy")]
      step.risk = context.proxy.reloadRisk.isEmpty ? nil : String(context.proxy.reloadRisk.dropFirst())
      step.verify = ["the proxy does not mark \(name) DOWN for standbys again; if it does, check the network"]
    case .replay where span.trouble?.answer.rank != .cause: return resumingReplay(on: member)
    case .configuration where span.trouble?.component.role == .server:
      if !step.summary.contains("reload") { step.summary += " Then reload." }
      let errors =
        "SELECT $$pg_hba.conf$$, line_number, error FROM pg_hba_file_rules WHERE error IS NOT NULL UNION ALL "
        + "SELECT sourcefile, sourceline, error FROM pg_file_settings WHERE error IS NOT NULL"
      step.commands = [commands.psql(errors, on: member)]
    case .damage, .storage, .slot:
      step.commands = [
        "# after the repair, which PostgreSQL may not log:", note("\(span.risk.code.rawValue) repaired", on: member),
      ]
    default: break
    }
    return step
  }
}
