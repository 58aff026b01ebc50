import Configuration
import Model
import Testing

@Suite struct HarmlessAdviceTests {
  private static let tuned = [
    "patroni.dynamic.json": """
    {"ttl": 60, "failsafe_mode": true, "postgresql": {"use_pg_rewind": true, "parameters": \
    {"max_connections": 800, "wal_level": "logical", "wal_keep_size": 8192, "work_mem": 4096}}}
    """
  ]

  @Test func anOldFileFollowsTheCluster() {
    let findings = SoundCluster.audit(adding: Self.tuned).findings
    #expect(
      findings.map(\.instead) == ["ttl: 60", "max_connections: 800"] && findings.allSatisfy { $0.kind == .choice }
    )
  }

  @Test func anIgnoredLineDoesNotReplaceATunedValue() {
    let audit = SoundCluster.audit(
      ["  data_dir:": "  parameters: {wal_level: replica}\n  data_dir:"],
      adding: Self.tuned
    )
    #expect(audit.findings.first?.instead == "# remove this line")
  }

  @Test func whatCanHangCommitsIsAskedFirst() {
    let audit = SoundCluster.audit(["  data_dir:": "  synchronous_mode_strict: true\n  data_dir:"], adding: Self.tuned)
    #expect(audit.findings.first { $0.instead.contains("strict=true") }?.question?.contains("hang") == true)
  }

  @Test(arguments: [
    ("remote_only", ["a", "a", "a"], "no standby"), ("remote_only", ["a", "a", "b"], "only one standby"),
    ("local_only", ["a", "a", "b"], "no standby"), ("local_only", ["a", "a", "a"], nil),
    ("remote_only", ["a", "b", "c"], nil), ("prefer_remote", ["a", "a", "a"], nil),
  ])
  func strictModeCountsTheStandbysThatSitesAllow(mode: String, sites: [String], lack: String?) {
    let strict = "synchronous_mode: true\n    synchronous_mode_strict: true\n    synchronous_cross_site: \(mode)"
    var files = SoundCluster.files
    files["haproxy.cfg"]?.append("\n  server pg3 10.0.0.3:5432 check port 8008")
    for (number, site) in zip(1..., sites) {
      files["pg\(number).yml"] = "site: \(site)\n" + SoundCluster.member(number).replacing("ttl: 30", with: strict)
    }
    let found = Audit(found: files).findings.filter { $0.rule == .syncWithoutSpare }
    #expect(found.map { $0.problem.contains(lack ?? "") } == (lack == nil ? [] : [true]))
    // Without the proxy's list of servers, there may be further members.
    files["haproxy.cfg"] = nil
    let asked = Audit(found: files).findings.filter { $0.rule == .syncWithoutSpare }
    #expect(asked.map { $0.question != nil } == (lack == nil ? [] : [true]))
  }

  @Test(arguments: [("remote-only", true), ("remote", true), ("Remote_Only", false), ("balanced", false)])
  func aSiteModeThatPatroniDoesNotKnowIsAMistake(mode: String, isInvalid: Bool) {
    let audit = SoundCluster.audit(["ttl: 30": "ttl: 30\n    synchronous_cross_site: \(mode)"])
    #expect(audit.findings.contains { $0.rule == .settingInvalid } == isInvalid)
  }

  @Test func twoSynchronousStandbysStayTwo() {
    let audit = SoundCluster.audit(["wal_keep_size: 8GB": "synchronous_standby_names: 'ANY 2 (*)'"])
    #expect(audit.findings.contains { $0.instead.contains("synchronous_node_count: 2") })
  }

  @Test func aPausedClusterDoesNotPass() {
    #expect(
      !SoundCluster.audit(adding: Self.tuned.mapValues { $0.replacing("{\"ttl", with: "{\"pause\": true, \"ttl") })
        .isComplete
    )
  }

  @Test func withoutTheClustersSettingsNoCommandSetsATime() {
    #expect(
      SoundCluster.audit(["ttl: 30": "ttl: 20"]).findings.first?.instead.hasPrefix("ttl: 30  # in bootstrap.dcs")
        == true
    )
  }

  @Test(arguments: [("4MB", false), ("4GB", true)]) func anAlteredValueIsKept(value: String, differs: Bool) {
    let audit = SoundCluster.audit(adding: Self.tuned.merging(["postgresql.auto.conf": "work_mem = '\(value)'"]) { $1 })
    #expect(audit.findings.contains { $0.instead.contains("work_mem=\(value)") } == differs)
  }

  @Test(
    arguments: [
      ("analytics", "/read-only", []), ("batch", "/health", ["check_ignores_role?"]),
      ("writes", "/replica", ["check_ignores_role"]), ("writes", "/standby-leader", ["check_cannot_pass"]),
    ] as [(String, String, [String])]
  )
  func aSecondBackend(name: String, path: String, codes: [String]) throws {
    let second = try #require(SoundCluster.files["haproxy.cfg"]).replacing("/primary", with: path).replacing(
      "primary",
      with: name
    )
    #expect(SoundCluster.audit(adding: ["second.cfg": second]).codes == codes)
  }

  @Test(arguments: ["archive_command", "app.dsn"]) func secretsAreComparedButNotShown(key: String) {
    let audit = SoundCluster.audit(
      ["wal_keep_size: 8GB": "\(key): password=hunter2"],
      adding: ["postgresql.auto.conf": "\(key) = 'password=hunter3'"]
    )
    #expect(
      audit.codes == ["setting_overridden"] && !audit.findings.contains { ($0.problem + $0.instead).contains("hunter") }
    )
  }

  @Test func aServerUndoesItsDefaults() {
    #expect(SoundCluster.audit(["check port": "no-check port", "fall": "check fall"]).codes == ["check_ignores_role"])
    #expect(SoundCluster.audit(["check port": "check no-check-ssl port", "fall": "check-ssl fall"]).codes == [])
  }

  @Test(arguments: [(0, ["proxy_misses_member"]), (1, [])]) func citusGroupsStayApart(group: Int, codes: [String]) {
    let third = ["pg3.yml": SoundCluster.member(3) + "\ncitus: {group: \(group)}"]
    #expect(SoundCluster.audit(["tags:": "citus: {group: 0}\ntags:"], adding: third).codes == codes)
  }

  @Test(arguments: [("10.0.0.1", []), ("10.0.0.2", ["pooler_pinned"]), ("*", ["pooler_pinned?"])])
  func aPoolerBehindTheProxyNeverPointsAtIt(address: String, codes: [String]) {
    let audit = SoundCluster.audit([
      "5432 check": "6432 check", "proxy port=5000": "10.0.0.1", "listen_port": "listen_addr = \(address)\nlisten_port",
    ])
    #expect(audit.codes == codes && !audit.findings.contains { $0.instead.contains("PROXY") })
  }

  @Test func accessNeedsTheRightUserAndARuleForRewinds() {
    #expect(
      Set(SoundCluster.audit(["replication replicator": "replication other"]).codes) == ["replication_not_allowed"]
    )
    #expect(Set(SoundCluster.audit(["all all all": "all all 127.0.0.1/32"]).codes) == ["rewind_off"])
  }

  @Test func theRealAccessFileWinsOverBootstrap() {
    let changes: KeyValuePairs = ["pg_hba:": "other:", "  dcs:": "  pg_hba: [host all all all md5]\n  dcs:"]
    #expect(SoundCluster.audit(changes).codes == ["replication_not_allowed"])
    #expect(SoundCluster.audit(changes, adding: ["pg_hba.conf": "host all,replication all all md5"]).codes == [])
  }

  @Test(arguments: [(17, ["rewind_off"]), (18, [])]) func checksumsByDefault(version: Int, codes: [String]) {
    #expect(
      SoundCluster.audit([#""on""#: "off", "  data_dir": "  bin_dir: /usr/pgsql-\(version)/bin\n  data_dir"]).codes
        == codes
    )
  }

  @Test(arguments: [("v3.5.9", []), ("v3.6.1", ["dcs_v2_api"]), ("latest", ["dcs_v2_api?"])])
  func theOldAPI(tag: String, codes: [String]) {
    let store = "services:\n  kv:\n    image: etcd:\(tag)\n    command: etcd --enable-v2 --initial-cluster a=a,b=b,c=c"
    #expect(SoundCluster.audit(["etcd3:": "etcd:"], adding: ["compose.yml": store]).codes == codes)
  }

  @Test(arguments: [
    ("initial-cluster: ", "auto-compaction-retention: 1h"),
    ("ETCD_INITIAL_CLUSTER=", "ETCD_AUTO_COMPACTION_RETENTION=1h"),
    ("ExecStart=etcd --initial-cluster ", "--auto-compaction-retention=1h"),
  ])
  func aCorrectionHasTheFormOfItsFile(start: String, line: String) {
    #expect(SoundCluster.audit(adding: ["etcd": start + "a=a,b=b,c=c"]).findings.first?.instead.hasPrefix(line) == true)
  }

  @Test(arguments: [("3.0.2", 15.0), ("3.2.0", 20)]) func onlyANewPatroniAdjustsItsTimes(version: String, ttl: Double) {
    var host = HostFacts(name: "pg1", address: nil)
    (host.files, host.patroniVersion) = (
      ["pg1.yml": SoundCluster.member(1).replacing("ttl: 30", with: "ttl: 15")], version
    )
    #expect(Audit(Document.all(on: host)).failover?.lock.upperBound == ttl)
  }
}
