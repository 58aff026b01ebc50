import Diagnosis
@testable import Live
import Model
import Reading
import Reporting
import TestSupport
import Testing

@Suite("The screen as time passes")
struct CurrentScreenTests {
  private let size = ScreenSize(columns: 80, rows: 24)

  /// With single blanks, wherever the rows break.
  private func words(_ state: LiveState, _ view: ViewState = ViewState()) -> String {
    ScreenTests.text(state, view, size).replacing(/\d\d:\d\d:\d\d UTC\n/, with: "").replacing(/\s+/, with: " ")
  }

  @Test("without a new line, the detection grows and the lock runs out")
  func growing() throws {
    var state = try ScreenTests.state(at: .lockExpiring)
    for (time, length, lock) in [("57:40", "17", "expires in about 11 s"), ("57:55", "32", "should have expired")] {
      state.now = Instant(rfc3339: "2025-08-10T21:\(time).629Z")
      #expect(words(state).firstMatch(of: /▶ detection\D+(\d+)/)?.1 == length[...])
      #expect(words(state).contains("pg1's lock \(lock) if ttl is 30 s"))
    }
    state.now = Instant(rfc3339: "2025-08-10T23:00:00Z")
    #expect(words(state).firstMatch(of: /▶ detection\D+(\d+)/)?.1 == "13")
    #expect(words(state).hasPrefix("OLD") && !words(state).contains("expires in"))
  }

  @Test("a new outage takes the place of the chosen incident, with its timeline in view")
  func turning() throws {
    var run = LiveRun { $0.pause = 0 }
    var view = ViewState()
    run.feed(Array(try (0..<14).map(LongLog.failover).joined().utf8), thenWait: 1.5)
    view.follow(run.analysis.state)
    _ = view.press(.character("n"), in: run.analysis.state, on: size)
    view.follow(run.analysis.state)
    #expect(words(run.analysis.state, view).contains(/10:00:43 pg2 takes over/))
    _ = view.press(.character("i"), in: run.analysis.state, on: size)
    _ = view.press(.pageDown, in: run.analysis.state, on: size)
    run.feed(Array(Log.lines(Array(try LongLog.failover(number: 14).utf8)).prefix(70).joined()), thenWait: 1.5)
    view.follow(run.analysis.state)
    let text = words(run.analysis.state, view)
    #expect(text.hasPrefix("OUTAGE") && text.contains("10:56:43 pg2") && text.contains("▶ promotion"))
  }

  @Test("a step's commands are shown whole and with its risk, or not at all", .slow, arguments: [30, 80], [8, 16, 24])
  func steps(columns: Int, rows: Int) throws {
    var state = try ScreenTests.state(at: .recovered)
    let commands = ["halt-it", "copy-it " + String(repeating: "/a/long/path/to/the/data/directory ", count: 4) + "END"]
    var step = Remedy(code: .salvageDivergedWrites, urgency: .now, summary: "Copy the data.", commands: commands)
    step.risk = "DANGER."
    state.report?.plan = [step, Remedy(code: .restoreDCSMember, urgency: .now, summary: "Go on.", commands: ["go"])]
    let size = ScreenSize(columns: columns, rows: rows)
    for key in [Key.down, .pageDown] {
      var (view, wasShown) = (ViewState(), false)
      for _ in 0..<60 {
        let text = ScreenTests.text(state, view, size)
        if ["halt-it", "copy-it", "/a/long", "END"].contains(where: text.contains) {
          #expect(["DANGER", "halt-it", "END"].allSatisfy { text.contains($0) })
          #expect(text.ranges(of: "data/directory").count == 4)
          wasShown = true
        }
        let before = view
        _ = view.press(key, in: state, on: size)
        if view == before { break }
      }
      #expect(wasShown == (columns == 80 && rows > 8))
    }
  }

  @Test("on a low screen, the first command stands before the explanations")
  func commandInView() throws {
    let state = try ScreenTests.state(at: .recovered)
    #expect(words(state).contains(/pg2 takes over.*failscope check --compose/))
    let tall = ScreenTests.text(state, ViewState(), ScreenSize(columns: 160, rows: 50))
    #expect(tall.contains(/(?s)Cause.*docker start pg1/))
  }

