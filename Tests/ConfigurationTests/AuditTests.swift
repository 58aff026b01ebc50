import Configuration
import Model
import TestSupport
import Testing

@Suite struct AuditTests {
  private func documents(_ change: (String) -> String = { $0 }) -> [Document] {
    SoundCluster.files.sorted { $0.key < $1.key }.compactMap { Document(change($1), path: $0) }
  }

  @Test(arguments: ["\n", "\r\n"]) func aSoundClusterHasNoFinding(lineEnd: String) {
    let audit = Audit(documents { $0.replacing("\n", with: lineEnd) })
    #expect(audit.documents.count == 4 && audit.findings.isEmpty)
    #expect(audit.failover?.lock.lowerBound == 20 && audit.failover?.total.upperBound == 47 && audit.isComplete)
  }

  @Test(arguments: [
    ("ttl: 30", "ttl: 20", "timing_rule_broken"), ("failsafe_mode: true", "failsafe_mode: false", "failsafe_off"),
    ("use_pg_rewind: true", "use_pg_rewind: false", "rewind_off"), ("mode: required", "mode: off", "watchdog_off"),
    ("nofailover: false", "nofailover: true", "no_failover_candidate"), ("name: pg2", "name: pg1", "member_duplicate"),
    ("address: 10.0.0.2:5432", "address: 127.0.0.1:5432", "loopback_advertised"),
    ("10.0.0.0/24", "10.0.0.2/32", "replication_not_allowed"), ("level: INFO", "level: WARNING", "patroni_log_quiet"),
    ("GET /primary", "GET /health", "check_ignores_role"), ("mode tcp", "mode http", "proxy_mode_http"),
    (" on-marked-down shutdown-sessions", "", "sessions_not_closed"), ("inter 2s", "inter 60s", "proxy_slow_check"),
    ("client 12h", "client 30s", "proxy_cuts_sessions"),
    ("host=proxy port=5000", "host=10.0.0.1 port=5432", "pooler_pinned"),
    ("pool_size = 20", "pool_size = 900", "pool_exceeds_connections"),
    ("scope: shop", "scope: shop\nsynchronous_mode: true", "setting_ignored"),
  ])
  func findsOneChangedLine(old: String, new: String, rule: String) {
    let findings = Audit(documents { $0.replacing(old, with: new) }).findings
    #expect(findings.map(\.rule.rawValue).contains(rule))
    #expect(findings.allSatisfy { !$0.places.isEmpty && !$0.instead.isEmpty })
  }

  @Test(arguments: [("etcd3", 130, false), ("zookeeper", 40, false), ("zookeeper", 130, true)])
  func zooKeeperCapsTheTTL(store: String, ttl: Int, isCapped: Bool) {
    let audit = Audit(documents { $0.replacing("etcd3:", with: store + ":").replacing("ttl: 30", with: "ttl: \(ttl)") })
    #expect(audit.findings.contains { $0.rule == .ttlCapped } == isCapped)
    #expect(audit.failover?.lock.lowerBound == (isCapped ? 30 : Double(ttl - 10)))
  }

  @Test func aTemplatesValueIsNotJudged() {
    let audit = Audit(documents { $0.replacing("ttl: 30", with: "ttl: {{ patroni_ttl }}") })
    #expect(audit.findings.isEmpty && audit.documents.contains { $0.hasPlaceholders } && !audit.isComplete)
  }

  @Test func givesAnAnalysisItsValues() throws {
    let cluster = try #require(ConfiguredCluster.all(in: documents()).first)
    #expect(cluster.scope == "shop" && cluster.placeholders["DATA_DIRECTORY"] == "/data/pg")
    #expect(cluster.hosts["pg2"]?.contains("10.0.0.2") == true && cluster.backends["primary"] == true)
  }

  @Test(arguments: 1...200 as ClosedRange<UInt64>) func damageShowsNoPassword(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let scraps = ["", "[", "{{", "\t", ": ", "99999999999999999999", "-1", "nan", "1e999", "\"", "*a", "\n"]
    let damaged = documents { text in
      var words = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
      for _ in 0..<2 {
        let place = Int.random(in: words.indices, using: &random)
        words[place] = (scraps.randomElement(using: &random) ?? "") + words[place].drop { $0 != "\n" }
      }
      return words.joined(separator: " ")
    }
    let texts = Audit(damaged).findings.flatMap { [$0.problem, $0.instead] + $0.places.map(\.evidence.text) }
    #expect(
      !(texts + damaged.compactMap(\.problem) + ["\(ConfiguredCluster.all(in: damaged))"]).joined().contains("hunter2")
    )
  }
}
