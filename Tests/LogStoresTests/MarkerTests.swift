import Analyzer
import Model
import Foundation
import Testing
import TestSupport

@testable import Parsers
@testable import Reading
@testable import LogStores

/// Compares the markers with the messages in `parsers/`, so that a new way to say a change is not forgotten.
@Suite("Markers of changes and outages")
struct MarkerTests {
  private static let markers = Markers(.bundled)

  private static func isMarked(_ text: String) -> Bool {
    !markers.confirmed([StoredLine(time: 0, stream: Stream(labels: [:]), text: text)]).isEmpty
  }

  @Test(arguments: [
    (#"a(?:b|c)d lost the leader locks? \w+"#, ["lost the leader"]),
    (#"(?<n>[)|]+) went (?:away for ever|to the end)"#, ["away for ever", "to the end"]),
  ])
  func phrasesAreInEveryMatch(pattern: String, phrases: [String]) {
    var message = MessageDefinition(location: .bundled, component: "c", name: "m")
    message.pattern = pattern
    #expect(message.searchPhrases == phrases)
  }

  @Test func theirEventsExist() { #expect(Markers.events.allSatisfy { EventKind(rawValue: $0) != nil }) }

  private static func messages() throws -> [(id: String, event: String, line: String)] {
    let files = ParserFile.all(in: Repository.root.appendingPathComponent("parsers").path).files
    // A server that prints other languages has an agent beside it that prints English.
    var catalogue = ParserCatalogue()
    _ = catalogue.load(files.filter { !$0.name.contains("translations") }, findsLiterals: false)
    return catalogue.messages.compactMap { message in
      message.examples.first.map { ("\(message.location.file):\(message.id)", message.event?.rawValue ?? "", $0.line) }
    }
  }

  @Test("every way to say that a member takes over has one")
  func takeovers() throws {
    let takeovers = try Self.messages().filter { $0.event == "leader.acquired" }
    #expect(takeovers.count > 8)
    for message in takeovers { #expect(Self.isMarked(message.line), "\(message.id): \(message.line)") }
  }

  @Test("every way to say that a server or container died has one")
  func deaths() throws {
    let events = [
      "server.backend_crashed", "server.was_interrupted", "timeline.selected", "dcs.quorum_lost", "proxy.no_server",
      "pooler.stopping", "dcs.failsafe", "rewind.failed",
    ]
    let found = try Self.messages().filter { events.contains($0.event) && Self.isMarked($0.line) }
    for event in events { #expect(found.contains { $0.event == event }, "\(event)") }
  }

  @Test("every sample with an incident has one", .slow)
  func samples() throws {
    let folder = Repository.root.appendingPathComponent("samples")
    for name in try FileManager.default.contentsOfDirectory(atPath: folder.path) where name != "README.md" {
      let events = try BuiltProgram(["events", "samples/\(name)"]).run().output
      #expect(
        try events.split(separator: "\n").contains {
          Self.isMarked(String($0.split(separator: " ", maxSplits: 4).last?.drop { $0 == " " } ?? ""))
        } || StoreReportTests.analyze(["samples/\(name)"]).report.incidents.isEmpty,
        "\(name)"
      )
    }
  }

  @Test(
    "the line that begins a lasting trouble has one, and is known as such",
    arguments: [
      #"ERROR:  invalid page in block 7 of relation base/5/16384"#,
      #"LOG:  invalidating obsolete replication slot "pg2""#,
      #"LOG:  recovery has paused"#, #"LOG:  pg_hba.conf was not reloaded"#,
      #"LOG:  SSL configuration was not reloaded"#,
    ]
  )
  func lastingTroubles(record: String) {
    let text = "2025-08-10 21:57:43.740 UTC [77] " + record
    let found = Self.markers.confirmed([StoredLine(time: 0, stream: Stream(labels: [:]), text: text)])
    #expect(found.map(\.isLasting) == [true])
  }

  @Test("routine has none")
  func routine() throws {
    let events = [
      "agent.heartbeat", "client.connected", "client.write_succeeded", "client.read_succeeded", "server.checkpoint",
      "pooler.server_connected", "proxy.connected", "proxy.session_ended", "replication.streaming",
    ]
    for message in try Self.messages() where events.contains(message.event) {
      #expect(!Self.isMarked(message.line), "\(message.id): \(message.line)")
    }
  }

  @Test("they fit into a filter pattern of CloudWatch")
  func length() {
    #expect(Self.markers.lists(ofBytes: 1024).allSatisfy { $0.joined().count + 4 * $0.count <= 1024 })
  }
}
