import Model
import TestSupport
import Testing

/// A fence, a heading or a prompt begins a block, which has one writer and one clock.
@Suite struct PastedRecordingTests {
  private typealias Block = (member: String, lines: [String])

  private enum Mark: CaseIterable {
    case prompt, heading, fence

    func around(_ block: Block) -> [String] {
      switch self {
      case .prompt: ["[root@\(block.member) ~]# tail patroni.log"] + block.lines
      case .heading: ["## \(block.member)"] + block.lines + [""]
      case .fence: ["```"] + block.lines + ["```"]
      }
    }
  }

  /// What a paste must not lose or invent.
  private struct Story: Equatable {
    let leaders: [String?]
    let leastOutage: Double

    init(_ blocks: [Block], under mark: Mark) throws {
      let post = LogFile(name: "post.txt", lines: blocks.flatMap(mark.around))
      let report = try Analyst.report(on: LogSet(files: [post]))
      leaders = report.incidents.compactMap(\.newPrimary) + [report.cluster.primaryAtEnd]
      leastOutage = report.incidents.flatMap(\.impact.writeOutages).reduce(0) { $0 + ($1.minimum ?? 0) }
    }
  }

  private static let recordings = [
    "samples/healthy", "samples/ordinary-stack", "samples/seed-failover", "samples/switchover",
  ]

  /// Patroni's records of each member.
  private func blocks(of name: String) throws -> [Block] {
    let label = try #require(LabelledLog.all.first { $0.name == name })
    let lines = try #require(try label.read().composeLines)
    let blocks = lines.sources.map { source -> Block in
      let own: [String] = lines.filter { $0.source == source }.map(\.text)
      return (source, own.filter { $0.contains(#/^[\d-]{10} [\d:]{8},\d+ [A-Z]+: /#) })
    }
    return blocks.filter { $0.lines.contains { $0.contains("I am") } }
  }

  @Test(arguments: recordings) func neitherOrderNorMarkMatters(name: String) throws {
    let blocks = try blocks(of: name)
    try #require(blocks.count > 1)
    let expected = try Story(blocks, under: .fence)
    #expect(expected.leaders.last != .some(nil))
    for mark in Mark.allCases {
      #expect(try Story(blocks, under: mark) == expected, "\(mark)")
      #expect(try Story(blocks.reversed(), under: mark) == expected, "\(mark), reversed")
    }
  }

  @Test(arguments: [
    "**New primary**", "Here is the PostgreSQL log of the new leader:", "root@ip-10-0-0-2:~# tail postgresql.log",
  ])
  func aHeadingCreatesNoSecondPrimary(heading: String) throws {
    let agent = [
      "2026-03-02 10:00:41,123 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)",
      "2026-03-02 10:00:51,123 INFO: promoted self to leader by acquiring session lock",
      "2026-03-02 10:01:03,123 INFO: no action. I am (pg2), the leader with the lock",
    ]
    let server = [
      "2026-03-02 10:00:51.456 UTC [77] LOG:  received promote request",
      "2026-03-02 10:00:51.456 UTC [77] LOG:  selected new timeline ID: 2",
      "2026-03-02 10:00:52.456 UTC [77] LOG:  database system is ready to accept connections",
    ]
    let lines = Mark.prompt.around(("pg2", agent)) + [heading] + server
    let report = try Analyst.report(on: LogSet(files: [LogFile(name: "post.txt", lines: lines)]))
    #expect(report.cluster.members.map(\.name).sorted() == ["pg1", "pg2"])
    #expect(report.incidents.map(\.kind) == [.failover])
  }

  @Test(arguments: recordings, 1...3)
  func furtherBlockChangesNoLeaderAndLengthensNoOutage(name: String, seed: Int) throws {
    var random = SeededGenerator(seed: UInt64(seed))
    var blocks = try blocks(of: name).shuffled(using: &random)
    // The first rounds of one member are left out at first, and then pasted at any place.
    let beat = try #require(blocks[0].lines.firstIndex { $0.contains("I am") })
    let further: Block = (blocks[0].member, Array(blocks[0].lines[...beat]))
    blocks[0].lines.removeFirst(beat + 1)
    let mark = Mark.allCases[seed % Mark.allCases.count]
    let before = try Story(blocks, under: mark)
    blocks.insert(further, at: .random(in: 0...blocks.count, using: &random))
    let after = try Story(blocks, under: mark)
    #expect(after.leaders == before.leaders)
    #expect(after.leastOutage <= before.leastOutage)
  }
}