  @Test("an urgent step that is too long for the screen still stands before the explanations")
  func longStepInView() throws {
    var state = try ScreenTests.state(at: .recovered)
    state.report?.plan = [
      Remedy(
        code: .salvageDivergedWrites,
        urgency: .now,
        summary: "Copy the data.",
        commands: (1...12).map { "copy part\($0)" }
      )
    ]
    state.report?.incidents[0].rootCause.explanation = String(repeating: "The cause takes many words. ", count: 15)
    #expect(words(state).contains(/pg2 takes over.*Copy the data/))
  }

  @Test("a new problem is not shown with the cause of an incident that is over")
  func newProblem() throws {
    var state = try lab(before: "05:05:10")
    #expect(words(state).contains("takes over"))
    state.report?.verdict = Verdict(.unknown, "Requests to etcd fail.")
    state.report?.findings = [Finding(code: .dcsUnreachable, severity: .warning, summary: "No etcd.", confidence: 1)]
    state.report?.plan = [Remedy(code: .restoreDCS, urgency: .now, summary: "Restore etcd.")]
    #expect(words(state).contains("Restore etcd.") && !words(state).contains("takes over"))
  }

  /// Recorded in the lab: a kill, a rejoin, a switchover, and the loss of two members of etcd.
  private func lab(before time: String, eventLimit: Int = 20_000) throws -> LiveState {
    let bytes = try FileContents.decompressed(Log.bytes("Tests/CommandLineTests/Followed/four-faults.log.gz"))
    let lines = Log.lines(bytes).prefix { !String(decoding: $0, as: UTF8.self).contains(time) }
    var run = LiveRun { ($0.pause, $0.eventLimit) = (0, eventLimit) }
    for start in stride(from: 0, to: lines.count, by: 500) {
      run.feed(Array(lines.dropFirst(start).prefix(500).joined()), thenWait: 1.5)
    }
    return run.analysis.state
  }

  @Test("a pooler that waits to log in again is the broken link")
  func pooler() throws {
    let state = try lab(before: "05:02:22")
    #expect(words(state).contains("monitor ✗ ── pgbouncer ✗ ── haproxy ✓"))
    #expect(words(state).contains("Give clients a moment to reach pg2"))
    #expect(
      ScreenTests.text(state, ViewState(), ScreenSize(columns: 160, rows: 50)).contains("PgBouncer to connect to pg2")
    )
    #expect(state.outlook?.pendingPhases.values.map(\.name) == [.clientRecovery])
  }

  @Test("trouble with etcd comes before incidents that are over")
  func quorum() throws {
    let text = words(try lab(before: "05:05:30"))
    #expect(text.contains("etcd1 ? etcd2 ✗ etcd3 ✗ no quorum"))
    #expect(!text.contains("takes over"))
  }

  @Test("links stay in the chain when their events are evicted")
  func evicted() throws {
    let text = words(try lab(before: "05:05:10", eventLimit: 200))
    #expect(text.contains("monitor ✓ ── pgbouncer ✓ ── haproxy ✓ ─┬─ pg1 ✓ primary etcd1 ✓ etcd2 ✓ etcd3 ✓"))
  }

  @Test("the chain leaves out what has no log")
  func membersAlone() throws {
    var run = LiveRun { $0.pause = 0 }
    run.feed(Array(try Log.lines(Log.failover).prefix(2).joined()), thenWait: 1.5)
    #expect(ScreenTests.text(run.analysis.state, ViewState(), size).contains("\n\npg1 ✓ primary\npg2 ✓ standby\n\n"))
  }

  @Test("while writes fail, a link that says nothing is not shown as working")
  func silentLinks() throws {
    let text = words(try ScreenTests.state(at: .lockExpiring))
    #expect(text.contains("monitor ✗ ── pgbouncer ? ── haproxy ? ─┬─ pg1 ✗ stopped"))
  }
}
