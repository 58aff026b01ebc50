import Model
import Reporting
import TestSupport
import Testing

/// A failover in which a client is the only writer, and its last `lost` commits do not reach the standby.
struct LossyFailover: CustomTestStringConvertible {
  var lost: Int
  /// Seconds between two writes.
  var pace = 1.0
  /// By how many seconds the client's clock is ahead.
  var skew = 0.0
  var framing = "compose"
  var hasWholeSeconds = false
  /// The time of the old primary's last commit.
  var end = 60.0
  var more: [String] = []

  var testDescription: String { "\(lost) lost, pace \(pace), skew \(skew), \(framing), seconds \(hasWholeSeconds)" }

  var lines: [String] {
    let replayed = (ScenarioLog.start + (end - Double(lost) * pace)).rfc3339.replacing("T", with: " ").dropLast()
    let client = "^\(skew) shop-1 \(hasWholeSeconds ? "monitor" : "app")"
    return [
      "0..\(end)/10 pg1 patroni no action. I am (pg1), the leader with the lock",
      "1..\(end + 21)/10 pg2 patroni no action. I am (pg2), a secondary, and following a leader (pg1)",
      "0.003..\(end + 0.004)/\(pace)\(client) insert ok id={n}",
      "\(end + 0.01) - raw pg1 exited with code 137",
      "\(end + 1)..\(end + 30)/1\(client):ERROR insert failed: server closed the connection unexpectedly",
      "\(end + 30.3) pg2 patroni promoted self to leader by acquiring session lock",
      "\(end + 30.4) pg2 postgres last completed transaction was at log time \(replayed)+00",
      "\(end + 30.6) pg2 postgres database system is ready to accept connections",
      "\(end + 31)..\(end + 45)/\(pace)\(client) insert ok id={n}",
      "\(end + 32)..\(end + 42)/10 pg2 patroni no action. I am (pg2), the leader with the lock",
    ] + more
  }

  func report() throws -> Report {
    try Scenario(file: "", title: "", expectations: [("framing", framing)], lines: lines).report()
  }

  func lostWrites() throws -> LostWrites { try #require(report().incidents.last).impact.lostWrites }
  func screen() throws -> String { try terminal(report(), options: TerminalOptions(width: 600, isBrief: true)) }
}

@Suite("The log gives a count of each client's lost writes")
struct LoggedLossTests {
  private static let variants = [0, 1, 2, 39].flatMap { lost in
    ["compose", "files"].flatMap { framing in
      [-2, 0, 2].map { LossyFailover(lost: lost, skew: $0, framing: framing) }
        + [0.2, 0.04].map { LossyFailover(lost: lost * 3, pace: $0, framing: framing) }
        + [1, 0.25].map { LossyFailover(lost: lost, pace: $0, framing: framing, hasWholeSeconds: true) }
    }
  }

  @Test("The range holds the truth, and is no wider than the clocks make it", arguments: variants)
  func range(_ failover: LossyFailover) throws {
    let logged = try #require(failover.lostWrites().ofLoggedClients)
    let upper = try #require(logged.upper)
    #expect(logged.lower <= failover.lost && failover.lost <= upper)
    let delayOfLine = 0.3
    let doubt = delayOfLine + (failover.framing == "files" ? 4 : 0) + (failover.hasWholeSeconds ? 1 : 0)
    #expect(Double(upper - logged.lower) <= doubt / failover.pace + 2)
  }

  @Test func onlyWriter() throws {
    let failover = LossyFailover(lost: 39)
    #expect(try failover.screen().contains("Probably 39 writes of shop-1, confirmed from 10:00:22 to 10:01:00."))
    let client = try #require(failover.lostWrites().ofLoggedClients?.clients.first)
    #expect(client.first?.text.hasSuffix("id=122") == true && client.last?.text.hasSuffix("id=160") == true)
    #expect(try failover.report().plan?.map(\.code) == [.salvageDivergedWrites, .restartMember])
    #expect(try LossyFailover(lost: 0).screen().contains(#"Client "shop-1" lost no writes. Unknown for other"#))
  }

