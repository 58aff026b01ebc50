import Model
import Foundation
import TestSupport
import Testing

/// Needs Patroni and etcd, which `scripts/setup test` installs.
@Suite("A cluster under Patroni", .slow)
struct PatroniTests {
  static let postgres = folder(below: "/usr/lib/postgresql", with: "bin/postgres")

  /// The newest version's folder.
  private static func folder(below top: String, with program: String) -> String? {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: top)) ?? []
    return names.sorted().map { "\(top)/\($0)" }
      .last { FileManager.default.isExecutableFile(atPath: "\($0)/\(program)") }
      .map { "\($0)/bin" }
  }

  @Test("is checked before, during and after a failover")
  func life() async throws {
    let folder = "/tmp/failscope-cluster-\(UUID().uuidString)"
    let script = try Script(
      "patroni_cluster.py",
      [folder, "/usr/bin", try #require(Self.postgres)]
    )
    defer { script.end() }
    let line = try #require(try await script.line())
    let ports = try JSONDecoder().decode([String: [String: Int]].self, from: Data(line.utf8))
    func api(_ name: String) throws -> String { "127.0.0.1:\(try #require(ports[name]?["api"]))" }
    let report = Report.failover(timeline: 1, scope: "shop")
    // Patroni no longer lists a member whose key has expired, so its address alone does not identify it.
    let both = ["--patroni", "pg1=\(try api("pg1"))", "--patroni", "http://\(try api("pg2"))/"]

    let healthy = try await CheckRun(both, report: report)
    #expect(healthy.answer(.reinitMember) == "now_dangerous")
    #expect(healthy.answer(.resumeCluster) == "already_done")
    #expect(healthy.answer(.enableFailsafe) == "still_needed")
    #expect(healthy.condition("pg1") == "leader" && healthy.condition("pg2") == "streaming")
    #expect(healthy.status == 3)

    let other = try await CheckRun(both, report: .failover(scope: "orders"))
    #expect(other.notes.contains("other_cluster"))
    #expect(other.answer(.enableFailsafe) == "now_dangerous")

    try await script.tell("kill pg1")
    try await script.tell("leads pg2")
    #expect(try await CheckRun(both, report: report).answer(.fenceOldPrimary) == "cannot_tell")
    let server = "pg1=host=127.0.0.1 port=\(try #require(ports["pg1"]?["port"]))"
    let degraded = try await CheckRun(both + ["--dsn", server], report: report)
    #expect(degraded.condition("pg1") == "down" && degraded.condition("pg2") == "leader")
    #expect(degraded.answer(.restartMember) == "still_needed")
    #expect(degraded.answer(.fenceOldPrimary) == "already_done")
    #expect(degraded.notes.contains("promoted_since"))

    try await script.tell("start pg1")
    try await script.tell("streams pg1")
    let repaired = try await CheckRun(both, report: report)
    #expect(repaired.answer(.reinitMember) == "already_done")
    #expect(repaired.answer(.restartMember) == "already_done")
    #expect(repaired.fact("timeline", of: "pg1") == "2")

    try await script.tell("pause")
    let paused = try await CheckRun(both, report: report)
    #expect(paused.answer(.resumeCluster) == "still_needed")
    #expect(paused.notes.contains("cluster_paused"))
  }
}
