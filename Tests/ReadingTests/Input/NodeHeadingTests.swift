import Reading
import Model
import Testing

/// Logs of several nodes, one after the other, with headings between them.
@Suite struct NodeHeadingTests {
  private static let record = "2025-08-10 21:57:43.740 UTC [33] LOG:  database system is ready to accept connections"

  @Test(arguments: [
    ("node1:", "node1"),
    ("### pg-2", "pg-2"),
    ("Finished on haproxy:", "haproxy"),
    ("Here are the PgBouncer logs:", "pgbouncer"),
    ("**app**", "app"),
    ("pg1/patroni.log", "pg1"),
    (#"C:\logs\pg2.log (49 hits)"#, "pg2"),
    ("**Logs of node pg3 (old leader)**", "pg3"),
    ("Node 2 log:", "node2"),
    ("##### patroni, second host #####", "host2"),
    ("1. db1.example.org:", "db1.example.org"),
    ("===== pg2 =====", "pg2"),
    ("<details><summary>pg4 postgres logs</summary>", "pg4"),
    ("PostgreSQL log on pg5:", "pg5"),
    ("### Old leader:", "old leader"),
    ("postgres@pg6:~$ tail -n 100 postgresql.log", "pg6"),
    ("[root@pg7 ~]# journalctl -u patroni", "pg7"),
    ("$ docker logs --since 1h pg8", "pg8"),
    ("$ kubectl logs -n db pg-cluster-0 -c postgres", "pg-cluster-0"),
    ("$ kubectl -n db logs pg-cluster-1\nDefaulted container \"postgres\" out of: postgres, exporter", "pg-cluster-1"),
    ("root@docker-host:/srv# docker compose logs pg9", "pg9"),
  ])
  func namesTheLinesBelowIt(heading: String, name: String) {
    let lines = ReadLine.read("\(heading)\n\n```\n\(Self.record)\n\(Self.record)\n```\n")
    #expect(lines.filter { $0.payload == Self.record }.map(\.source) == [name, name])
  }

  @Test(arguments: [("sts/pg", true), ("pod/pg-0", false), ("pg-0", false)])
  func workloadIsNoPod(operand: String, isWorkload: Bool) {
    #expect(LogViewer(.kubectl, command: "kubectl logs \(operand) -n db").namesWorkload == isWorkload)
  }

  @Test(arguments: [
    "Thank you for the help, here is more:",
    "During handling of the above exception, another exception occurred:",
    "```shell",
    "-- Boot 3f2a --",
    "+ Cluster: demo (7537073505429905430) --+----+-----------+",
    "postgres@orders 2025-08-10 21:57:43 UTC LOG:  statement: SELECT $1",
    "Result:",
    "After stopping etcd:",
    "After the etcd restart:",
    "postgresql.log",
    "DETAIL:",
    "<134>pg2:",
  ])
  func isNotTakenFromOtherText(line: String) {
    let lines = ReadLine.read("\(Self.record)\n\(line)\n\(Self.record)\n")
    #expect(Set(lines.map(\.source)) == ["stdin"])
  }

  @Test func countsOnlyBeforeARecord() {
    let lines = ReadLine.read("pg1:\n  host: 10.0.0.1\n\(Self.record)\n")
    #expect(Set(lines.map(\.source)) == ["stdin"])
  }

  @Test(arguments: ["pg1", "pg2"])
  func headsNoLineThatNamesItsOwnContainer(name: String) {
    let lines = ReadLine.read("pg1  | \(Self.record)\npg9:\n\(name)  | \(Self.record)\nthen\n\(Self.record)\n")
    #expect(lines.filter { $0.payload == Self.record }.map(\.source) == ["pg1", name, "stdin"])
  }

  @Test func headsOneNodeAfterTheOther() {
    let lines = ReadLine.read("pg1:\n\(Self.record)\npg2:\n\(Self.record)\n### PostgreSQL logs\n\(Self.record)\n")
    #expect(lines.filter { $0.payload == Self.record }.map(\.source) == ["pg1", "pg2", "stdin"])
  }
}
