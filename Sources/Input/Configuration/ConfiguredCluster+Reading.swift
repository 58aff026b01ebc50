import Algorithms
public import Model

extension ConfiguredCluster {
  /// One for each cluster in the documents.
  public static func all(in documents: [Document]) -> [ConfiguredCluster] {
    documents.isEmpty ? [] : Inventory(documents).clusters.filter { !$0.isAlternative }.map(Self.init)
  }

  private init(_ cluster: ClusterConfiguration) {
    self.init()
    func agreed(_ values: [String?]) -> String? {
      Set(values.compactMap(\.self)).count == 1 ? values.firstNonNil(\.self) : nil
    }
    func own(_ key: String) -> String? { agreed(cluster.members.map { $0.own[key]?.value }) }
    let containers = cluster.services.map(\.facts)
    self.containers = containers
    // A copy of a host's /etc shows where a file is on that host.
    func origin(_ placeholder: String, _ kind: Document.Kind) -> String? {
      let inside = containers.compactMap { $0.paths[placeholder] }
      let files = cluster.documents.of(kind).filter { !$0.isEmbedded }
      // Debian keeps dcs.yml beside the files that were made from it; patronictl needs a scope and a DCS.
      let stores = "etcd etcd3 consul zookeeper exhibitor kubernetes raft".words
      let isUsable = { (file: Document) in
        kind != .patroni || file.settings.has("scope") && stores.contains { file.settings.has($0) }
      }
      let isFragment = { (file: Document) in file.path.hasSuffix("/patroni/dcs.yml") || files.contains(where: isUsable)
      }
      let onHosts = files.filter { isUsable($0) || !isFragment($0) }.map { file in
        agreed(file.hasPlaceholders ? [] : cluster.services.map { $0.place(of: file) })
          ?? file.path.firstRange(of: "/etc/").map { String(file.path[$0.lowerBound...]) }
      }
      return agreed(inside.isEmpty ? onHosts : inside)
    }
    scope = own("scope")
    for member in cluster.members {
      guard let name = member.name else { continue }
      let servers = cluster.backends.flatMap(\.servers).filter { member.isAt($0.address) && !$0.isTemplate }.map(\.name)
      hosts[name] = [member.address.flatMap { $0.isLocal ? nil : $0.host }].compactMap(\.self) + servers
    }
    backends = Dictionary(cluster.backends.filter { $0.purpose != .unclear }.map { ($0.name, $0.purpose == .writes) }) {
      $1
    }
    let stores = (cluster.members.first?.own.storeAddresses ?? []).filter { $0.host != nil && !$0.isLocal }
    let urls = stores.map {
      "\(own("etcd3.protocol") ?? own("etcd.protocol") ?? "http")://\($0.host ?? ""):\($0.port ?? 2379)"
    }
    // One member's file does not show another's directory if that has the member's name in it.
    let directory = own("postgresql.data_dir").flatMap { path in
      hosts.keys.contains(where: path.contains) || !path.hasPrefix("/") ? nil : path
    }
    let port = own("postgresql.listen")?.split(separator: ":").dropFirst().last.flatMap { UInt16($0) }
    let values = [
      "PGPORT": port == 5432 ? nil : port.map { String($0) },
      "CLUSTER": scope, "DATA_DIRECTORY": directory, "PG_BIN": own("postgresql.bin_dir"),
      "PATRONI_YML": origin("PATRONI_YML", .patroni), "HAPROXY_CFG": origin("HAPROXY_CFG", .haproxy),
      "REPMGR_CONF": origin("REPMGR_CONF", .repmgr),
      "REPLICATION_USER": own("postgresql.authentication.replication.username"), "DCS_HOST": stores.first?.host,
      "DCS_PORT": stores.first?.port.map(String.init), "DCS_HOSTS": urls.isEmpty ? nil : urls.joined(separator: ","),
    ]
    placeholders = values.compactMapValues(\.self).filter { $1.isPlain && !$1.isEmpty }
    settings = cluster.observedSettings
  }
}

