import Model
import Timeline

/// Which troubles that a log leaves open are over by the answers.
extension Present {
  /// `lost` are the members that the incident took out of service.
  func ending(_ incident: Incident, lost: some Sequence<String>, isAtWork: Bool) -> Incident {
    // A superuser gets a connection when clients get none.
    let isUnseen =
      incident.kind == .saturation
      && (incident.rootCause.code != .diskFull || member(incident.rootCause.member)?.isDiskFull != false)
    guard incident.status != .resolved, !isUnseen, lost.allSatisfy(needsNoRepair),
      incident.status == .degraded || isAtWork && isWell(leader) && !isStoreOut
    else { return incident }
    return incident.closed(at: max(at, incident.startedAt))
  }

  /// Nil if the answers have no word on it.
  func isOver(_ span: RiskSpan) -> Bool? {
    switch span.risk.code {
    case .dcsMember: stores.contains { $0.health != .unknown } ? stores.allSatisfy { $0.health == .healthy } : nil
    case .dcsContact: member(span.risk.subject)?.usesStore
    case .entrance: entrances.isEmpty ? nil : entrances.allSatisfy(\.program.isRunning)
    case .replay: member(span.member).flatMap { $0.condition.isGood && $0.postgres.isRunning ? $0.replay == nil : nil }
    case .archiving: member(span.member)?.isArchivingFailing == true ? false : nil
    case .slot: primary?.hasLostSlot == true ? false : nil
    case .subscription, .wraparound, .damage, .storage, .configuration, .repeatedError, .route, .noAllClear: nil
    }
  }

  /// Whether the part that it breaks works; lines that keep coming may be about what was not asked.
  func isOver(_ trouble: RuleEpisode) -> Bool {
    guard trouble.answer.risk == nil, trouble.pace == nil || trouble.answer.rank == .symptom else { return false }
    return switch trouble.answer.breaks {
    case .agent, .server, .replication:
      trouble.isOfUpstream ? isWhole : isWell(trouble.member) && member(trouble.member)?.reception != .stalled
    case .lock, .dcs: isWhole
    case .route, .pooler: isWhole && !entrances.isEmpty
    case nil: isWhole && trouble.answer.rank == .symptom && trouble.hasEvent && trouble.severity != .critical
    case .data: false
    }
  }

  private var isWhole: Bool { faults.isEmpty && unasked.isEmpty }
}

extension Cluster {
  mutating func learn(_ present: Present, _ end: EndState) {
    (name, dcs) = (name ?? present.scope, dcs ?? present.stores.first?.program.name)
    primaryAtEnd = present.primary.flatMap { $0.isPrimary ? $0.name : nil }
    timelineAtEnd = present.primary?.timeline ?? timelineAtEnd
    for (asked, tracks) in zip(present.members, end.members) {
      let known = members.firstIndex { $0.name == asked.name }
      let lead: MemberRole = present.isStandbyCluster ? .standbyLeader : .leader
      let member = Member(
        name: asked.name,
        aliases: known.map { members[$0].aliases } ?? [],
        roleAtStart: known.map { members[$0].roleAtStart } ?? .unknown,
        roleAtEnd: asked.name == present.leader ? lead : tracks.server?.value == .standby ? .replica : .unknown,
        stateAtEnd: asked.needsNoStream && tracks.state == .streaming ? .running : tracks.state,
        timelineAtEnd: asked.timeline ?? known.flatMap { members[$0].timelineAtEnd }
      )
      if let known { members[known] = member } else { members.append(member) }
    }
  }
}
