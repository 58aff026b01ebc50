/// One Patroni, with the values that are in force for it.
struct ConfiguredMember: Sendable {
  let source: MemberSource
  /// Its file, overridden by its variables; empty if only the cluster's settings are given.
  var own: Settings { source.settings }
  /// The cluster's settings as they are stored in the DCS, if they are given.
  let stored: Settings?

  /// Patroni reads these only at this place in the cluster's settings; each with its default.
  static let clusterOnly: [String: String] = [
    "ttl": "30", "loop_wait": "10", "retry_timeout": "10", "failsafe_mode": "false", "synchronous_mode": "false",
    "synchronous_mode_strict": "false", "synchronous_node_count": "1", "maximum_lag_on_failover": "1048576",
    "synchronous_cross_site": "any", "primary_race_backoff": "0", "postgresql.use_slots": "true",
  ].merging(commandLine.map { ("postgresql.parameters." + $0, $1) }) { $1 }
  private static let commandLine = [
    "max_connections": "100", "max_wal_senders": "10", "max_replication_slots": "10", "max_worker_processes": "8",
    "max_locks_per_transaction": "64", "max_prepared_transactions": "0", "wal_level": "replica", "wal_log_hints": "on",
    "wal_keep_size": "128MB", "track_commit_timestamp": "off",
  ]
  static let defaults = clusterOnly.merging(["postgresql.use_pg_rewind": "false"]) { $1 }

  /// Nil if they are not known.
  let cluster: Settings?

  init(_ source: MemberSource, stored: Settings?, bootstrap: Settings?) {
    (self.source, self.stored) = (source, stored)
    let own = source.settings
    cluster = stored ?? (own.has("bootstrap.dcs") ? own.below("bootstrap.dcs") : bootstrap)
  }

  var name: String? { own["name"]?.value }
  var address: Address? { (own["postgresql.connect_address"] ?? own["restapi.connect_address"])?.address }
  var port: Int? { (own["postgresql.listen"] ?? own["postgresql.connect_address"])?.address.port }
  /// Where something that is missing would be written.
  var anchor: Setting? { cluster?.all.first ?? own.all.first }

  /// The written value in force; of `postgresql`, the member's file has the last word.
  subscript(key: String) -> Setting? {
    (key.hasPrefix("postgresql.") && Self.clusterOnly[key] == nil ? own[key] : nil) ?? cluster?[key]
  }

  /// The same, or the default at the place where the setting is missing; nil if the cluster's settings are not known.
  func inForce(_ key: String) -> Setting? {
    self[key] ?? (cluster == nil ? nil : Self.defaults[key].flatMap { anchor?.implying(key, $0) })
  }

  /// Nil if a placeholder hides it.
  var mayLead: Bool? {
    if let tag = own["tags.nofailover"] { return tag.isOn.map(!) }
    return own["tags.failover_priority"].map { $0.number.map { $0 > 0 } } ?? true
  }

  /// Whether Patroni may make this member a synchronous standby of `leader`.
  func mayConfirmCommits(of leader: ConfiguredMember) -> Bool {
    guard own["tags.nosync"]?.isOn != true else { return false }
    // A placeholder may hide any site.
    guard let home = leader.own["site"]?.value, own["site"].map({ $0.value != nil }) ?? true else { return true }
    return switch leader["synchronous_cross_site"]?.value?.lowercased() {
    case "local_only": own["site"]?.value == home
    case "remote_only": own["site"].map { $0.value != home } ?? false
    default: true
    }
  }

  func isAt(_ other: Address) -> Bool {
    // Members on one host differ in their ports.
    if other.isLocal { return address?.isLocal == true && other.port == port }
    return own.isOfMember(at: other)
  }
}

/// Of a member.
extension Settings {
  func isOfMember(at address: Address) -> Bool {
    ["postgresql.connect_address", "restapi.connect_address", "postgresql.listen", "name"].contains {
      self[$0]?.address.hasHost(of: address) == true
    }
  }

  var storeAddresses: [Address] {
    ["etcd3.hosts", "etcd3.host", "etcd.hosts", "etcd.host", "consul.host", "zookeeper.hosts"].flatMap(list).flatMap(
      \.addresses
    )
  }
}
