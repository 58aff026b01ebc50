import Model

extension Document.Kind {
  private static let patroniKeys = "scope restapi bootstrap watchdog etcd etcd3 consul data_dir nofailover"
  private static let clusterKeys =
    "ttl loop_wait retry_timeout postgresql parameters maximum_lag_on_failover use_pg_rewind synchronous_mode failsafe_mode"
  private static let etcdKeys = "initial-cluster advertise-client-urls listen-client-urls"
  private static let proxySections = "listen backend frontend defaults"
  private static let poolerKeys = "default_pool_size pool_mode max_db_connections reserve_pool_size"
  private static let repmgrKeys = "node_id node_name conninfo promote_command reconnect_attempts"
  private static let serverKeys =
    "max_connections wal_level listen_addresses shared_buffers hot_standby max_wal_senders cluster_name primary_conninfo"
  /// Every configuration has a line that begins with one of these words, or has one of the marks.
  private static let firstWords = Set(
    [
      patroniKeys, clusterKeys, etcdKeys, proxySections, poolerKeys, repmgrKeys, serverKeys,
      "services databases pgbouncer",
    ].flatMap(\.words)
  )
  private static let marks = [
    "PATRONI_", "ETCD_", "_CONFIGURATION=", "-client-urls", "-initial-cluster", "--config-file", "= host=", "= dbname=",
  ].map { Array($0.utf8) }

  /// A quick look, as most text beside logs is no configuration.
  static func mayBe(_ text: String, path: String) -> Bool {
    if path.fileName.hasPrefix("pg_hba.conf") || path.fileName.hasPrefix("postgresql.") { return true }
    func isOfWord(_ byte: UInt8) -> Bool {
      0x61...0x7A ~= byte | 0x20 || 0x30...0x39 ~= byte || byte == 0x5F || byte == 0x2D
    }
    let bytes = Array(text.utf8)
    let hasKey = bytes.split(separator: 0x0A).contains { line in
      line.first == UInt8(ascii: "{")
        || firstWords.contains(String(decoding: line.drop { !isOfWord($0) }.prefix(while: isOfWord), as: UTF8.self))
    }
    return hasKey
      || marks.contains { mark in bytes.indices.contains { bytes[$0] == mark[0] && bytes[$0...].starts(with: mark) } }
  }

  static func of(_ lines: [String], path: String) -> Self? {
    func keys(before separator: Character) -> Set<String> {
      Set(lines.filter { $0.contains(separator) }.map { $0.prefix { $0 != separator }.unquoted })
    }
    let (yaml, assigned) = (keys(before: ":"), keys(before: "="))
    let verbs = Set(lines.map { String($0.prefix { !$0.isWhitespace }) })
    func has(_ words: String, in found: Set<String>, atLeast least: Int = 1) -> Bool {
      words.words.count(where: found.contains) >= least
    }
    if path.fileName.hasPrefix("pg_hba.conf") { return .access }
    // Manifests and saved reports share keys with Patroni's file.
    if yaml.contains("apiVersion") || has("schema generator", in: yaml, atLeast: 2) { return nil }
    if yaml.contains("services"), has("image build", in: yaml) || path.fileName.contains("compose") { return .compose }
    if lines.contains(where: Environment.assignsYAML) { return .environment }
    if has(patroniKeys, in: yaml), yaml.count > 1 {
      return .patroni
    }
    if has(
      clusterKeys,
      in: yaml,
      atLeast: 2
    ) {
      return .cluster
    }
    if lines.count == 1, lines[0].hasPrefix("{"),
      ["\"ttl\"", "\"loop_wait\"", "\"postgresql\": {"].contains(where: lines[0].contains)
    {
      return .cluster
    }
    if has(etcdKeys, in: yaml) { return .etcd }
    if has(proxySections, in: verbs),
      has("server server-template default_backend timeout mode", in: verbs)
    {
      return .haproxy
    }
    if has("[databases] [pgbouncer]", in: verbs)
      || has(poolerKeys, in: assigned)
    {
      return .pgbouncer
    }
    if has(repmgrKeys, in: assigned, atLeast: 2) { return .repmgr }
    if lines.contains(where: Environment.isSetting) { return .environment }
    // A file that PgBouncer includes may have nothing but databases.
    if !lines.isEmpty, lines.allSatisfy({ $0.contains("= host=") || $0.contains("= dbname=") }) { return .pgbouncer }
    return has(serverKeys, in: assigned, atLeast: 2)
      || path.fileName.hasPrefix("postgresql.") && path.hasSuffix(".conf") ? .postgresql : nil
  }

}
