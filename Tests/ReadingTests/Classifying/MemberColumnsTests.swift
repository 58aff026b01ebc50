import Analyzer
import Model
import Parsers
import TestSupport
import Testing

@testable import Reading

@Suite("The rows of patronictl list are read by their header")
struct MemberColumnsTests {
  private static let table = [
    ["Member", "Host", "Role", "State", "TL", "Replay LSN", "Replay Lag"],
    ["pg1", "10.0.0.1:5433", "Leader", "running", "4", "", ""],
    ["pg2", "10.0.0.2", "Sync Standby", "streaming", "4", "0/4000060", "12"],
    ["pg3", "10.0.0.3", "Replica", "start failed", "", "unknown", "unknown"],
    ["pg4", "10.0.0.4", "Promoted", "running", "4", "", ""],
  ]

  private func rows(in lines: [String]) -> [Fields] {
    Fixture.classified(lines, catalogue: .bundled).events.filter { $0.kind == .clusterMemberListed }.map(\.fields)
  }

  private func framed(_ table: [[String]]) -> [String] { table.map { "| " + $0.joined(separator: " | ") + " |" } }

  @Test func aNewColumnChangesNoField() {
    let usual = rows(in: framed(Self.table))
    #expect(usual.map { $0[.member] } == ["pg1", "pg2", "pg3", "pg4"])
    #expect(usual.map { $0[.lag] } == [nil, "12", "unknown", nil])
    var dice = SeededGenerator(seed: 5)
    for _ in 0..<60 {
      var table = Self.table
      for title in ["Site", "Rack", "Zone Name"].prefix(Int.random(in: 1...3, using: &dice)) {
        let place = Int.random(in: 0...table[0].count, using: &dice)
        for row in table.indices {
          let value = ["north", "7", "", "two words", "10.0.9.9"].randomElement(using: &dice) ?? ""
          table[row].insert(row == 0 ? title : value, at: place)
        }
      }
      #expect(rows(in: framed(table)) == usual, "\(framed(table))")
      let separated = table.enumerated().map { (($0 == 0 ? ["Cluster"] : ["shop"]) + $1).joined(separator: "\t") }
      #expect(rows(in: separated).map { $0[.member] } == usual.map { $0[.member] }, "\(separated)")
    }
  }

  @Test func onlyTheHeaderNamesTheCluster() {
    let row = "| north | pg1 | 10.0.0.1 | Leader | running | 4 | 0 |"
    func scopes(below first: String?) -> [String?] {
      let header = first.map { "| \($0) | Member | Host | Role | State | TL | Lag in MB |" }
      return rows(in: [header, row].compactMap(\.self)).map { $0[.scope] }
    }
    #expect(scopes(below: "Cluster") == ["north"])
    #expect(scopes(below: "Site") == [nil])
    #expect(scopes(below: nil) == [nil])
  }
}