extension ClusterConfiguration {
  fileprivate var observedSettings: [ObservedSetting] {
    func stated(_ component: String, _ setting: Setting?, unit: Double = 1) -> ObservedSetting? {
      guard let setting, let value = setting.value else { return nil }
      let number = setting.seconds(unit: unit)
      guard number.map((0...86400).contains) ?? (setting.isOn != nil) else { return nil }
      let text =
        number == nil && value != "quorum"
        ? "\(setting.isOn == true)" : unit < 1 && setting.number != nil ? value + "ms" : value
      return ObservedSetting(
        component: component,
        setting: setting.key,
        value: text,
        lower: number,
        upper: number,
        from: .configured,
        evidence: [setting.evidence]
      )
    }
    let (member, server) = (members.first, writeBackends.first?.servers.first)
    // Patroni replaces times that break its rule.
    let times = member?.timing == member?.timingInForce ? "ttl loop_wait retry_timeout " : ""
    let patroni = (times + "failsafe_mode synchronous_mode postgresql.use_pg_rewind").words.map {
      stated("patroni", member?[$0])
    }
    let proxy = "inter fastinter downinter rise fall".words.map {
      stated("haproxy", server?.options[$0], unit: $0.hasSuffix("inter") ? 0.001 : 1)
    }
    let pooler = "server_login_retry server_connect_timeout query_wait_timeout".words.map {
      stated("pgbouncer", poolers.first?.settings[$0])
    }
    let unsafe = "synchronous_commit fsync".words.map { name in
      let setting = members.compactMap { $0["postgresql.parameters." + name] }.first { $0.isOn == false }
      return setting.map {
        ObservedSetting(
          component: "postgresql",
          setting: name,
          value: "off",
          lower: nil,
          upper: nil,
          from: .configured,
          evidence: [$0.evidence]
        )
      }
    }
    return (patroni + proxy + pooler + unsafe).compactMap(\.self)
  }
}

extension Setting {
  /// Without the value of a whole line, which may hold a password.
  public var evidence: Evidence {
    let value = text.words.first?.known ?? ""
    let pair = isDefault ? "(\(key) is not set; its default is \(value))" : "\(key): \(value)"
    return Evidence(
      source: path,
      line: line,
      at: nil,
      text: key.isEmpty ? text.words.prefix(2).joined(separator: " ") : pair
    )
  }
}

extension AuditRule {
  /// The findings of an incident that are its consequence.
  public var consequences: Set<FindingCode> {
    switch self {
    case .failsafeOff: [.demotedWithoutDCS]
    case .rewindOff: [.rewindImpossible, .timelineSplit]
    case .watchdogOff, .memberDuplicate, .ttlCapped: [.dualPrimary]
    case .noFailoverCandidate, .failoverManual: [.noPromotableMember]
    case .loopbackAdvertised: [.noPromotableMember, .replicationBroken, .replicaCreationFailed, .dcsUnreachable]
    case .syncWithoutSpare, .syncUnmanaged: [.commitsWaiting]
    case .replicationNotAllowed: [.replicationBroken, .replicaCreationFailed]
    case .walNotKept: [.walRemoved]
    case .slotWALUnlimited: [.diskFull]
    case .dcsTooFewMembers: [.dcsQuorumLost, .demotedWithoutDCS]
    case .dcsV2API: [.dcsUnreachable]
    case .checkIgnoresRole, .sessionsNotClosed, .poolerPinned: [.readOnlyWrites]
    case .checkCannotPass, .proxyMissesMember, .proxyResolvesOnce: [.proxyMissedPrimary]
    case .proxySlowCheck: [.slowProxyDetection]
    case .poolExceedsConnections: [.connectionsExhausted]
    case .settingIgnored, .settingInvalid, .bootstrapDiffers, .settingOverridden, .timingRuleBroken, .patroniLogQuiet,
      .dcsNoCompaction,
      .proxyModeHTTP, .proxyCutsSessions:
      []
    }
  }
}
