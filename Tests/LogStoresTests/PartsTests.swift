import Model
import Foundation
import SystemPackage
import TestSupport
import Testing

@testable import LogStores

@Suite("Parts of reading from stores")
struct PartsTests {
  @Test("addresses are taken apart, and shown without their login")
  func addresses() throws {
    let address = try #require(StoreAddress("loki+https://me:secret@host/prefix/?{job=\"a/b?c\"}"))
    #expect(address.isEncrypted && address.host == "host" && address.path == "/prefix")
    #expect(address.selection == "{job=\"a/b?c\"}" && address.login == "me:secret")
    #expect(address.displayName == "loki+https://host/prefix?{job=\"a/b?c\"}")
    #expect(StoreAddress("loki://h/?%7Ba%3D%22b%22%7D")?.selection == "{a=\"b\"}")
    #expect(StoreAddress("postgresql://host/db") == nil && StoreAddress("pg1.log") == nil)
  }

  @Test("times keep their nanoseconds")
  func times() {
    let time = Instant.nanoseconds("2025-08-10T21:57:23.629123456Z")
    #expect(time == 1_754_863_043_629_123_456)
    #expect(time.map(Instant.text) == "2025-08-10T21:57:23.629123456Z")
    #expect(Instant.nanoseconds("2025-08-10T21:57:23Z").map(Instant.text) == "2025-08-10T21:57:23.000000000Z")
    #expect(Instant.nanoseconds("yesterday") == nil)
  }

  @Test("lines come out in the order of time, also if they do not fit into memory", arguments: [1 << 20, 200])
  func order(memory: Int) throws {
    var order = LineSorter(folder: FileManager.default.temporaryDirectory.path, memory: memory)
    let stream = Stream(labels: ["container": "pg1"])
    for time in [5, 3, 9, 1, 3, 7, 2, 8] as [Int64] {
      try order.add(StoredLine(time: time * 1_000_000, stream: stream, text: "line \(time)\n\tmore"))
    }
    #expect(order.lineCount == 16)
    let file = try order.finish()
    defer { try? file.close() }
    let text = String(decoding: try Data(contentsOf: URL(fileURLWithPath: "/dev/fd/\(file.rawValue)")), as: UTF8.self)
    let lines = text.split(separator: "\n")
    #expect(lines.map { $0.suffix(6) } == [1, 2, 3, 3, 5, 7, 8, 9].flatMap { ["line \($0)", ".  \tmore".suffix(6)] })
    #expect(lines.first == "[from name=pg1 container=pg1 time=shipped] 1970-01-01T00:00:00.001000000Z line 1")
  }

  @Test("containers of one name on several hosts or in several tasks at once are kept apart", arguments: [1 << 20, 50])
  func hosts(memory: Int) throws {
    let tasks = ["a", "b"].map { CloudWatch.labels(ofStream: "ecs/db/\(String(repeating: $0, count: 32))") }
    let restarts = ["c", "d"].map { CloudWatch.labels(ofStream: "ecs/pg3/\(String(repeating: $0, count: 32))") }
    let containers = [("patroni", "pg1"), ("patroni", "pg2"), ("haproxy", "pg1")]
    var sorter = LineSorter(folder: FileManager.default.temporaryDirectory.path, memory: memory)
    for labels in containers.map({ ["container.name": $0, "host.name": $1] }) + tasks {
      try sorter.add(StoredLine(time: 0, stream: Stream(labels: labels), text: "line"))
    }
    for (time, labels) in zip(1..., restarts) {
      try sorter.add(StoredLine(time: Int64(time), stream: Stream(labels: labels), text: "line"))
    }
    let file = try sorter.finish()
    defer { try? file.close() }
    let text = try String(contentsOfFile: "/dev/fd/\(file.rawValue)", encoding: .utf8)
    let names = text.split(separator: "\n").map { $0.dropFirst(11).prefix { $0 != " " } }
    #expect(names == ["patroni-pg1", "patroni-pg2", "haproxy", "db-aaaaaaaaaaaa", "db-bbbbbbbbbbbb", "pg3", "pg3"])
  }

  @Test("names and lines are taken out of what collectors put around them")
  func collectors() {
    let fluent = #"{"log":"line\n","kubernetes":{"pod_name":"db-0","container_name":"postgres"}}"#
    let line = StoredLine(time: 0, stream: Stream(labels: [:]), text: fluent).unwrapped
    #expect(
      line.text == "line\n" && line.stream.origin.prefix == "[from name=db-0 container=postgres pod=db-0 time=shipped]"
    )
    #expect(CollectorWrapper.unwrapped("2025-08-10T21:57:23.6Z stderr F FATAL:  x").text == "FATAL:  x")
    #expect(CollectorWrapper.unwrapped("a stderr F b").text == "a stderr F b")
    #expect(Stream(labels: ["container": "a | b\u{1b}[2J\n"]).origin[.name] == "a-b-2J")
  }

  @Test("VictoriaLogs' placeholder is no text, and an empty line is no loss")
  func placeholder() {
    let empty = ["_msg": "missing _msg field; see the documentation", "host": "pg1"]
    let line = VictoriaLogs.line(time: 0, fields: empty)
    #expect(line.text.isEmpty && !line.isUnreadable)
    #expect(VictoriaLogs.line(time: 0, fields: empty.merging(["record.message": "shutting down"]) { $1 }).isUnreadable)
  }

  @Test("the source of an OpenTelemetry document is named by its resource")
  func openTelemetry() throws {
    let hit = #"{"sort":[1],"_source":{"body":{"text":"line"},"resource":{"attributes":{"host.name":"pg1"}}}}"#
    let line = try Elasticsearch.line(try #require(JSONValue(parsing: hit.utf8)))
    #expect(line.text == "line" && line.stream.origin[.name] == "pg1")
  }

  @Test("a line with values in values in values is no more work than others")
  func nesting() {
    let deep = String(repeating: #"{"a":"#, count: 40) + #""x""# + String(repeating: "}", count: 40)
    let fields = JSONValue(parsing: #"{"log":"line","b":{"c":"d"},"e":\#(deep)}"#.utf8)?.fields
    #expect(fields == ["log": "line", "b.c": "d"])
  }

  @Test("the limits that stores name in their refusals are understood")
  func limits() {
    #expect(StoreClient.limit(in: "limit > max_entries_limit_per_query (20000 > 5000)") == 5000)
    #expect(StoreClient.limit(in: "less than or equal to: [10000] but was [40000]") == 10_000)
    #expect(StoreClient.limit(in: "no") == nil)
  }

  @Test(arguments: [
    ("2025-08-10 23:57:23,100 INFO: x", "23.100"), ("[21:57:23] x", "23.999"), ("[21:57:30] x", "30.500"),
    ("no time", "30.500"),
  ])
  func aLineKeepsItsOwnTime(text: String, seconds: String) throws {
    var delay = ShippingDelay()
    let line = StoredLine(
      time: try #require(Instant.nanoseconds("2025-08-10T21:57:30.5Z")),
      stream: Stream(labels: [:]),
      text: text
    )
    #expect(Instant.text(nanoseconds: delay.removed(from: line).time).hasPrefix("2025-08-10T21:57:" + seconds))
  }

  @Test func aSplitRecordIsJoined() {
    let line = StoredLine(
      time: 0,
      document: ["ts": "1", "level": "info", "msg": "record", "record.message": "m", "kubernetes.pod_name": "db-1"]
    )
    #expect(line.text == #"{"level":"info","ts":"1","msg":"record","record":{"message":"m"}}"#)
  }
}
