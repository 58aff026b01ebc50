import Configuration
import Testing

@Suite struct FilesInForceTests {
  private static let broken = SoundCluster.member(1).replacing("ttl: 30", with: "ttl: 20")
  private static let stack = """
    services:
      a: {image: own, volumes: ["./pg1.yml:/p.yml"]}
      b: {image: own, volumes: ["./pg2.yml:/p.yml"]}
      pool: {image: pgbouncer, volumes: ["./pgbouncer.ini:/p.ini"]}
      lb: {image: haproxy, volumes: ["./haproxy.cfg:/h.cfg"]}
    """

  @Test(arguments: ["pg1.yml.bak", "pg1.yml.dpkg-old", "pg1.yml~", "pg1.yml.20260101", "pg1.old.yml", "config.yml.in"])
  func aCopyIsSkippedWithANote(name: String) {
    let audit = SoundCluster.audit(adding: [name: Self.broken])
    #expect(audit.codes == [] && audit.isComplete && audit.omits(name))
  }

  @Test func aFileThatNothingMountsIsNamed() {
    #expect(SoundCluster.audit(adding: ["compose.yml": Self.stack]).isComplete)
    let audit = SoundCluster.audit(adding: ["compose.yml": Self.stack, "draft.yml": Self.broken])
    #expect(audit.codes == [] && !audit.isComplete && audit.omits("draft.yml"))
  }

  @Test func anImageHasWhatItsDockerfileCopies() {
    let audit = Audit(found: [
      "compose.yml": "services:\n  a:\n    build: .\n  b:\n    build: .", "Dockerfile": "COPY pg?.yml /etc/patroni/",
      "pg2.yml": SoundCluster.member(2), "draft/pg1.yml": Self.broken, "draft/patroni.dynamic.json": #"{"ttl": 20}"#,
    ])
    #expect(audit.codes == [] && audit.omits("draft/pg1.yml") && !audit.omits("pg2.yml"))
  }

  @Test func filesWithoutARuleDoNotPass() {
    #expect(!Audit(found: ["postgresql.conf": "work_mem = 1"]).isComplete)
  }

  @Test func aMountedFileThatIsMissingIsNamed() {
    #expect(Audit(found: ["compose.yml": Self.stack]).omits("./haproxy.cfg"))
  }

  @Test func anOverrideReplacesAMount() {
    let override = "services:\n  a: {volumes: ['./new.yml:/p.yml']}"
    let audit = SoundCluster.audit(adding: [
      "compose.yml": Self.stack, "compose.override.yml": override, "new.yml": Self.broken,
    ])
    #expect(audit.codes == ["timing_rule_broken"] && audit.omits("pg1.yml"))
  }

  @Test(arguments: [true, false]) func stacksAreJudgedApart(hasCompose: Bool) {
    var files = hasCompose ? ["compose.yml": Self.stack, "test/compose.yml": Self.stack] : [:]
    for (name, text) in SoundCluster.files {
      files["test/" + name] = text.replacing("ttl: 30", with: "ttl: 20").replacing(
        "10.0.",
        with: hasCompose ? "10.0." : "10.9."
      )
    }
    let audit = SoundCluster.audit(adding: files)
    #expect(audit.findings.flatMap(\.places).map(\.path) == ["test/pg1.yml", "test/pg2.yml"] && audit.isComplete)
  }

  @Test(arguments: [
    ("services:\n a:\n  image: own\n  environment:\n   PATRONI_CONFIGURATION: |", ""),
    ("services:\n a:\n  image: own\n  environment:\n   SPILO_CONFIGURATION: |", ""),
    ("#!/bin/sh\ncat > /p.yml <<'END'", "END"), ("PATRONI_CONFIGURATION='", "'"),
  ])
  func yamlInsideAnotherFile(head: String, tail: String) {
    let text = "\(head)\n    \(Self.broken.replacing("\n", with: "\n    "))\n\(tail)"
    let (audit, lines) = (Audit(found: ["file": text]), text.split(separator: "\n"))
    #expect(audit.codes == ["timing_rule_broken"])
    #expect(audit.findings.flatMap(\.places).allSatisfy { lines[$0.line - 1].hasSuffix("ttl: 20") })
  }

  @Test func aFileThatIsWrittenInPiecesIsNamed() {
    let script = "#!/bin/sh\ncat > /p.yml <<END\n\(Self.broken)\nEND\necho $MORE >> /p.yml"
    #expect(Audit(found: ["start": script]).omits("in pieces"))
  }

  @Test func aBranchOfAScriptAddsNoSetting() {
    let script = "#!/bin/sh\nif [ -z $DCS ]; then\n export PATRONI_ETCD_URL=http://kv\nfi"
    #expect(
      SoundCluster.audit(["etcd3:": "consul:"], adding: ["start": script, "etcd": "initial-cluster: a=a,b=b,c=c"]).codes
        == []
    )
  }

  @Test func anIncludedFileContinuesItsSection() {
    let change: KeyValuePairs = ["shop = host=proxy port=5000": "%include /etc/pgbouncer/database.txt"]
    let audit = SoundCluster.audit(change, adding: ["database.txt": "shop = host=10.0.0.1 pool_size=900"])
    #expect(
      audit.codes == ["pooler_pinned", "pool_exceeds_connections"] && SoundCluster.audit(change).omits("database.txt")
    )
  }

  @Test func neitherManySectionsNorALongLineAreCut() {
    let others = (1...510).map { "backend web\($0)\n" }.joined()
    #expect(SoundCluster.audit(["listen primary": others + "listen primary\n mode http"]).codes == ["proxy_mode_http"])
    let line = #"{"note": "\#(String(repeating: "a", count: 5000))", "ttl": 20}"#
    #expect(Audit(found: ["patroni.dynamic.json": line]).codes.first == "timing_rule_broken")
  }
}
