import Model
import Diagnosis

/// The facts about an incident that decide which remedies are advised.
struct IncidentOutlook: Hashable, Sendable {
  /// Nil, like `kind`, for findings that belong to no incident.
  var id: String?
  var kind: IncidentKind?
  var status: IncidentStatus
  var findings: [Finding]
  var lostWrites: LostWritesVerdict = .unknown
  /// Whether two primaries are possible, and no line proves them.
  var isDualInDoubt = false
  /// Whether the new primary is shown to have the confirmed writes of all clients.
  var isLossRuledOut: Bool = false
  /// The same, whatever their sessions had set.
  var isAllWALHandedOver = false
  var oldPrimary: String?
  var newPrimary: String?
  /// Those that led between the old and the new primary.
  var interimLeaders: [String] = []
  var isPlannedStop: Bool = false
  /// Members that failed in the incident, in that order.
  var lostMembers: [String] = []
  /// Those of them that recovered before the log ended.
  var healedMembers: Set<String> = []
  /// Whether there is nothing but a shutdown checkpoint after the fork.
  var isSplitHarmless: Bool = false
  /// The exit codes of members whose container or unit ended in the incident.
  var exitCodes: [String: Int] = [:]
  /// The addresses, or else the lost slots, of standbys that only their upstream names, as it no longer has the WAL that they need.
  var standbysWithoutWAL: [String] = []
  /// The errors with which Patroni or initdb gave up on a member.
  var startErrors: [String: String] = [:]
  /// Whether the pooler sent clients away that had waited for a server connection, and for no other reason.
  var hasOnlyWaits: Bool = false
  /// The error with which writes were answered, if that is all that went wrong.
  var refusal: Refusal.Reason?
  /// The member that replaced the cluster by a new one.
  var recreator: String?
  /// The member whose pre_promote script prevented the last promotion.
  var vetoed: String?
  /// Whether connections were refused only for the limit of a role or a database.
  var hasOwnLimit: Bool = false
  /// Whether connections were refused only for the pooler's own limit.
  var isPoolerFull: Bool = false
  /// The member whose server or agent got errors from its disk or file system.
  var failingDisk: String?
  /// The first host name that did not resolve.
  var unresolvedHost: String?
  /// Whether etcd's database was full.
  var wasStoreFull: Bool = false
  /// Why the restore of a backup failed: `target` or `backup`.
  var restoreFailure: Reason?
  /// The leader that lost its lock because its agent or its whole host stood still.
  var frozen: String?
  var isCopyTargetInUse = false
  /// The leader that keeps its lock while its server starts.
  var restartingLeader: String?
  var areClientsAnswered = false
  var isCrashLoop = false
  /// The last signal that ended a process.
  var crashSignal: String?
}

extension IncidentOutlook {
  init(outside findings: [Finding]) { self.init(status: .resolved, findings: findings) }

  init(_ incident: Incident, facts: IncidentFacts) {
    let findings = incident.findings
    let refused = facts.lackOfConnections
    self.init(
      id: incident.id,
      kind: facts.kind,
      status: incident.status,
      findings: findings,
      lostWrites: incident.impact.lostWrites.verdict,
      isDualInDoubt: incident.impact.dualPrimary == .possible,
      isLossRuledOut: incident.isLossRuledOut,
      isAllWALHandedOver: incident.isLossRuledOut && !incident.impact.lostWrites.assumesFlushedCommits,
      oldPrimary: facts.oldPrimary,
      newPrimary: facts.newPrimary,
      interimLeaders: incident.interimNames,
      isPlannedStop: incident.isPlannedStop == true,
      lostMembers: Self.lostMembers(facts),
      healedMembers: Set(facts.log.directory.members.filter { incident.status == .resolved || facts.isBack($0) }),
      isSplitHarmless: findings.first { $0.code == .timelineSplit }?.severity == .info,
      exitCodes: Self.exitCodes(facts),
      standbysWithoutWAL: Self.standbysWithoutWAL(facts, findings),
      startErrors: Self.startErrors(facts),
      hasOnlyWaits: Self.hasOnlyWaits(facts),
      refusal: facts.refusal?.reason,
      recreator: facts.recreation?.member,
      vetoed: facts.episode(.failedPromotion).flatMap {
        facts.tracks.isOpen($0) && $0.last.reason == .prePromote && facts.status == .ongoing
          ? $0.last.member : nil
      },
      hasOwnLimit: refused?.evidence.allSatisfy { $0.shows(.ownLimit) } ?? false,
      isPoolerFull: facts.tracks.shows(.poolerRefusal, refused?.first),
      failingDisk: facts.episode(.failingDisk, of: facts.subject)?.told(by: .server, .agent)?.member,
      unresolvedHost: facts.episode(.unresolvedName).flatMap {
        $0.first[.host] ?? $0.first[.member] ?? $0.named(.host).first
      },
      wasStoreFull: facts.has(.fullStore),
      restoreFailure: facts.failedRestore?.reason,
      frozen: incident.rootCause.code == .patroniStalled ? incident.rootCause.member : facts.frozenLeader,
      isCopyTargetInUse: facts.has(.occupiedCopyTarget),
      restartingLeader: facts.conditions.restartingLeader,
      areClientsAnswered: facts.areClientsAnswered,
      isCrashLoop: facts.episode(.crashRestart, of: facts.subject)?.atLeast(3) != nil,
      crashSignal: facts.episode(.crash, of: facts.subject)?.named(.signal).last
    )
  }

