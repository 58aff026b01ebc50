import Algorithms
import Model

/// Finds the facts about one member at the end of the log.
public struct MemberAtEnd: ReadsConditions {
  let member: String
  let conditions: Conditions

  var occurrences: Occurrences { log.occurrences }

  public init(_ member: String, in conditions: Conditions) {
    (self.member, self.conditions) = (member, conditions)
  }

  /// Whether its disk was full, and its server has neither led nor replicated since.
  package var lacksSpace: Bool {
    guard let full = occurrences.last(.faultDiskFull, member: member) else { return false }
    return !occurrences.contains(.serverReady, member: member, in: Window(from: full.at, to: nil))
      && tracks.replication[member]?.lastingStream(after: full.at) == nil
  }

  /// Whether the standby last reported a diverged timeline or missing WAL; a newer timeline may be the right one.
  package var cannotFollow: Bool {
    if let divergence { return divergence.reason != .behind }
    let last = occurrences.last(.replicationWALMissing, .serverReady, .cloneStarted, .cloneSucceeded, member: member)
    guard let last, last.event.cannotFollow, !tracks.isOvercome(last) else { return false }
    return tracks.replication[member]?.lastingStream(after: last.at + Slack.tick) == nil
      && tracks.coverage.isComplete(since: last.at)
  }

  public var isStreamRefused: Bool { !streamRefusals.isEmpty }

  /// What the upstream has lacked for two rounds, the time in which Patroni creates a missing slot.
  public var lackOfUpstream: UpstreamLack? {
    let refusals = streamRefusals
    let lasting = refusals.first.flatMap { last in
      refusals.first { last.at.seconds(since: $0.at) >= 2 * tracks.timing.round }
    }
    return lasting?[.slot].map { .slot($0) } ?? lasting?[.path].map { .historyFile($0) }
  }

  /// Whether Patroni last declined to lead with `Watchdog device is not usable`, which one more refusal may follow.
  public var lacksWatchdog: Bool {
    occurrences.of(.candidateRefused, member: member).suffix(2).contains { $0.reason == .watchdog }
  }

  /// Whether it last declined to lead because of the tag `nofailover`, or a `failover_priority` of 0.
  package var isTaggedNotToLead: Bool { occurrences.last(.candidateRefused, member: member)?.reason == .tag }

  /// Its last attempts to replicate, as far as the upstream refused them; the newest first.
  private var streamRefusals: [Occurrence] {
    let kinds: [EventKind] = [
      .replicationStreaming, .replicationConnectFailed, .replicationSlotChanged, .replicationBroken,
    ]
    let attempts = occurrences.of(kinds, member: member).reversed().filter { $0.role == .server }
    return attempts.prefix(while: \.isStreamRefused)
  }

  /// The most specific reason since the server last ran.
  public func startFailure(in condition: MemberCondition) -> StartFailure {
    if isPausedForSettings { return .environment }
    guard condition == .startFailed else { return .none }
    let ran = tracks.servers[member]?.changes.last { [.recovery, .primary].contains($0.state) }
    let since = Window(from: ran?.nextAt ?? ran?.from ?? Window.always.from, to: nil)
    let reasons = Set(occurrences.of(.serverStartFailed, member: member, in: since).compactMap(\.reason))
    if !reasons.isDisjoint(with: [.checkpoint, .backup]) { return .data }
    let isSetting = occurrences.of(.faultConfiguration, member: member, in: since).contains { $0.role == .server }
    return reasons.isDisjoint(with: [.configuration, .version, .lockFile, .bind, .memory, .rights]) && !isSetting
      ? .unclear : .environment
  }

  /// What keeps PostgreSQL from starting, by its last error and the preceding lines that name an address or a setting.
  public var obstacle: StartObstacle? {
    let lines = occurrences.of(.serverStartFailed, .faultConfiguration, member: member).filter { $0.role == .server }
    guard let last = lines.last else { return nil }
    let attempt = lines.reversed().prefix { last.at.seconds(since: $0.at) < Slack.step }
    switch last.reason {
    case .lockFile: return .lockFile
    case .version: return .version
    case .rights: return last[.path].map { last.shows(.dataDirectoryMode) ? .mode($0) : .rights($0) }
    case .memory: return .memory
    case .bind:
      guard let line = attempt.first(where: { $0[.address] != nil }) else { return nil }
      return line.reason == .bind ? .port : line[.address].map { .address($0) }
    case .configuration where last.shows(.fileUnusable): return last[.path].map { .file($0) }
    default:
      return attempt.lazy.compactMap { $0[.setting] }.first.map { .setting($0 == "hba_file" ? "pg_hba.conf" : $0) }
    }
  }

