public import Model

/// One time in which a member of the DCS was stopped or unreachable.
public struct LostStoreMember: Sendable {
  /// The name of its source or its container, or the host by which others reach it; else its ID.
  public let name: String
  /// False if only its ID is known, which no command can use.
  let isNamed: Bool
  /// Its own log, if that is there.
  public let source: SourceID?
  /// The line that shows the loss.
  public let by: Occurrence
  /// The error with which it ended, if its own log shows one.
  public let failure: Event?
  /// The line that shows its return.
  let back: Occurrence?

  /// `logs` are the members' own lines by their names, and `names` those names by their IDs.
  init(
    _ loss: Occurrence,
    _ occurrences: Occurrences,
    sources: [Source],
    logs: [String: [Occurrence]],
    names: [String: String],
    unreachable: [StoreHistory.Unreachable]
  ) {
    let peer = loss[.peer]
    let isUnitEnd = loss.role == .runtime && loss.event.unit != nil
    let writer = loss.endsDCSMember || isUnitEnd ? loss.source : nil
    // supervisord's own file is named after no host.
    let host = writer.flatMap { sources[$0]?.name }.flatMap { $0.hasPrefix("supervisor") ? nil : $0 }
    let found = host ?? loss[.name] ?? peer.flatMap { names[$0] }
    let own = logs.keys.sorted().first {
      found?.isContainer(ofSource: $0) == true || writer != nil && loss.event.unit == $0
    }
    let lines = own.flatMap { logs[$0] } ?? []
    name = own ?? found ?? peer ?? loss.component.name
    isNamed = found != nil
    // Compose reports the end of a container outside that container's lines.
    let isOfCompose = lines.first.map { [.compose, .composeTimestamps].contains(sources[$0.source]?.framing) } ?? false
    source = isOfCompose ? lines.first?.source : writer ?? lines.first?.source
    by = loss
    failure = occurrences.storeFailure(at: loss)?.event
    // A member may still report a leader while it shuts down, and one that is cut off goes on calling elections.
    let signs: [EventKind] = peer == nil ? [.dcsLeaderElected, .dcsElectionStarted] : [.dcsLeaderElected]
    let signOfLife = lines.after(index: loss.index).first { line in
      if [.dcsStarting, .dcsReady].contains(line.kind) { return true }
      return signs.contains(line.kind) && line.at > loss.at + RuntimeTime.stopGrace
    }
    let isPeerRestored = Sign(.dcsPeerRestored) { $0.index > loss.index && peer != nil && $0[.peer] == peer }
    let seenByPeer = occurrences.first(isPeerRestored, member: nil, in: Window(from: loss.at, to: signOfLife?.at))
    // In a stream without names, any start may be this member's.
    let isNameless =
      lines.isEmpty && sources[loss.source]?.isNamedByPrefix == false && loss.event.unit == nil && loss.role == .runtime
    let anyStart =
      isNameless ? occurrences.of(.dcsStarting).after(index: loss.index).first { $0.source == loss.source } : nil
    let returnWithoutLog =
      lines.isEmpty
      ? Self.containerStart(after: loss, occurrences) ?? Self.firstHeartbeat(after: loss, occurrences, unreachable)
      : nil
    back = seenByPeer ?? signOfLife ?? anyStart ?? Self.lastingStart(after: loss, occurrences) ?? returnWithoutLog
  }

  /// The runtime's line about a new start: the only evidence for a DCS whose own log is not read, such as Consul.
  private static func containerStart(after loss: Occurrence, _ occurrences: Occurrences) -> Occurrence? {
    guard loss.event.unit == nil, let name = loss[.name] else { return nil }
    let start = Sign(.runtimeStateChanged) { $0.index > loss.index && $0[.name] == name && $0.state == .started }
    return occurrences.first(start, member: nil, in: Window(from: loss.at, to: nil))
  }

  /// The first heartbeat after a loss that by itself kept every agent from the DCS for longer than an election takes.
  private static func firstHeartbeat(
    after loss: Occurrence,
    _ occurrences: Occurrences,
    _ unreachable: [StoreHistory.Unreachable]
  ) -> Occurrence? {
    let aftermath = Window(from: loss.at, to: loss.latest + StoreTime.lossNoticed)
    guard loss.role == .runtime, unreachable.contains(where: { aftermath.contains($0.window.from) }),
      let beat = occurrences.first(.agentHeartbeat, in: Window(from: loss.latest + Slack.step, to: nil)),
      !aftermath.contains(beat.at)
    else { return nil }
    // If several members were lost, the return of any of them may have restored the quorum.
    let otherLoss = Sign(.runtimeExited) { $0[.name] != loss[.name] && ServiceName($0[.name] ?? "").isStore }
    let isOnlyLoss =
      occurrences.first(otherLoss, member: nil, in: .upTo(beat.at)) == nil && !occurrences.contains(.dcsPeerLost)
    return isOnlyLoss && loss.event.unit == nil ? beat : nil
  }

  /// The start of its unit, if that has not ended in the ten or more seconds since.
  private static func lastingStart(after loss: Occurrence, _ occurrences: Occurrences) -> Occurrence? {
    guard let unit = loss.event.unit, let end = occurrences.all.last?.at else { return nil }
    let last = occurrences.last([.runtimeStateChanged, .runtimeExited], upTo: end) {
      $0.source == loss.source && $0.event.unit == unit
    }
    guard let last, last.state == .started, last.index > loss.index else { return nil }
    return last.at + Horizon.calm <= end ? last : nil
  }

  package var window: Window { Window(from: by.at, to: back?.at) }
}

extension String {
  /// Compose leaves the project's name out of its prefix, but not out of `shop_etcd2_1 exited`.
  func isContainer(ofSource name: String) -> Bool { self == name || hasSuffix("_" + name) || hasSuffix("-" + name) }
}

extension Occurrences {
  /// The error with which a lost member of the DCS ended; systemd reports the end a moment later.
  func storeFailure(at loss: Occurrence) -> Occurrence? {
    guard loss.endsDCSMember || loss.event.unit != nil else { return nil }
    return of(.faultOther, in: Window(from: loss.at - Slack.report, to: loss.at + Slack.stamp)).last {
      $0.source == loss.source && ($0.endsDCSMember || [.storeDisk, .storeFiles].contains($0.reason))
    }
  }
}

extension Occurrence {
  /// Whether a member of the DCS logs its own shutdown or a fatal error.
  var endsDCSMember: Bool {
    let isFatal = kind == .faultOther && role == .dcs && event.level ?? .info >= .fatal
    return kind == .dcsStopping || isFatal
  }
}
