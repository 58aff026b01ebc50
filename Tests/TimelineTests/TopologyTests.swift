import Model
import Testing

@testable import Timeline

@Suite("Topology: which parts are the cluster's")
struct TopologyTests {
  private static let calm = Lines.rounds(0...120, leader: "pg1", standbys: ["pg2"])

  private static func check(_ second: Int, _ server: String, isUp: Bool = false, in proxy: String = "haproxy") -> String
  {
    let change =
      isUp
      ? "is UP, reason: Layer7 check passed, code: 200, check duration: 3ms. 1 active and 0 backup servers online."
      : "is DOWN, reason: Layer4 timeout, check duration: 2ms. 0 active and 0 backup servers left. 0 sessions active,"
    let line = Lines.haproxy(second, "[WARNING]  (8) : Server \(server) \(change) 0 requeued, 0 remaining in queue.")
    return proxy + line.dropFirst("haproxy".count)
  }

  private static func placement(of name: String, in lines: [String]) throws -> PartPlacement? {
    try Observations(lines).log.topology.parts.first { $0.name == name }?.placement
  }

  @Test func aPrimaryBesideTheLeaderIsForeignAndHasNoLines() throws {
    let lines = Self.calm + [Lines.postgres("pgtest", 40, "LOG:  database system is ready to accept connections")]
    #expect(try Self.placement(of: "pgtest", in: lines) == .foreign)
    #expect(try !Observations(lines).log.occurrences.contains(.serverReady))
  }

  @Test func aServerThatReplicatesIsOwnUnderAnyName() throws {
    let line = Lines.postgres("oak", 40, "LOG:  started streaming WAL from primary at 0/4000000 on timeline 1")
    #expect(try Self.placement(of: "oak", in: Self.calm + [line]) == .own)
  }

  @Test func aBackendIsPlacedByItsServers() throws {
    let (own, other) = (Self.check(30, "maple/pg1"), Self.check(40, "cedar/onyx1"))
    #expect(try Self.placement(of: "maple", in: Self.calm + [own, other]) == .own)
    #expect(try Self.placement(of: "cedar", in: Self.calm + [own, other]) == .foreign)
    #expect(try Self.placement(of: "cedar", in: Self.calm + [other]) == .unplaced)
  }

  @Test func aLossDuringAFailoverTiesABackendOnlyWithAGainAfterIt() throws {
    let loss = Lines.failover + [Self.check(38, "cedar/onyx")]
    #expect(try Self.placement(of: "cedar", in: loss) == .unplaced)
    #expect(try Self.placement(of: "cedar", in: loss + [Self.check(63, "cedar/opal", isUp: true)]) == .own)
  }

  @Test func parallelProxiesStopWritesOnlyTogether() throws {
    let first = [Self.check(30, "rw/pg1", in: "lb1"), Self.check(90, "rw/pg1", isUp: true, in: "lb1")]
    let second = [Self.check(50, "rw/pg1", in: "lb2"), Self.check(70, "rw/pg1", isUp: true, in: "lb2")]
    let losses = try Observations(Self.calm + first + second).tracks.routes.withoutServer
    #expect(losses.map { [$0.window.from.second, $0.window.to?.second] } == [[50, 70]])
  }
}
