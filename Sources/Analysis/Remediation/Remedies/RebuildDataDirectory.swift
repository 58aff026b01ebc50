import Model

enum RebuildDataDirectory: DataReplacement {
  static let kind = RemedyKind(.rebuildDataDirectory, .changesCluster, harm: .replacesData, isForPatroni: true)
  static let step: RepairPlan = .rebuild
  static let meanings: Glossary = """
    rebuild_data_directory: Rebuild the data directory by hand
      What it does: Renames the old directory and takes a base backup with pg_basebackup, without Patroni.
      Why it helps: patronictl reinit needs a running Patroni on the member. This works without one.
      When to do it: A member cannot follow the primary, and its Patroni does not start or is not used.
      Before and after: Rename the old directory instead of deleting it, keep its owner and mode 0700, and let Patroni
      start PostgreSQL afterwards.
      In failscope check: \(checked)
      See reinit_member
    """

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step? {
    let question =
      advice.state(of: member).isForeign
      ? " Before that, find out what is wrong: its data or the identifier in the DCS." : ""
    if member.runtime.kind == .pod { return newVolume(for: member, asking: question, in: advice) }
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: "Move \(member.name)'s data directory aside and start Patroni, which then copies the data of "
        + "\(advice.leaderName): a reinit does not work while Patroni is not running.\(question)",
      action: "Move \(member.name)'s data directory aside for a new copy",
      commands: commands(for: member),
      risk: advice.state(of: member).holdsUniqueWrites ? "Writes that only \(member.name) has leave the cluster." : nil,
      sideEffect:
        "\(member.name) starts without data; the old data stays on the disk and uses space until someone removes "
        + "it. If the directory is a mount point, move its contents instead.",
      conditions: [
        .leaderRuns,
        .precaution(
          "first make sure that PostgreSQL is stopped there, and move linked folders (pg_wal, tablespaces), too"
        ),
      ],
      preconditions: preconditions(for: member, in: advice),
      verify: verify(member, in: advice),
      answers: answers(in: advice)
    )
  }

  /// A pod's container ends with Patroni, so no command can be run in it.
  private static func newVolume(for member: MemberOutlook, asking question: String, in advice: Advice) -> Step {
    let claims: String = "'{.spec.volumes[*].persistentVolumeClaim.claimName}'"
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: "Give \(member.name) an empty volume, so that Patroni copies the data of \(advice.leaderName): find its "
        + "volume claim, take a snapshot, then delete the claim and the pod.\(question)",
      commands: [Command("kubectl get pod \(member.runtime.word) --output jsonpath=\(claims)", .reads)],
      risk: "Deleting the claim may delete the volume, with all writes that only \(member.name) has.",
      conditions: [.leaderRuns],
      preconditions: preconditions(for: member, in: advice),
      verify: verify(member, in: advice),
      answers: answers(in: advice)
    )
  }

  private static func commands(for member: MemberOutlook) -> [Command] {
    let directory = member.dataDirectoryWord
    let links = "\(directory) -type l"
    let move = "\(directory) \(directory).aside"
    // A second paste would move the new data away from its running server.
    let isFirst = "! -e \(directory).aside"
    let place = member.runtime
    if place.kind == .host {
      return [
        place.runningHere("sudo test \(isFirst)"), place.stopping(), place.runningHere("sudo find \(links)").reading,
        place.runningHere("sudo mv \(move)"),
        place.starting(),
      ]
    }
    return [
      place.runningBeside("test", isFirst), place.runningBeside("find", links).reading,
      place.runningBeside("mv", move),
      place.starting(),
    ]
  }
}
