import Algorithms
import Model

/// Which lines show each lasting trouble, and which its repair.
extension RiskReader {
  private var occurrences: Occurrences { log.occurrences }

  var signs: [RiskSign] {
    let stores = tracks.store.absences.map { RiskSign(risk: Risk(.dcsMember, of: $0.name), line: $0.by) }
    let lost: [Occurrence] = [ComponentRole.proxy, .pooler].compactMap(conditions.lostEntrance)
    let spares: [Occurrence] = tracks.routes.closures.filter {
      $0.isSpareLoss && $0.backend == nil && $0.window.seconds != 0
    }.map(\.by)
    let entrances = (lost + spares).map {
      RiskSign(risk: Risk(.entrance, of: log.topology.entrance(of: $0)?.name ?? ""), line: $0)
    }
    return signsFromRules + repeatedErrors + stores + entrances + log.directory.members.flatMap(signs)
  }

  private var signsFromRules: [RiskSign] {
    troubles.groups.flatMap { trouble, lines -> [RiskSign] in
      guard let code = trouble.answer.risk else { return [] }
      return lines.map { line in
        let task = code == .archiving ? ([line] + troubles.details(of: line)).firstNonNil(\.walFile) : nil
        return RiskSign(risk: Risk(code, of: subject(of: line, code)), line: line, trouble: trouble, task: task)
      }
    }
  }

  private func signs(of member: String) -> [RiskSign] {
    guard let first = tracks.agents[member]?.heartbeats.first else { return [] }
    return occurrences.of(.dcsUnreachable, member: member).after(index: first.index).map {
      RiskSign(risk: Risk(.dcsContact, of: member), line: $0)
    }
  }

  func subject(of line: Occurrence, _ code: RiskCode) -> String {
    if code == .slot { return String((line[.slot] ?? "without a name").prefix(63)) }
    guard line.role.isOnNode else { return log.name(of: line.source) }
    let node = Unnamed.name(line.member) ?? "the server"
    return code == .configuration ? "\(line.role == .agent ? tracks.agentName : "PostgreSQL") on \(node)" : node
  }

  /// The lines that may show the end of a risk, in time order.
  func repairs(of risk: Risk, on member: String?) -> [Occurrence] {
    func own(_ lines: [Occurrence]) -> [Occurrence] { lines.filter { subject(of: $0, risk.code) == risk.subject } }
    let stated = troubles.repairs[risk.code] ?? []
    let shown: [Occurrence] =
      switch risk.code {
      case .archiving, .subscription, .route, .noAllClear: []
      case .repeatedError: own(occurrences.of(.serverReady, .serverReadyReadOnly))
      case .wraparound: tracks.clients.writesSucceeded
      case .damage: own(occurrences.of(.cloneSucceeded, .bootstrapSucceeded))
      case .storage: own(occurrences.of(.cloneSucceeded, .serverCheckpoint))
      case .replay: own(occurrences.of(.serverReady, .serverReadyReadOnly, .recoveryLastTransaction))
      case .configuration:
        own(occurrences.of(.serverReady, .serverReadyReadOnly, .agentStarted, .poolerStarting, .proxyStarting))
      case .slot:
        own(
          occurrences.of(.replicationDecoding, .replicationSlotChanged).filter {
            [nil, "dropped"].contains($0[.reason])
          }
        )
          + (log.directory.canonical(risk.subject).map { occurrences.of(.replicationStreaming, member: $0) } ?? [])
      case .dcsContact: occurrences.of(.agentHeartbeat, .leaderAcquired, member: member)
      case .dcsMember: returns(ofStoreMember: risk.subject)
      case .entrance: returns(ofEntrance: risk.subject)
      }
    return (shown + (risk.code == .slot ? stated : own(stated))).sorted { $0.precedes($1) }
  }

  /// A write shows the return of a proxy or a pooler only if it has no other way.
  private func returns(ofEntrance name: String) -> [Occurrence] {
    let topology: Topology = log.topology
    let all: [Entrance] = topology.own(.proxy) + topology.own(.pooler)
    let starts: [Occurrence] = occurrences.of(.proxyStarting, .poolerStarting, .proxyServerUp, .poolerServerConnected)
      .filter {
        topology.entrance(of: $0)?.name == name
      }
    let role: ComponentRole? = all.first { $0.id.name == name }?.id.role ?? ServiceName(name).entrance
    let hasOtherWay: Bool = all.contains { $0.id.name != name && $0.id.role == role ?? .proxy }
    return starts + (hasOtherWay ? [] : tracks.clients.writesSucceeded)
  }

  /// If the loss lies in lines that were discarded, the IDs in the later ones may have no names.
  private func returns(ofStoreMember name: String) -> [Occurrence] {
    let absences = tracks.store.absences.filter { $0.name == name }
    let removals = occurrences.of(.dcsMemberChanged).filter { $0[.action] == "removed" }
    return removals + (absences.isEmpty ? occurrences.of(.dcsPeerRestored, .dcsReady) : absences.compactMap(\.back))
  }

  /// Whether a repair is deliberate, such as a marker or a restart, so that the trouble is not expected to return.
  func removesCause(_ repair: Occurrence, of risk: Risk) -> Bool {
    switch risk.code {
    case .storage: repair.kind != .serverCheckpoint
    case .dcsMember: repair.kind == .dcsMemberChanged
    case .repeatedError: true
    default: false
    }
  }

  /// Work that goes on beside a trouble shows its end only once the trouble has paused.
  func proves(_ line: Occurrence, endOf span: RiskSpan) -> Bool {
    if [.clientWriteSucceeded, .serverCheckpoint].contains(line.kind) { return line.at > span.latest + Horizon.series }
    // A restartpoint may be of WAL that was replayed before the pause.
    guard let words = line.text.firstRange(of: " at log time ") else { return true }
    let commit = line.text[words.upperBound...].trimmingSuffix { $0 == "." }
    return Instant(rfc3339: String(commit)).map { $0 > span.latest + Slack.step } ?? false
  }
}

extension Occurrence {
  fileprivate var walFile: String? {
    self[.segment] ?? text.split { !$0.isHexDigit }.first { $0.count == 24 }.map(String.init)
  }
}
