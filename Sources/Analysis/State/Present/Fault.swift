import Algorithms
package import Model

/// Something that the answers show to be broken, and that is no mere symptom of another fault.
package struct Fault: Sendable {
  package enum Kind: Sendable {
    /// A proxy, a pooler or a member of the DCS is stopped, frozen, hung or off its network.
    case halted(AskedProgram)
    case haltedMember(AskedMember)
    /// New sessions do not reach the primary.
    case misrouted(AskedEntrance)
    /// A proxy's checks miss these standbys.
    case unchecked(AskedEntrance, [String])
    case deadReadPort(AskedProgram, Int)
    case cutOffStore(AskedProgram)
    case expiredCertificate(AskedProgram)

    case cutOff, secondPrimary, silentAgent, server, stream
    case replay(AskedMember.Replay)
    case refusal(AskedMember.WriteRefusal)
    case noQuorum, noPrimary, paused, noCandidate, noConnections, lockedTable, lostSource, archiving, lostSlot
  }

  package let kind: Kind
  package var member: String?
  package let clause: String

  package var finding: Finding {
    var finding = Finding(.atRisk, member: member, by: [], clause)
    if case .secondPrimary = kind { (finding.code, finding.severity) = (.dualPrimary, .critical) }
    return finding
  }
}

extension Present {
  /// Those on the way of a write come first.
  package var faults: [Fault] {
    let own = members.compactMap(fault)
    let urgent = own.filter { $0.member == leader || member($0.member)?.isPrimary == true }
    let isVacant = primary == nil && !own.contains { $0.member == leader } && (isLockRead || hasNoPrimary)
    let vacancy = hasNoPrimary ? "there is no primary" : "nobody holds the leader lock"
    let all: [[Fault]] = [
      urgent, serviceFaults, isVacant ? [Fault(kind: .noPrimary, clause: vacancy)] : [],
      isStoreOut ? [Fault(kind: .noQuorum, clause: storeOutage)] : [], entrances.compactMap(fault),
      own.filter { !urgent.map(\.member).contains($0.member) }, stores.compactMap(fault),
      isPaused == true ? [Fault(kind: .paused, clause: "the cluster is paused, so no standby would take over")] : [],
      [missingCandidate].compactMap(\.self),
    ]
    return all.flatMap(\.self)
  }

  /// These leave the leader fit to be copied and followed, so they do not count against `isWell`.
  private var serviceFaults: [Fault] {
    guard let primary else { return [] }
    let name = primary.name
    let rows: [(applies: Bool, kind: Fault.Kind, clause: String)] = [
      (primary.hasFreeConnection == false, .noConnections, "\(name) has no connection left for ordinary users"),
      (primary.hasBlockedWriters, .lockedTable, "writes on \(name) wait for a locked table"),
      (primary.reception == .stalled, .lostSource, "\(name) receives no WAL from the source cluster"),
      (primary.isArchivingFailing, .archiving, "archiving fails on \(name)"),
      (primary.hasLostSlot, .lostSlot, "a replication slot on \(name) has lost its WAL"),
    ]
    return rows.filter(\.applies).map { Fault(kind: $0.kind, member: name, clause: $0.clause) }
  }

  /// A replica that is broken or unknown is told by itself.
  private var missingCandidate: Fault? {
    guard isServing, isLockRead, !hasCandidate, replicas.allSatisfy({ isWell($0.name) && $0.reception != nil })
    else { return nil }
    let reasons = replicas.map { "\($0.name) \(takeoverBar(of: $0) ?? "is too far behind")" }
    let clause =
      reasons.isEmpty ? "there is no replica that could take over" : "no replica would take over: \(listText(reasons))"
    return Fault(kind: .noCandidate, clause: clause)
  }

  /// A member that gave no answer can be one only if it holds the lock.
  var hasNoPrimary: Bool {
    primary == nil
      && members.allSatisfy { !$0.isPrimary && ($0.isKnown || isLockRead && $0.name != leader) }
  }

  private var storeOutage: String {
    if stores.contains(where: { $0.health == .full }) { return "the DCS is full" }
    if stores.contains(where: { $0.health == .corrupt }) { return "the DCS has raised the alarm CORRUPT" }
    let isSeen = stores.contains { $0.health == .leaderless || $0.program.trouble != nil }
    return isSeen ? "the DCS has no quorum" : "no member can use the DCS"
  }

