import Configuration

/// The files of a cluster without a finding.
enum SoundCluster {
  static func member(_ number: Int) -> String {
    """
    scope: shop
    name: pg\(number)
    restapi:
      listen: 0.0.0.0:8008
      connect_address: 10.0.0.\(number):8008
    etcd3:
      hosts: 10.0.1.1:2379,10.0.1.2:2379,10.0.1.3:2379
    watchdog:
      mode: required
    log:
      level: INFO
    bootstrap:
      dcs:
        ttl: 30
        loop_wait: 10
        retry_timeout: 10
        failsafe_mode: true
        postgresql:
          use_pg_rewind: true
          use_slots: true
          parameters:
            wal_log_hints: "on"
            wal_keep_size: 8GB
            max_slot_wal_keep_size: 50GB
            max_connections: 200
    postgresql:
      listen: 0.0.0.0:5432
      connect_address: 10.0.0.\(number):5432
      data_dir: /data/pg
      pg_hba:
        - host all all all scram-sha-256
        - host replication replicator 10.0.0.0/24 scram-sha-256
      authentication:
        replication:
          username: replicator
          password: hunter2
    tags:
      nofailover: false
    """
  }

  static let files = [
    "pg1.yml": member(1), "pg2.yml": member(2),
    "haproxy.cfg": """
    defaults
      mode tcp
      timeout client 12h
      timeout server 12h
    listen primary
      bind *:5000
      option httpchk GET /primary
      default-server inter 2s fall 2 rise 1 on-marked-down shutdown-sessions
      server pg1 10.0.0.1:5432 check port 8008
      server pg2 10.0.0.2:5432 check port 8008
    """,
    "pgbouncer.ini": """
    [databases]
    shop = host=proxy port=5000
    [pgbouncer]
    listen_port = 6432
    max_client_conn = 2000
    default_pool_size = 20
    """,
  ]

  /// With each key of `changes` replaced by its value.
  static func audit(_ changes: KeyValuePairs<String, String> = [:], adding more: [String: String] = [:]) -> Audit {
    Audit(found: files.mapValues { changes.reduce($0) { $0.replacing($1.key, with: $1.value) } }.merging(more) { $1 })
  }
}

extension Audit {
  /// As if the files were in a folder.
  init(found files: [String: String]) {
    self.init(
      files.sorted { $0.key < $1.key }.compactMap {
        Document($1, path: $0)?.located(in: "/repo", origin: .init(foundAt: $0[...]))
      }
    )
  }

  /// A question ends in its mark.
  var codes: [String] { findings.map { $0.rule.rawValue + ($0.kind == .unclear ? "?" : "") } }

  func omits(_ word: String) -> Bool { omissions.contains { $0.text.contains(word) } }
}
