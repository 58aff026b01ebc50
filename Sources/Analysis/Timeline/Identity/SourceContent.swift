import Model

/// The components that write to one source.
struct SourceContent {
  /// The members' names that agents print.
  private(set) var names: Set<String> = []
  /// Whether it has no events.
  private(set) var isSilent = true
  /// The names of DCS components in it, such as `etcd`.
  private(set) var stores: Set<String> = []
  /// The components that decide who is the primary, such as `patroni`.
  private(set) var managers: Set<String> = []
  /// Whether it has lines of an agent.
  private(set) var hasAgentLines = false
  private(set) var isClients = false
  /// The arrival of the pooler's first line, if other programs have logged here before it.
  private(set) var poolersFirstLine: Int?
  private(set) var hasPooler = false
  private var hasServerRecord = false
  private var hasFailedStart = false
  private var cannotFollow = false
  private var hasToolOutput = false
  /// Whether its server keeps the cluster's state and is no member, such as the monitor of pg_auto_failover.
  private var isStore = false
  private var serverLines = 0

  /// The contents of each source.
  static func all(in events: [TimedEvent], sources: [Source]) -> [SourceContent] {
    var all = Array(repeating: SourceContent(), count: sources.count)
    for index in events.indices {
      let (source, kind, role) = (events[index].event.source.index, events[index].event.kind, events[index].event.role)
      while all.count <= source { all.append(SourceContent()) }
      // Most lines are a client's, and copying one costs a cache miss.
      guard source >= 0, role != .client || !all[source].isClients || kind == .dcsMemberChanged else { continue }
      all[source].add(events[index].event)
    }
    // In an input with name prefixes, a standby's quoted error is a member's log only if it has such a prefix itself.
    let named = Set(sources.filter(\.isNamedByPrefix).map(\.input))
    for index in sources.indices
    where all[index].cannotFollow && !all[index].hasAgentLines && named.contains(sources[index].input) {
      (all[index].hasServerRecord, all[index].serverLines) = (sources[index].isNamedByPrefix, 0)
    }
    return all
  }

  /// Whether it has lines of a server; pasted output of a tool has no time of its own and is no member's log.
  var hasServerLines: Bool {
    let hasUndatedServerLines = hasFailedStart || !hasAgentLines && serverLines >= 3
    return !isStore && (hasServerRecord || hasUndatedServerLines && !hasToolOutput)
  }

  /// The name that all agents in it print; nil if there are several.
  var name: String? { names.only }

  private mutating func add(_ event: Event) {
    let role = event.role
    if role == .pooler, !hasPooler { (hasPooler, poolersFirstLine) = (true, isSilent ? nil : event.arrival) }
    isSilent = false
    if event.kind == .dcsMemberChanged, role != .dcs { isStore = true }
    if role == .agent || role == .runtime { managers.insert(event.component.name) }
    // Only CloudNativePG's instance manager wraps its server's records.
    if role == .server, event[.store] == "kubernetes" { managers.insert("cloudnativepg") }
    switch role {
    case .agent:
      hasAgentLines = true
      if let name = event[.name] { names.insert(name) } else { addServerLine(event) }
    case .server: addServerLine(event)
    case .operation: hasToolOutput = true
    case .dcs: stores.insert(event.component.name)
    case .client: isClients = true
    case .proxy, .pooler, .runtime: break
    }
  }

  private mutating func addServerLine(_ event: Event) {
    if hasServerRecord { return }
    serverLines += 1
    cannotFollow = cannotFollow || event.cannotFollow
    hasServerRecord = event.isRecord
    hasFailedStart = hasFailedStart || event.kind == .agentStartFailed
  }
}

extension Event {
  /// The systemd unit that the line is about; nil for a container, the kernel or the host.
  var unit: String? {
    guard role == .runtime, let name = self[.name] else { return nil }
    // Older versions of systemd name a unit by its description.
    return shows(.serviceUnit) || ["etcd", "haproxy", "pgbouncer"].contains(name) ? name : nil
  }

  /// Whether it is a log record: it has a time of its own, or a level if syslog or journald keep the time.
  var isRecord: Bool { stamp != nil || outer != nil && level != nil }
}
