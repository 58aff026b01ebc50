import Correlation
import Model

struct MemberOutlookReader {
  let observations: Observations
  let commands: TypedCommands

  func members() -> [MemberOutlook] { observations.directory.members.map(outlook) }

  private var occurrences: Occurrences { observations.occurrences }

  private func outlook(of name: String) -> MemberOutlook {
    let condition = MemberConditionReader(member: name, observations: observations).condition
    let attempt = occurrences.last(.replicationStreaming, .replicationConnectFailed, member: name)
    return MemberOutlook(
      name: name,
      condition: condition,
      runtime: runtime(of: name),
      startFailure: startFailure(of: name, condition: condition),
      isAgentAlive: isAgentAlive(name),
      isLoginRefused: isLoginRefused(name),
      isUpstreamDown: attempt?.reason == "refused",
      isRepairOrdered: isRepairOrdered(name),
      dataDirectory: dataDirectory(of: name),
      fork: fork(of: name)
    )
  }

  private func runtime(of name: String) -> Runtime {
    if observations.manager == .cloudNativePG { return Runtime(kind: .pod, name: name) }
    let source = observations.directory.source(of: name)
    let similar = source ?? observations.directory.members.lazy.compactMap(observations.directory.source).first
    return Runtime(
      source: source.map(observations.name) ?? name,
      framing: similar.map(observations.framing) ?? .plain,
      member: name,
      typed: commands.place
    )
  }

  /// The most specific reason since the server last ran.
  private func startFailure(of name: String, condition: MemberCondition) -> StartFailure {
    if isPausedForSettings(name) { return .environment }
    guard condition == .startFailed else { return .none }
    let ran = observations.servers[name]?.spans.last { [.recovery, .primary].contains($0.state) }
    let since = Window(from: ran?.to ?? ran?.from ?? Window.always.from, to: nil)
    let reasons = Set(occurrences.of(.serverStartFailed, member: name, in: since).compactMap(\.reason))
    if reasons.contains("checkpoint") { return .data }
    let isSetting = occurrences.of(.faultConfiguration, member: name, in: since).contains { $0.role == .server }
    return reasons.isDisjoint(with: ["configuration", "version", "lock_file", "bind", "memory"]) && !isSetting
      ? .unclear : .environment
  }

  /// Whether replay waits for a setting that is lower than the primary's.
  private func isPausedForSettings(_ name: String) -> Bool {
    let paused = occurrences.of(.recoveryPaused, member: name).last { $0.reason == "parameters" }
    let moved = occurrences.last(.replicationStreaming, .serverStarting, member: name)
    return paused.map { $0.index > moved?.index ?? -1 } ?? false
  }

  /// Whether the upstream refused its replication login at the last attempt to stream or to copy the data.
  private func isLoginRefused(_ name: String) -> Bool {
    let last = occurrences.last(
      .replicationConnectFailed,
      .replicationStreaming,
      .cloneFailed,
      .cloneSucceeded,
      member: name
    )
    guard let last, last.kind == .cloneFailed else { return last?.reason == "authentication" }
    // pg_basebackup's own words have no time; with one, the line is about a client of this server.
    let words = Window(from: last.at.advanced(bySeconds: -30), to: last.at)
    return occurrences.of(.faultAuthentication, member: name, in: words).contains { $0.event.stamp == nil }
  }

  /// Whether its own lines or a listing show it near the end of the log, without a later stop.
  private func isAgentAlive(_ name: String) -> Bool {
    let ends: Set<EventKind> = [.agentStopping, .agentStartFailed]
    let sign = observations.agents[name]?.signs.last { !ends.contains($0.kind) }
    // Patroni still has the server listed as stopped for a while after it has ended itself.
    let listed = occurrences.last(.clusterMemberListed, member: name).flatMap { line in
      line.fields[.state] == "stopped" ? nil : line
    }
    guard let last = [sign, listed].compactMap({ $0 }).max(by: { $0.index < $1.index }) else { return false }
    let stop = occurrences.of(.runtimeStateChanged, member: name).last { $0.fields[.state] == "stopped" }
    let exit = [occurrences.last(.runtimeExited, .agentStopping, .agentStartFailed, member: name), stop]
      .compactMap { $0 }.max { $0.index < $1.index }
    let patience = max(30, (observations.agents[name]?.rhythm ?? 10) * 3)
    return (exit?.index ?? -1) < last.index && observations.lastAt.seconds(since: last.at) <= patience
  }

  /// Whether a reinit or a rewind began after the last sign of trouble and did not fail.
  private func isRepairOrdered(_ name: String) -> Bool {
    let last = lastTrouble(of: name)
    let own = occurrences.of(.cloneStarted, .cloneSucceeded, .rewindStarted, .rewindSucceeded, member: name)
    let orders = occurrences.of(.operatorCommand, .operatorRequested, .operatorAnswered).filter { order in
      order.fields[.action] == "reinit" && order.fields[.state] != "failed"
        && (order.member == name || order.fields[.member] == name)
    }
    return (own + orders).contains { $0.index > last }
  }

  /// The position of the last line that shows that the member needs new data, or of the last change of the leader.
  private func lastTrouble(of name: String) -> Int {
    let kinds: [EventKind] = [
      .timelineDiverged, .serverStartFailed, .replicationWALMissing, .replicationAhead, .cloneFailed, .rewindFailed,
      .rewindImpossible, .faultDataLost, .faultDataCorrupt, .faultSystemIDMismatch,
    ]
    let trouble = occurrences.of(kinds, member: name).last
    let listed = occurrences.of(.clusterMemberListed, member: name).last { $0.fields[.state] == "start failed" }
    let change = observations.leadership.terms.last?.began
    return [trouble, listed, change].compactMap { $0?.index }.max() ?? -1
  }

  private func dataDirectory(of name: String) -> String? {
    occurrences.of(.cloneDataRemoved, member: name).last { $0.reason != "renamed" && $0[.path] != nil }?[.path]
  }

  private func fork(of name: String) -> ForkPoint? {
    let line = occurrences.of(.timelineEnded, member: name).last { $0.fields.lsn(.lsn) != nil }
    guard let line, let lsn = line.fields.lsn(.lsn), let timeline = line.fields.integer(.timeline) else { return nil }
    // Promoted there, it wrote on a timeline of its own.
    let own = occurrences.of(.timelineSelected, member: name).first { $0.index > line.index }?.fields.integer(.timeline)
    return ForkPoint(timeline: own ?? timeline, lsn: lsn)
  }
}
