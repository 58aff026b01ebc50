import Diagnosis
import Model

enum SalvageDivergedWrites: MemberRepair {
  static let kind = RemedyKind(.salvageDivergedWrites, .changesCluster)
  static let step: RepairPlan = .salvage
  static let meanings: Glossary = """
    salvage_diverged_writes: Save the writes that only the old primary has
      What it does: Copies the old primary's data directory and reads its WAL after the timelines split with pg_waldump.
      To extract the rows, start the copy as a separate server that the cluster cannot reach.
      Why it helps: pg_rewind and reinit delete these writes, and they exist nowhere else.
      When to do it: The old primary has WAL that the new one does not have, two primaries accepted writes, or confirmed
      writes are missing.
      Before and after: Start the copy on another port and without primary_conninfo, never as a member. The owner of the
      application decides how to merge the rows: both sides may have used the same ids.
      In failscope check: Needed while the member is down, diverged or a second primary, so that its data is unchanged.
      Dangerous if it leads. Undecided if it streams again: then nothing is left to copy.
      See timeline_split, writes_lost, dual_primary
    """

  static func check(_ question: Question) -> Decision {
    guard question.target != nil else { return question.withoutTarget }
    switch question.condition {
    case .settled(.leader):
      return question.dangerous("\(question.name) is the leader now: a copy of its changing files is of no use.")
    case .settled(.streaming):
      return .unclear(
        "\(question.name) is streaming again, so the transactions that only it had are gone.",
        tell: "Ask whether somebody copied its data before."
      )
    case .settled(.primary) where question.leader.name == nil: return question.withoutLock
    case .settled(.primary), .settled(.diverged), .settled(.startFailed), .settled(.down), .settled(.running):
      return .needed("\(question.summary): its data seems to be unchanged.")
    case .settled(.unreachable), .settled(.unknown):
      return question.unclear(
        "\(question.summary).",
        tell: "Check whether PostgreSQL on \(question.name) is running, and whether its data is still there."
      )
    case .busy("creating replica"):
      return .unclear(
        "\(question.name) is getting a new copy of the data: transactions that only it had are gone, unless its old data "
          + "directory was kept.",
        tell: "Ask whether somebody copied its data before."
      )
    case .busy(let state):
      return question.unclear("\(question.name) is \(state).", tell: "Run the check again in a minute.")
    }
  }

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Remedy? {
    // These steps may overwrite the data; a start may, as Patroni can rewind the member then.
    let overwriting = RepairPlan.destructive.union([.fence, .restore, .restart])
    let mayWrite = member.condition == .primary
    let caveat =
      mayWrite && !advice.commands.canStop(member)
      ? " A pod cannot be stopped: the copy may be inconsistent and lacks later writes."
      : isCopiedByDocker(member) ? " It lacks what lies behind links, such as tablespaces." : ""
    let timeline = member.fork.map { String($0.timeline) } ?? "OLD_TIMELINE"
    let start = member.fork.map { $0.lsn.description } ?? "FORK_LSN"
    return Remedy(
      code: code,
      urgency: advice.plan(for: member).isDisjoint(with: overwriting) && !member.isCutOff ? .soon : .now,
      member: member.name,
      summary: "Copy \(member.name)'s data directory aside, unless you have a copy or need none: it may be the "
        + "only place with writes that never reached \(advice.leaderName).",
      commands: [copy(member, as: "diverged")],
      risk: "The copy needs as much space as the data directory." + caveat,
      preconditions: mayWrite ? ["check that no client writes to \(member.name) any more"] : [],
      verify: [
        "in the unpacked copy, PG_BIN/pg_waldump --path=pg_wal --timeline=\(timeline) --start=\(start) lists the "
          + "commits after the fork",
        "the rows found there are also on \(advice.leaderName), or someone has decided that they are not needed",
      ],
      answers: advice.found(
        [.timelineSplit, .writesLost, .writesAtRisk, .dualPrimary, .rowCountChanged, .standbyAhead, .rewindFailed]
      )
    )
  }

  /// Stops nothing, as a standby that cannot follow changes no data; the time in the name protects an earlier copy.
  static func copy(_ member: MemberOutlook, as state: String) -> String {
    let place = member.runtime
    let name = ShellWord.word(member.name.contains("/") ? nil : member.name, or: "MEMBER")
    let file = "\(name)-\(state)-$(date +%Y%m%d-%H%M%S).tar"
    let directory = place.filling(member.dataDirectoryWord)
    if isCopiedByDocker(member) { return "\(place.docker) cp \(place.word):\(directory) - > \(file)" }
    // `pg_wal` and tablespaces often lie behind a link, and a reinit deletes its target.
    let options = "--create --dereference --directory \(directory)"
    if place.removed != nil { return place.runningBeside("tar", "\(options) . > \(file)") }
    let archive = "tar \(options)"
    return switch place.kind {
    case .host where place.isRemote: place.running("sudo \(archive) .") + " > \(file)"
    // The current folder may be the data directory.
    case .host: place.runningHere("sudo \(archive) . > ~/\(file)")
    // A terminal would change the archive's bytes.
    case .composeService: "\(place.docker) exec -T \(place.word) \(archive) . > \(file)"
    case .container, .pod: place.running("\(archive) . > \(file)")
    }
  }

  /// Nothing runs in a stopped or fenced container, and a new one would not see data that is on no volume.
  private static func isCopiedByDocker(_ member: MemberOutlook) -> Bool {
    member.runtime.removed == nil && (member.isHalted || member.runtime.isDocker && member.condition == .primary)
  }
}
