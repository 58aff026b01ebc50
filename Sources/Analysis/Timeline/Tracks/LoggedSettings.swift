public import Model
import Secrets

/// The settings that lines print or imply.
extension ClusterTracks {
  public var serverSettings: [ObservedSetting] { [connectTimeout].compactMap { $0 } + changed }

  /// The maximum number of changed settings in a report.
  private static let settingsLimit = 12

  /// The last printed value of each setting, in the order in which they first appear.
  private var changed: [ObservedSetting] {
    var names: [String] = []
    var last: [String: Occurrence] = [:]
    for line in log.occurrences.of(.serverParameterChanged) {
      guard let name = line[.setting], name != "primary_conninfo" else { continue }
      if last[name] == nil { names.append(name) }
      // A setting that was emptied or reset no longer has its earlier value.
      let isShown = line[.value].map { !$0.isEmpty && !SecretRule.isSecret($0, ofParameter: name) } ?? false
      last[name] = isShown ? line : nil
    }
    return names.distinct.filter { last[$0] != nil }.prefix(Self.settingsLimit).compactMap { name in
      last[name].map { logged("postgresql", name, $0[.value], by: $0) }
    }
  }

  /// `connect_timeout` in the last complete `primary_conninfo`; 0, which means none, if it is not in there.
  private var connectTimeout: ObservedSetting? {
    let line = log.occurrences.of(.serverParameterChanged).last {
      $0[.setting] == "primary_conninfo" && $0.shows(.wholeConnectionString)
    }
    guard let line, let seconds = Int(line.value(of: .connectTimeout) ?? "0"), (0...1_000_000).contains(seconds) else {
      return nil
    }
    return logged("postgresql", "primary_conninfo connect_timeout", String(seconds), by: line)
  }

  /// Patroni's optional modes, as far as its lines show them.
  public var switches: [ObservedSetting] {
    // Patroni mentions synchronous standbys only in synchronous mode.
    let synchronous = lines(.replicationSyncChanged, .replicationSyncMissing).filter {
      ![.disabled, .conflict, .removed].contains($0.reason)
    }
    let quorum = synchronous.first { $0.reason == .quorum }
    let noRewind = lines(.rewindImpossible).first { $0.reason == .disabled }
    // Patroni creates and drops slots of its members only with `use_slots`.
    let slots = lines(.replicationSlotChanged).first { [.created, .dropped, .expired, .active].contains($0.reason) }
    let watchdog = lines(.faultWatchdog).first { $0.shows(.watchdogRequired) }
    let switches = [
      ("synchronous_mode", quorum == nil ? "on" : "quorum", quorum ?? synchronous.first),
      ("failsafe_mode", "true", failsafeSign),
      ("postgresql.use_pg_rewind", noRewind == nil ? "true" : "false", noRewind ?? lines(.rewindStarted).first),
      ("postgresql.use_slots", "true", slots),
      ("watchdog.mode", "required", watchdog),
    ]
    return switches.compactMap { name, value, line in line.map { logged("patroni", name, value, by: $0) } }
  }

  /// Patroni's own lines of some kinds.
  private func lines(_ kinds: EventKind...) -> [Occurrence] { log.occurrences.of(kinds).filter { $0.role == .agent } }

  /// Settings that the components themselves report as wrong.
  public var brokenRules: [ObservedSetting] {
    log.occurrences.of(.faultConfiguration).prefix(5).map { line in
      var setting = logged(line.component.name, line[.setting] ?? "configuration", line[.value], by: line)
      setting.problem = line[.error] ?? line.text
      return setting
    }
  }

  /// A setting that a line prints.
  public func logged(_ component: String, _ setting: String, _ value: String?, by line: Occurrence) -> ObservedSetting {
    ObservedSetting(component: component, setting: setting, value: value, from: .logged, evidence: [evidence(line)])
  }

  /// A line that shows that failsafe mode is on.
  public var failsafeSign: Occurrence? {
    log.occurrences.of(.dcsFailsafe, .leaderKept).first(where: \.isFailsafe)
      ?? log.occurrences.of(.candidatePeerUnreachable, .faultOther).first(where: \.isFailedFailsafe)
  }

  public func stated(_ trait: Trait) -> (value: Int, by: Occurrence)? { log.occurrences.stated(trait) }

  public var isRewindEnabled: Bool {
    let last = log.occurrences.of(.rewindStarted, .rewindSucceeded, .rewindImpossible).last {
      $0.kind != .rewindImpossible || $0.reason == .disabled
    }
    return last.map { $0.kind != .rewindImpossible } ?? false
  }

  public var isSynchronous: Bool {
    log.occurrences.of(.replicationSyncChanged).contains { $0[.members]?.isEmpty == false }
      || log.occurrences.of(.clusterMemberListed).contains { $0.statedRole == .syncStandby }
  }

  public var usesSlots: Bool { log.occurrences.contains(.replicationSlotChanged, .replicationSlotLost) }

  /// The cluster's name, as the last listing or command has it.
  public var scope: String? {
    let named = log.occurrences.of(.clusterListed, .clusterMemberListed, .operatorCommand).filter { $0[.scope] != nil }
    // A post may list a standby cluster beside the one with the primary.
    let primarysRow = log.occurrences.of(.clusterMemberListed).last { $0.statedRole == .leader }
    let title = primarysRow.flatMap { named.before(index: $0.index + 1).last }
    return (title ?? named.last)?[.scope]
  }

  public var typedCommands: TypedCommands { TypedCommands(log.occurrences.of(.operatorCommand).map(\.text)) }
}