  @Test func eachClientHasItsCount() throws {
    let billing = [
      "0.5..58.5/2 billing app insert ok id={n}",
      "61..89/2 billing app:ERROR insert failed: server closed the connection unexpectedly",
      "93..105/2 billing app insert ok id={n}",
    ]
    let screen = try LossyFailover(lost: 10, more: billing).screen()
    #expect(
      screen.contains("Probably 10 writes of shop-1 and 5 writes of billing, confirmed from 10:00:50"),
      "\(screen)"
    )
  }

  @Test func everyKindOfWriteCounts() throws {
    let others = ["58.4 shop-1 app updated customer 7", "59.4 shop-1 app deleted cart 7"]
    #expect(try LossyFailover(lost: 5, more: others).lostWrites().lower == 7)
  }

  @Test func clientThatWritesInBursts() throws {
    let bursts = (1...4).map { "0.\($0)..56/5 shop-1 app insert ok id={n}" }
    let lost = try LossyFailover(lost: 2, pace: 5, more: bursts).lostWrites()
    #expect((9...10).contains(lost.lower ?? 0) && (10...11).contains(lost.upper ?? 0), "\(lost)")
  }

  @Test func clockThatIsShownToBeBehind() throws {
    let logged = try #require(LossyFailover(lost: 4, skew: -5, framing: "files").lostWrites().ofLoggedClients)
    #expect(logged.upper ?? 0 >= 4 && logged.clients[0].last?.text.hasSuffix("id=160") == true, "\(logged)")
  }

  @Test func foldedLinesCount() throws {
    let logged = try #require(LossyFailover(lost: 1000, pace: 0.25, end: 600).lostWrites().ofLoggedClients)
    #expect((940...1000).contains(logged.lower) && (1000...1060).contains(logged.upper ?? 0), "\(logged)")
  }

  @Test func logThatBeginsAfterTheForkGivesALowerBound() throws {
    #expect(try LossyFailover(lost: 100).screen().contains("Probably at least 61 writes of shop-1"))
  }

  @Test func noneOfThisClientBesideDiscardedWAL() throws {
    let screen = try LossyFailover(lost: 0, more: Self.discardedWAL).screen()
    #expect(screen.contains(/Possibly\. .*WAL.* Client "shop-1" lost no writes\./), "\(screen)")
  }

  @Test func synchronousModeIsNoProofBesideDiscardedCommits() throws {
    let synchronous = ["5 pg1 patroni Synchronous standby status assigned to ['pg2']"]
    let rewind = ["100 pg1 raw pg_rewind: servers diverged at WAL location 0/3000000 on timeline 1"]
    #expect(try LossyFailover(lost: 0, more: synchronous).lostWrites().scope == .allClients)
    #expect(try LossyFailover(lost: 0, more: synchronous + rewind).lostWrites().verdict == .unknown)
    #expect(try LossyFailover(lost: 0, more: synchronous + Self.discardedWAL).lostWrites().verdict == .possible)
    #expect(try LossyFailover(lost: 5, more: synchronous).lostWrites().lower == 5)
  }

  @Test func fallingRowCount() throws {
    let reads = [(59, 10), (95, 7)].map {
      "\($0) monitor monitor READ: Total records=\($1), Latest: ID=\($1), Data='x'"
    }
    let failover = LossyFailover(lost: 0, more: reads)
    #expect(
      try failover.screen().contains("Probably at least 3 confirmed writes. A client's row count fell from 10 to 7")
    )
    #expect(try failover.report().plan?.first?.code == .salvageDivergedWrites)
  }

  private static let discardedWAL = [
    "100 pg1 patroni Local timeline=1 lsn=0/3001000",
    "101 pg1 raw pg_rewind: servers diverged at WAL location 0/3000000 on timeline 1",
  ]
}