  init(_ open: OpenIncident) {
    let incident = open.incident
    self =
      open.facts.map { IncidentOutlook(incident, facts: $0) }
      ?? IncidentOutlook(
        id: incident.id,
        kind: incident.kind,
        status: incident.status,
        findings: incident.findings,
        lostWrites: incident.impact.lostWrites.verdict,
        oldPrimary: incident.oldPrimary,
        newPrimary: incident.newPrimary,
        interimLeaders: incident.interimNames,
        lostMembers: open.losses.keys.sorted()
      )
    if incident.status == .degraded { healedMembers.formUnion(lostMembers.filter { open.losses[$0] == nil }) }
  }

  /// A container often ends shortly before the first line that shows the loss.
  private static func exitCodes(_ facts: IncidentFacts) -> [String: Int] {
    let span = Window(from: facts.start.advanced(bySeconds: -facts.tracks.timing.ttl), to: facts.window.to)
    return facts.log.directory.members.reduce(into: [:]) { codes, member in
      codes[member] = facts.episode(.exit, of: member, in: span).flatMap { $0.last[.code] ?? $0.named(.code).last }
        .flatMap { Int($0) }
    }
  }

  private static func startErrors(_ facts: IncidentFacts) -> [String: String] {
    facts.log.directory.members.reduce(into: [:]) { errors, member in
      let failure =
        facts.episode(.failedBootstrap, of: member)?.explained
        ?? facts.episode(.failedAgentStart, of: member)?.explained
      errors[member] = failure?.first[.error]
    }
  }

  private static func standbysWithoutWAL(_ facts: IncidentFacts, _ findings: [Finding]) -> [String] {
    guard findings.contains(where: { $0.code == .walRemoved && $0.member == nil }) else { return [] }
    let addresses = facts.episode(.missingWAL)?.named(.peer) ?? []
    let logical = facts.episode(.lostLogicalSlot)?.named(.slot) ?? []
    let slots = facts.episode(.lostSlot)?.named(.slot).filter { !logical.contains($0) } ?? []
    return addresses.isEmpty ? slots.map { "the standby that used the slot \($0)" } : addresses
  }

  private static func hasOnlyWaits(_ facts: IncidentFacts) -> Bool {
    facts.episode(.poolerRefusal)?.reasons == [.waitTimeout]
      && facts.tracks.poolers.failedAttempts.within(facts.window).isEmpty && !facts.has(.failedPoolerLogin)
  }

  /// Members that failed in the incident, including a primary that was not replaced.
  private static func lostMembers(_ facts: IncidentFacts) -> [String] {
    let primary = [.primaryOutage, .dcsOutage, .saturation].contains(facts.kind) ? facts.oldPrimary : nil
    let subject = facts.kind == .bootstrapFailure ? facts.subject : nil
    return (facts.draft.lostMembers + [primary, subject].compactMap(\.self)).distinct
  }
}

extension Incident {
  var interimNames: [String] { interimLeaders?.compactMap(\.member) ?? [] }
}

extension Incident {
  fileprivate var isLossRuledOut: Bool {
    impact.lostWrites.verdict == .none && impact.lostWrites.scope == .allClients && interimLeaders == nil
  }
}