  func fault(of member: AskedMember) -> Fault? {
    let name = member.name
    func fault(_ kind: Fault.Kind, _ clause: String) -> Fault { Fault(kind: kind, member: name, clause: clause) }
    if member.condition == .primary, members.count(where: \.isPrimary) > 1 {
      return fault(.secondPrimary, "\(name) runs as a second primary")
    }
    if let trouble = member.patroni.trouble {
      let isWhole = member.patroni.containerTrouble != nil || member.postgres.trouble == trouble
      return fault(.haltedMember(member), "\(isWhole ? "" : "Patroni on ")\(name) \(trouble)")
    }
    if member.postgres.isFrozen {
      let part = member.condition.isAlive ? "a process of " : ""
      return fault(.haltedMember(member), "\(part)PostgreSQL on \(name) is frozen")
    }
    if member.isDiskFull == true { return fault(.server, "the disk of \(name) is full") }
    if member.usesStore == false, !isStoreOut { return fault(.cutOff, "\(name) cannot reach the DCS") }
    if let task = member.task { return fault(.server, "\(name) is not ready (\(task))") }
    return switch (member.condition, member.replay, member.refusal) {
    case (.down, _, _): fault(.server, "PostgreSQL on \(name) is stopped")
    case (.startFailed, _, _): fault(.server, "PostgreSQL on \(name) does not start")
    case (.unreachable, _, _) where !member.isServerAsked:
      fault(.server, "\(name) is not in Patroni's list")
    case (.unreachable, _, _): fault(.server, "PostgreSQL on \(name) does not answer")
    case (.diverged, _, _): fault(.stream, "\(name) has diverged")
    case (.leader, _, _) where primary == nil: fault(.server, "\(name) holds the leader lock, but is still a standby")
    case (_, .paused, _): fault(.replay(.paused), "replay is paused on \(name)")
    case (.running, _, _) where isServing && member.reception == .stalled: fault(.stream, "\(name) receives no WAL")
    case (.running, _, _) where isServing: fault(.stream, "\(name) does not replicate")
    case (.streaming, .stuck, _): fault(.replay(.stuck), "\(name) receives WAL, but does not replay it")
    case (.streaming, .behind(let bytes), _):
      fault(.replay(.behind(bytes: bytes)), "\(name) is \(bytesText(bytes)) behind")
    case (.leader, _, .commitsWait):
      fault(
        .refusal(.commitsWait),
        "commits on \(name) wait for a synchronous standby"
          + (siteLimit.map { " that synchronous_cross_site = \($0) allows" } ?? "")
      )
    case (.leader, _, .readOnly): fault(.refusal(.readOnly), "\(name) is set to be read-only")
    case _ where member.isAgentSilent && !isStoreOut: fault(.silentAgent, "Patroni on \(name) does not answer")
    case _ where member.isLoopRunning == false && !isStoreOut: fault(.silentAgent, "Patroni's loop on \(name) hangs")
    case _ where member.isListed == false && !isStoreOut: fault(.server, "\(name) is not in Patroni's list")
    case (.streaming, _, _):
      member.missingBytes.map { fault(.server, "\(name) has yet to receive \(bytesText($0)) of WAL") }
    default: nil
    }
  }

  /// Whether the primary itself gives nobody a reason to miss it.
  private var isServing: Bool { primary.map { $0.patroni.trouble == nil && !$0.postgres.isFrozen } ?? false }

  private func fault(of store: AskedStore) -> Fault? {
    let program = store.program
    if let trouble = program.trouble { return Fault(kind: .halted(program), clause: "\(program.title) \(trouble)") }
    let isAnyHeard = stores.contains { $0.health == .healthy || $0.health == .leaderless }
    return switch store.health {
    case .silent where isAnyHeard: Fault(kind: .cutOffStore(program), clause: "\(program.title) does not answer")
    case .expiredCertificate:
      Fault(kind: .expiredCertificate(program), clause: "the certificate of \(program.title) has expired")
    case .corrupt where !isStoreOut: Fault(kind: .noQuorum, clause: storeOutage)
    case .leaderless where !isStoreOut:
      Fault(kind: .cutOffStore(program), clause: "\(program.title) has no contact with the rest of the DCS")
    default: nil
    }
  }

  private func fault(of entrance: AskedEntrance) -> Fault? {
    let (program, title) = (entrance.program, entrance.program.title)
    if let trouble = program.trouble { return Fault(kind: .halted(program), clause: "\(title) \(trouble)") }
    guard let primary, isServing, !primary.isAgentSilent else { return nil }
    if entrance.followsPrimary, isShut(entrance) {
      // A pooler stands before the proxy, or behind it beside each member.
      let behind = entrances.filter {
        program.isProxy ? !$0.followsPrimary && $0.members == [primary.name] : $0.program.isProxy
      }
      if entrance.way != .closed, behind.contains(where: isShut) { return nil }
      let words =
        switch entrance.way {
        case .member(let other): "sends writes to \(other), and not to \(primary.name)"
        case .closed: "takes no connections"
        default:
          entrance.unreached[primary.name] == nil
            ? "does not send writes to \(primary.name)" : "is cut off from \(primary.name)"
        }
      return Fault(kind: .misrouted(entrance), clause: "\(title) \(words)")
    }
    let missed = (entrance.lost + entrance.disabled + entrance.unreached.keys.sorted()).distinct.filter(isWell)
    if !missed.isEmpty {
      return Fault(kind: .unchecked(entrance, missed), clause: "\(title) has lost \(listText(missed))")
    }
    return entrance.deadReadPorts.filter { $1.contains { $0 != leader && isWell($0) } }.keys.min().map {
      Fault(kind: .deadReadPort(program, $0), clause: "port \($0) of \(title), which is for reads, leads to no server")
    }
  }

  /// Whether it is known to bring no session to a primary.
  func isShut(_ entrance: AskedEntrance) -> Bool {
    guard entrance.program.trouble == nil else { return true }
    guard case .member(let name) = entrance.way else { return entrance.way != .unknown }
    return entrance.followsPrimary && name != leader && (primary != nil || member(name)?.isPrimary != true)
  }
}

extension [Fault] {
  /// With one clause for all neighbours that are stopped.
  var clauses: [String] {
    let stopped = " is stopped"
    func name(_ fault: Fault) -> String? {
      fault.clause.drop { $0 != " " } == stopped ? String(fault.clause.dropLast(stopped.count)) : nil
    }
    return chunked { name($0) != nil && name($1) != nil }.compactMap {
      clause($0.compactMap(name), "is stopped", "are stopped") ?? $0.first?.clause
    }.distinct
  }
}
