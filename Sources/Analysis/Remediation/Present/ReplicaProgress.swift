import Diagnosis
import Model

/// Judges a standby by its positions, since its receiver says "streaming" for a minute after the last packet.
final class ReplicaProgress {
  private let answer: InsideAnswers.Member
  private let server: ServerFacts
  private let configuration: DynamicConfiguration
  private let hasMoved: Bool
  /// Of the WAL that the leader had when the check began; nil if the leader did not answer.
  private let missingBytes: Int?

  /// Nil for a primary.
  init?(_ answer: InsideAnswers.Member, in cluster: ObservedCluster) {
    guard let server = answer.server?.facts, server.isInRecovery == true, let first = server.position else {
      return nil
    }
    let last = max(first, answer.laterPosition ?? first)
    let target = cluster.leader.name.flatMap { cluster.member($0).server?.sendable }
    (self.answer, self.server, configuration) = (answer, server, cluster.configuration ?? [:])
    hasMoved = last > first
    missingBytes = target.map { $0 > last ? Int(clamping: $0.bytes - last.bytes) : 0 }
  }

  private var wasWatched: Bool { answer.laterPosition != nil }
  private var isCutOff: Bool { answer.reachesSender == false && !hasMoved }
  private var allowedLag: Int { configuration["maximum_lag_on_failover"].flatMap { Int($0) } ?? 1 << 20 }

  private var segmentBytes: Int {
    let size = server.settings["wal_segment_size"] ?? ""
    return Int(UInt16(size.prefix(while: \.isNumber)) ?? 16) << (size.hasSuffix("GB") ? 30 : 20)
  }

  /// After a start, a delayed standby connects only when it has replayed the WAL that it has.
  var needsNoStream: Bool { answer.agent?.facts?.followsArchive == true || server.isAwaitingDelay }

  var fromStream: AskedMember.Reception? {
    guard let missingBytes else { return nil }
    if missingBytes == 0, !isCutOff { return .current }
    guard wasWatched else { return nil }
    guard hasMoved else { return .stalled }
    return missingBytes <= allowedLag ? .current : .behind(bytes: missingBytes)
  }

  var withoutStream: AskedMember.Reception? {
    guard let missingBytes else { return nil }
    if server.isAwaitingDelay { return .postponed }
    if missingBytes <= allowedLag { return .current }
    // One segment is being written, one archived, and one waits for the standby's next attempt.
    return hasMoved || missingBytes <= 3 * segmentBytes ? .postponed : .behind(bytes: missingBytes)
  }

  /// For the leader of a standby cluster; if it has only an archive, a quiet source looks like a lost one.
  var fromSource: AskedMember.Reception? {
    if hasMoved || server.isStreaming == true && !isCutOff { return .current }
    let shouldStream = server.isStreaming == true || configuration["standby_cluster.host"] != nil && !needsNoStream
    return shouldStream && wasWatched ? .stalled : nil
  }
}
