import Algorithms
import Diagnosis
public import Model

/// The explanation of a placeholder such as `PG_BIN`; nil for any other word.
public func placeholderMeaning(of word: String) -> CodeMeaning? {
  let (usual, other) = (Placeholder.places.first { $0.word == word }?.place, Placeholder.otherPlaces[word])
  guard let place = usual ?? other else { return nil }
  let glossary: Glossary = """
    \(word): A placeholder in a command, for a value that the log does not show
      Its value: \(place).\(other.flatMap { $0 == place ? nil : " Without Patroni: \($0)." } ?? "")
      What to do next: Replace it before you run the command.
    """
  return glossary.meanings.first
}

/// Upper-case words in commands for values that the log does not show, with an explanation of where to find them.
enum Placeholder {
  static let places: [(word: String, place: String)] = [
    ("CLUSTER", "the name above the table of patronictl list"),
    ("PATRONI_YML", "Patroni's file in ps -ef, such as /etc/patroni/config.yml"),
    ("DATA_DIRECTORY", "Patroni's data_dir"),
    ("PG_BIN", "/usr/lib/postgresql/VERSION/bin or /usr/pgsql-VERSION/bin"),
    // Only stored reports have it.
    ("BACKUP_DIRECTORY", "a folder with room for all data of the member"),
    ("OLD_TIMELINE", "the second timeline in the member's line `… forked off …`"),
    ("FORK_LSN", "where the timelines part; patronictl history lists it"),
    ("DCS_HOST", "a host of the DCS, as Patroni's configuration names it"),
    ("LOST_HOST", "the host on which the DCS has stopped"),
    ("DCS_PORT", "often 2379 for etcd, 8500 for Consul, 2181 for ZooKeeper"),
    ("DCS_HOSTS", "all hosts of the DCS, as http://a:2379,http://b:2379"),
    ("DCS_REVISION", "`revision` in etcdctl endpoint status --write-out=json"),
    ("CERTIFICATE_FILE", "first `cert`, then `cacert` for the DCS in Patroni's configuration"),
    ("NAMESPACE", "the namespace of the member's pod"),
    ("CONTEXT", "kubectl's context for this cluster"), ("PROJECT", "the project in docker compose ls"),
    ("SERVICE_ACCOUNT", "spec.serviceAccountName of the member's pod"),
    ("HAPROXY_CFG", "HAProxy's file in ps -ef, such as /etc/haproxy/haproxy.cfg"),
    ("PROXY_HOST", "the host that runs HAProxy"),
    ("POOLER_HOST", "the host that runs PgBouncer"),
    ("CANDIDATE", "the member with the least lag in patronictl list"),
    ("CITUS_GROUP", "the Group of these members in patronictl list"),
    ("OLD_PRIMARY", "the host name of the lost primary"),
    ("PRIMARY_HOST", "the host of the primary"),
    ("REPLICATION_USER", "the user in the standby's primary_conninfo"),
    ("IP_ADDRESS", "the address of the member"),
    ("HOST_NAME", "the name that did not resolve"),
    ("HOST1", "the hosts of the members"),
    ("DATABASE", "the application's database"),
    ("MAX_CONNECTIONS", "the new limit; each connection takes memory"),
    ("POOL_LIMIT", "less than max_connections, divided by the number of poolers"),
    ("SINCE", "five minutes before the incident, such as '2025-08-10 21:52'"),
    ("UNTIL", "five minutes after it"),
    ("MEMBER", "the member's name in patronictl list"),
    ("UNIT", "what runs PostgreSQL there: patroni if it is installed, else postgresql"),
    ("HOST", "the member's host"),
    ("CONTAINER", "the member's container in docker ps --all"),
    ("SERVICE", "the member's service in docker compose ps --all"),
    ("POD", "the member's pod in kubectl get pods"),
  ]

  /// Where to find the values in clusters without Patroni.
  fileprivate static let otherPlaces = [
    "REPMGR_CONF": "repmgr's configuration file, often /etc/repmgr.conf",
    "FORK_LSN": "where the timelines part; the last line of the primary's newest pg_wal/*.history has it",
    "DATA_DIRECTORY": "what SHOW data_directory prints",
    "CLUSTER": "the name in kubectl get clusters",
    "CANDIDATE": "the standby that has received the most WAL",
    "MEMBER": "the member's name",
  ]

  static let words = Set(places.map(\.word) + otherPlaces.keys)

  /// Those that `failscope check` learns; left as they are, they name nothing that a command could harm.
  static let askable: Set = [
    "CLUSTER", "PATRONI_YML", "DATA_DIRECTORY", "PG_BIN", "HAPROXY_CFG", "MEMBER", "DCS_HOSTS", "DCS_REVISION",
    "CERTIFICATE_FILE",
  ]

  private static let placesWithoutPatroni =
    places.filter { otherPlaces[$0.word] == nil } + otherPlaces.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }

  /// Replaces the placeholders whose values are known.
  static func filled(_ text: String, with values: [String: String]) -> String {
    guard !values.isEmpty else { return text }
    return text.chunked { $0.isLetter || $0.isNumber || $0 == "_" }.map { values[String($1)] ?? String($1) }.joined()
  }

  /// Explains the placeholders of commands and conditions in comments after the commands, and others in their check.
  static func explain(in remedy: inout Remedy, by manager: ClusterManager) {
    var explained = explanations(for: remedy.commands + remedy.preconditions, by: manager)
    remedy.commands += explained.map { "# \($0.word): \($0.place)" }
    // Some formats leave the checks out, where a comment about them would explain nothing.
    for (index, check) in remedy.verify.enumerated() {
      let new = explanations(for: [check], by: manager).filter { !explained.map(\.word).contains($0.word) }
      remedy.verify[index] += new.map { " (\($0.word): \($0.place))" }.joined()
      explained += new
    }
  }

  static func explanations(for texts: [String], by manager: ClusterManager) -> [(word: String, place: String)] {
    var words: [String] = []
    for var text in texts {
      text.withUTF8 { bytes in
        let runs = bytes.split { !(0x41...0x5A ~= $0 || 0x30...0x39 ~= $0 || $0 == UInt8(ascii: "_")) }
        for run in runs where run.count > 2 { words.append(String(decoding: run, as: UTF8.self)) }
      }
    }
    guard !words.isEmpty else { return [] }
    let known = manager == .patroni ? places : placesWithoutPatroni
    return known.filter { words.contains($0.word) }
  }
}
