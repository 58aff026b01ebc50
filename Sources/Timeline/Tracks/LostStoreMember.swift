public import Model

/// A member of the DCS that stopped or became unreachable and did not come back.
public struct LostStoreMember: Sendable {
  /// The name of its source or its container, or the host by which others reach it.
  public let name: String
  /// Its own log, if that shows its end.
  public let source: SourceID?
  /// The line that shows the loss.
  public let by: Occurrence
  /// The error with which it ended, if its own log shows one.
  public let failure: Event?

  /// Nil if the member came back, or if no line names it.
  init?(_ loss: Occurrence, _ occurrences: Occurrences, sources: [Source]) {
    let peer = loss[.peer]
    source = loss.isEndOfStore || loss.event.unit != nil ? loss.source : nil
    by = loss
    failure = occurrences.storeFailure(at: loss)?.event
    guard let found = source.flatMap({ sources[$0]?.name }) ?? loss[.name] ?? Self.host(ofPeer: peer, occurrences)
    else {
      return nil
    }
    self.name = found
    let signs = occurrences.of(.dcsStarting, .dcsReady, .dcsLeaderElected, .dcsElectionStarted, .dcsPeerRestored)
    let isBack = signs.contains { sign in
      guard sign.index > loss.index else { return false }
      if sign.kind == .dcsPeerRestored { return peer != nil && sign[.peer] == peer }
      guard let own = sources[sign.source]?.name, found.isContainer(ofSource: own) || loss.event.unit == own else {
        return false
      }
      // A member may still report a leader while it shuts down.
      return sign.kind == .dcsStarting || sign.kind == .dcsReady
        || sign.at.seconds(since: loss.at) > RuntimeTime.stopGrace
    }
    if isBack { return nil }
  }

  /// The host of a member that others identify by number, from the addresses at which they tried to reach it.
  private static func host(ofPeer peer: String?, _ occurrences: Occurrences) -> String? {
    guard let peer else { return nil }
    let addresses = occurrences.of(.dcsPeerLost).lazy.filter { $0[.peer] == peer }.compactMap { $0[.address] }
    let parts = addresses.first?.split(separator: "/") ?? []
    return parts.count > 1 ? parts[1].split(separator: ":").first.map(String.init) : nil
  }
}

extension String {
  /// Compose leaves the project's name out of its prefix, but not out of `shop_etcd2_1 exited`.
  func isContainer(ofSource name: String) -> Bool { self == name || hasSuffix("_" + name) || hasSuffix("-" + name) }
}

extension Occurrences {
  /// The error with which a lost member of the DCS ended; systemd reports the end a moment later.
  func storeFailure(at loss: Occurrence) -> Occurrence? {
    guard loss.isEndOfStore || loss.event.unit != nil else { return nil }
    return of(.faultOther, in: Window(from: loss.at - Slack.report, to: loss.at + Slack.stamp)).last {
      $0.source == loss.source && ($0.isEndOfStore || [.storeDisk, .storeFiles].contains($0.reason))
    }
  }

}

extension Event {
  /// Whether a member of the DCS has no disk space; in JSON, that stands beside any of many messages.
  public var isOfFullStoreDisk: Bool { role == .dcs && shows(.storeDiskFull) }
}

extension Occurrence {
  /// Whether a member of the DCS says itself that it ends.
  var isEndOfStore: Bool {
    kind == .dcsStopping || kind == .faultOther && role == .dcs && event.level ?? .info >= .fatal
  }
}