  /// Whether replay waits for a setting that is lower than the primary's.
  private var isPausedForSettings: Bool {
    let paused = occurrences.of(.recoveryPaused, member: member).last { $0.reason == .parameters }
    let moved = occurrences.last(.replicationStreaming, .serverStarting, member: member)
    return paused.map { $0.index > moved?.index ?? -1 } ?? false
  }

  /// The upstream's refusal of its replication login at the last attempt to stream or to copy the data.
  public var refusedLogin: Occurrence? {
    let kinds: [EventKind] = [.replicationConnectFailed, .replicationStreaming, .cloneFailed, .cloneSucceeded]
    let last = occurrences.last(kinds, member: member)
    guard let last, last.kind == .cloneFailed else { return last?.reason == .authentication ? last : nil }
    // pg_basebackup's messages have no timestamp; a line with a timestamp is about a client of this server.
    let attempt = Window(from: last.at.advanced(bySeconds: -tracks.timing.ttl), to: last.at)
    return occurrences.of(.faultAuthentication, member: member, in: attempt).last { $0.event.stamp == nil }
      ?? occurrences.of(.cloneFailed, member: member, in: attempt).last { $0.shows(.missingRole) }
  }

  /// Whether a reinit or a rewind began after the last sign of trouble, has not failed, and has not brought it back yet.
  public var isRepairOrdered: Bool {
    let own = occurrences.of(.cloneStarted, .cloneSucceeded, .rewindStarted, .rewindSucceeded, member: member)
    let orders = occurrences.of(.operatorCommand, .operatorRequested, .operatorAnswered).filter { order in
      order.action == .reinit && order.state != .failed
        && (order.member == member || order.fields[.member] == member)
    }
    // A reinit that patronictl has ordered shows only in these lines until it is done.
    let rounds = occurrences.of(.agentTaskRunning, member: member).filter { $0.action == .reinit }
    let repair = (own + orders + rounds).max { $0.index < $1.index }
    guard let repair, repair.index > lastTroubleIndex else { return false }
    let hasEnded = [.cloneSucceeded, .rewindSucceeded].contains(repair.kind)
    return !hasEnded || conditions.restoration(of: member, after: repair.at) == nil
  }

  /// The position of the last line that shows that the member needs new data, or of the last change of the leader.
  private var lastTroubleIndex: Int {
    let kinds: [EventKind] = [
      .timelineDiverged, .serverStartFailed, .replicationWALMissing, .replicationAhead, .cloneFailed, .rewindFailed,
      .rewindImpossible, .faultDataLost, .faultDataCorrupt, .faultSystemIDMismatch,
    ]
    let trouble = occurrences.of(kinds, member: member).last
    let listed = occurrences.of(.clusterMemberListed, member: member).last { $0.state == .startFailed }
    let change = tracks.leadership.terms.last?.began
    return [trouble, listed, change].compactMap { $0?.index }.max() ?? -1
  }

  public var dataDirectory: String? {
    let removed = occurrences.of(.cloneDataRemoved, member: member).last { $0.reason != .renamed && $0[.path] != nil }
    // An image's own initdb may fill a directory that Patroni does not use.
    let created = occurrences.of(.bootstrapStarted, member: member).drop { $0.role != .agent }
      .suffix { $0.role != .agent }.firstNonNil { $0[.path] }
    return removed?[.path] ?? created.flatMap { $0.hasPrefix("/") ? $0 : nil }
  }

  public var fork: ForkPoint? {
    let line = occurrences.of(.timelineEnded, member: member).last { $0.fields.lsn(.lsn) != nil }
    guard let line, let lsn = line.fields.lsn(.lsn), let timeline = line.fields.integer(.timeline) else { return nil }
    // If the member went on to lead or to follow a newer timeline, the line is about an earlier failover.
    let streams = occurrences.of(.replicationStreaming, member: member).filter { $0.index > line.index }
    guard !streams.contains(where: { $0.fields.integer(.timeline) ?? 0 > timeline }),
      !tracks.leadership.terms.contains(where: { $0.member == member && $0.from > line.at })
    else { return nil }
    // A member that was promoted at that point wrote on a timeline of its own.
    let selected = occurrences.of(.timelineSelected, member: member).first { $0.index > line.index }
    return ForkPoint(timeline: selected?.fields.integer(.timeline) ?? timeline, lsn: lsn)
  }
}
