import TestSupport
import Testing

@Suite("Clusters that something else than Patroni manages")
struct ManagerTests {
  @Test(
    "neither sentences nor advice speak of Patroni",
    arguments: [Sample.repmgrFailover, .repmgrSwitchover, .autoFailover, .autoFailoverSwitchover]
  )
  func words(sample: Sample) throws {
    let outcome = try failscope(["analyze", "--full", "samples/\(sample.rawValue)"])
    let text = outcome.output.lowercased()
    for word in ["patroni", "leader lock", " ttl", " dcs"] { #expect(!text.contains(word), "\(word)") }
  }

  @Test(
    "what Kubernetes or an operator says of a deleted pod is the cause",
    arguments: [
      ("evicting pod db/pg1", "somebody drained its node"),
      ("0s   Warning   Evicted   pod/pg1   The node was low on resource: memory.", "short of memory or disk"),
      (
        "0s   Normal   SuccessfulDelete   statefulset/pg   delete Pod pg1 in StatefulSet pg successful",
        "rolling update"
      ),
    ]
  )
  func deletedPods(line: String, cause: String) throws {
    let text = try Repository.text("samples/seed-failover/compose.log")
    let scratch = try ScratchDirectory()
    let log = try scratch.write(text.replacing("pg1 exited with code 137", with: line), to: "compose.log")
    let outcome = try failscope(["analyze", "--width", "200", log])
    #expect(outcome.output.contains(cause), "\(outcome.output)")
  }

  private static let cloudNativePG = """
    {"level":"info","ts":"2025-08-10T21:57:23.2Z","msg":"record","logging_pod":"db-2","record":{"log_time":"2025-08-10 21:57:23.2 UTC","process_id":"31","error_severity":"FATAL","message":"could not receive data from WAL stream: server closed the connection unexpectedly","backend_type":"walreceiver"}}
    {"level":"info","ts":"2025-08-10T21:57:58.1Z","logger":"instance-manager","msg":"I'm the target primary, applying WALs and promoting my instance","logging_pod":"db-2"}
    {"level":"info","ts":"2025-08-10T21:57:58.7Z","logger":"instance-manager","msg":"Setting myself as primary","logging_pod":"db-2"}

    """

  @Test("advice for CloudNativePG uses its own commands")
  func pods() throws {
    let scratch = try ScratchDirectory()
    let log = try scratch.write(Self.cloudNativePG, to: "db-2.log")
    let outcome = try failscope(["analyze", "--full", log])
    #expect(outcome.output.contains("kubectl cnpg status CLUSTER"), "\(outcome.output)")
    #expect(!outcome.output.contains("atroni"), "\(outcome.output)")
  }
}
