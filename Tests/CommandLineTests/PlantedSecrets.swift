import Foundation
import TestSupport

/// Inputs of every kind, in which each `§` becomes a secret of its own.
struct PlantedSecrets {
  private var generator: SeededGenerator

  init(seed: UInt64) { generator = SeededGenerator(seed: seed) }

  /// The lines of an output that have a secret, or a part of one.
  static func leaks(in output: String) -> [String] {
    guard Data(output.utf8).range(of: Data("Zq9".utf8)) != nil else { return [] }
    return output.utf8.split(separator: 0x0A).map { String(decoding: $0, as: UTF8.self) }.compactMap { line in
      line.firstRange(of: "Zq9").map { String(line[..<$0.upperBound].suffix(100)) }
    }
  }

  mutating func planted(_ text: String) -> String {
    text.replacing(#/§/#) { _ in "Zq9" + String(generator.next(), radix: 36) + "Zq9" }
  }

  /// All files in any order.
  mutating func pasted(between separator: String) -> String {
    planted(
      (Self.files.map(\.value) + Self.others).shuffled(using: &generator).joined(separator: "\n" + separator) + "\n"
    )
  }

  static let files: KeyValuePairs = [
    "etc/patroni/patroni.yml": #"""
    scope: orchard
    name: pg2
    restapi:
      listen: 0.0.0.0:8008  # login: §
      auth: admin:§
      authentication: {username: api, password: "§, §"}
      http_extra_headers:
        X-Gate: §
    etcd3:
      url: https://root:§@10.0.1.1:2379
      password: § §
    bootstrap:
      dcs:
        ttl: 20
        postgresql:
          parameters:
            work_mem: 4MB
            restore_command: fetch -k "same" %f
    postgresql:
      connect_address: 10.0.0.2:5432
      data_dir: /srv/orchard
      # the old one was §
      pg_hba:
      - host all all 0.0.0.0/0 ldap ldapbindpasswd="§ §"
      - host replication copier
        10.0.0.0/24 md5
      parameters:
        archive_command: upload -k §
          --to § %p
        billing.licence: §
      authentication:
        replication:
          username: copier
          password: >-
            §

            name: §
        superuser:
          password:
            §
        rewind:
          password: '§''§
            §'
    """#,
    "srv/orchard/patroni.dynamic.json": #"""
    {"ttl": 20, "postgresql": {"parameters": {"work_mem": "8MB", "restore_command": "fetch -k \"same\" %f", "archive_cleanup_command": "tidy \"§\" §", "app.signing_key": "§", "app.gate": "§"}, "pg_hba": ["host all all all ldap ldapbindpasswd=\"§\""]}}
    """#,
    "srv/orchard/postgresql.auto.conf": """
    billing.licence = '§'
    archive_command = 'upload -k ''§'' %p'
    primary_conninfo = 'host=pg1 password=''§ §'' port=5432'
    """,
    "etc/haproxy/haproxy.cfg": #"""
    userlist staff
      user ann insecure-password §
      user bob password §
    listen primary
      mode http
      stats auth admin:§
      acl known hdr(x-gate) §
      option httpchk GET /health?gate=§ HTTP/1.1\r\nX-Gate:\ §
      http-check send hdr Authorization "Basic §"
      server pg1 10.0.0.1:5432 cookie § check port 8008
      server pg2 10.0.0.2:5432 check port 8008 agent-send §
    """#,
    "etc/pgbouncer/pgbouncer.ini": """
    [databases]
    shop = host=10.0.0.1 password='§ §' pool_size=500
    [pgbouncer]
    listen_port = 6432
    ;auth_query = §
    """,
    "etc/default/etcd": """
    ETCD_INITIAL_CLUSTER="a=http://10.0.1.1:2380"
    ETCD_INITIAL_CLUSTER_TOKEN=§
    export WALG_LIBSODIUM_KEY="§ §"
    BACKUP_LOGIN='§
    §'
    CHAT_HOOK=https://chat.example/§
    """,
  ]

  private static let others = [
    "\"app\" \"§\"\n\"report\" \"§ §\" \"\"", "pg1:5432:*:copier:§\n*:*:shop:app:§ §",
    "-----BEGIN RSA PRIVATE KEY-----\n§+/§\n§==\n-----END RSA PRIVATE KEY-----",
    "env:\n- name: DB_LOGIN\n  value: §", "password: § §",
  ]

  static let log =
    """
    2025-08-10 21:57:01,000 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)
    2025-08-10 21:57:02,000 INFO: Changed billing.licence from '§' to '§ §'
    2025-08-10 21:57:02,100 INFO: Changed archive_command from up -k § to up -k § (restart might be required)
    2025-08-10 21:57:02,200 WARNING: Removing unexpected parameter=vault_key value=§ from the config
    2025-08-10 21:57:02,300 ERROR: refused: {'Authorization': 'Basic §', 'auth': 'a:§'} with Bearer §
    2025-08-10 21:57:02,400 ERROR: Failed to execute ['/opt/vip', '-u', 'me:§', '§', 'on_start']
    2025-08-10 21:57:02,500 ERROR: Error creating replica using method own: fetch -p § exited with code=1
    2025-08-10 21:57:02,600 INFO: Trying to archive 000000010000000000000006: upload -k § pg_wal/6

    """
    + [
      #"LOG:  parameter "app.jwt_secret" changed to "§ "§""#, #"LOG:  parameter "billing.licence" changed to "§""#,
      #"LOG:  parameter "restore_command" changed to "fetch -k § %f""#,
      #"LOG:  parameter "primary_conninfo" changed to "host=pg1 password=§""#,
      #"LOG:  invalid value for parameter "billing.licence": "§""#, "LOG:  archive command failed with exit code 1",
      "DETAIL:  The failed archive command was: upload -k § pg_wal/000000010000000000000003",
      #"WARNING:  archive_cleanup_command "tidy "§" §": child process exited with exit code 1"#,
      "STATEMENT:  ALTER ROLE app PASSWORD '§'", #"ERROR:  syntax error at or near "§" at character 23"#,
      #"STATEMENT:  alter role a password §; alter user b password "§ §""#,
      #"CONTEXT:  PL/pgSQL assignment "x := f('§')""#,
      "FATAL:  could not connect to the primary server: postgres://copier:§@pg1/shop",
    ].map { "2025-08-10 21:57:22.000 UTC [90] \($0)\n" }.joined() + """
      2025-08-10 21:57:49,700 INFO: promoted self to leader by acquiring session lock
      2025-08-10 21:57:51,000 INFO: no action. I am (pg2), the leader with the lock

      """
}
