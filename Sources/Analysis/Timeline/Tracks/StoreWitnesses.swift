import Algorithms
import Model

/// Finds losses of DCS members that only their peers report.
///
/// etcd names a peer by its ID: `peer d282ac2ce600c1ce became inactive (message send to peer failed)`.
struct StoreWitnesses {
  /// Two members must report the loss within this time, in seconds.
  private static let agreementTime = 10.0

  private let occurrences: Occurrences
  /// The lines about each peer, by its ID.
  private let reports: [String: [Occurrence]]
  /// The lines of each member whose log is there.
  private let logs: [String: [Occurrence]]
  /// The members' names by their IDs.
  private(set) var names: [String: String] = [:]

  init(_ occurrences: Occurrences, logs: [String: [Occurrence]], directory: MemberDirectory) {
    self.occurrences = occurrences
    self.logs = logs
    var stopping: [SourceID: Instant] = [:]
    // A member that shuts down reports all others as lost.
    let witnessed = occurrences.of(.dcsPeerLost, .dcsPeerRestored, .dcsStopping).filter { line in
      if line.kind != .dcsPeerLost { stopping[line.source] = line.kind == .dcsStopping ? line.at : nil }
      return line[.peer] != nil && stopping[line.source].map { line.at > $0 + RuntimeTime.stopGrace } ?? true
    }
    reports = Dictionary(grouping: witnessed) { $0[.peer] ?? "" }
    for (name, lines) in logs.sorted(by: { $0.key < $1.key }) {
      if let id = Set(lines.compactMap { $0.value(of: .dcsOwnID) }).only { names[id] = name }
    }
    let unnamed = logs.filter { !names.values.contains($0.key) }
    for (id, lines) in reports where names[id] == nil {
      let host = lines.firstNonNil { $0.value(of: .dcsUnknownHost) ?? $0[.address]?.hostOfURL }
      // etcd never logs its own ID as a peer's, so with all logs present, the ID belongs to the log that lacks it.
      let silent = unnamed.filter { !$0.value.contains { $0[.peer] == id } }.keys
      let own = logs.keys.sorted().first { MemberPlace.service($0) == host || $0 == host }
      let member = Set(lines.compactMap { $0.value(of: .dcsSilentHost) }).only.flatMap(directory.canonical)
      let byElimination = logs.count >= max(3, reports.count) ? silent.only : nil
      names[id] = own ?? byElimination ?? member ?? host
    }
  }

  /// The number of members that are reported as peers.
  var peerCount: Int { reports.count }

  /// The first line about each loss, in time order.
  var losses: [Occurrence] { reports.values.flatMap(losses(in:)).sorted { $0.index < $1.index } }

  /// The losses of one member, from all lines about it in time order; probes still fail for a moment after its return.
  private func losses(in lines: [Occurrence]) -> [Occurrence] {
    var losses: [Occurrence] = []
    var isGone = false
    var restored = Window.always.from
    for (position, line) in lines.enumerated() {
      if line.kind == .dcsPeerRestored {
        isGone = false
        restored = line.at
      } else if !isGone, line.at > restored + Horizon.calm, isLoss(line, followedBy: lines[(position + 1)...]) {
        losses.append(line)
        isGone = true
      }
    }
    return losses
  }

  /// Whether a report of a lost peer is confirmed, since the reporting member may itself be the one that is cut off.
  ///
  /// A second reporter confirms it, as does the end of the peer's log; without that log, a failed lookup of the peer's
  /// host name, or lasting reports about this peer alone.
  private func isLoss(_ line: Occurrence, followedBy later: ArraySlice<Occurrence>) -> Bool {
    guard let end = occurrences.all.last?.at, end.seconds(since: line.at) >= StoreTime.lossNoticed else { return false }
    let soon = later.prefix { $0.at.seconds(since: line.at) <= StoreTime.lossNoticed }
    guard !soon.contains(where: { $0.kind == .dcsPeerRestored }) else { return false }
    if soon.contains(where: { $0.source != line.source && $0.at <= line.at + Self.agreementTime }) { return true }
    guard let own = line[.peer].flatMap({ names[$0] }).flatMap({ logs[$0] }) else {
      let isLasting = later.lazy.prefix { $0.kind == .dcsPeerLost }.contains { $0.at >= line.at + Horizon.trouble }
      if soon.contains(where: { $0.shows(.dcsUnknownHost) }) { return true }
      return isLasting && reports.values.count { $0.last?.kind == .dcsPeerLost } <= 1
    }
    return own.first(after: line.at + Slack.stamp).map { $0.kind == .dcsStarting } ?? !soon.isEmpty
  }
}

extension StoreHistory {
  /// Whether a member cannot reach the DCS, which no line shows to be down, so that it cannot know who leads.
  func mayBeCutOffAlone(_ member: String, at instant: Instant) -> Bool {
    unreachable.contains { $0.member == member && $0.window.contains(instant) }
      && !withoutQuorum.contains { $0.window.contains(instant) }
  }
}
