@testable import Live
import Model
import Testing

@Suite("The routine lines of a backlog are folded")
struct BacklogTests {
  private static let log: [UInt8] = {
    var log = CalmLog(seconds: 15_000)
    log.add("ERROR: Error communicating with DCS", to: "pg2", at: 9003)
    return log.bytes(in: 0..<15_000)
  }()

  private func read(tellsAllEvents: Bool) -> (told: [LiveEvent], state: LiveState) {
    var run = LiveRun { $0.tellsAllEvents = tellsAllEvents }
    run.feed(Self.log, thenWait: 2)
    return (run.events, run.analysis.state)
  }

  @Test func tellsTheSameWithFewerEvents() {
    let (folded, whole) = (read(tellsAllEvents: false), read(tellsAllEvents: true))
    #expect(whole.told.count == 3001 && folded.told.count < 1500)
    #expect(folded.state.events == whole.state.events)
    #expect(folded.told.filter { !$0.isRoutine } == whole.told.filter { !$0.isRoutine })
    #expect(folded.state.latest == whole.state.latest)
    #expect(folded.state.report != nil && folded.state.report?.verdict == whole.state.report?.verdict)
  }

  @Test func tellsALaterRoutineLineAtOnce() {
    var run = LiveRun()
    run.feed(Self.log)
    run.feed(CalmLog(seconds: 15_010).bytes(in: 15_000..<15_010))
    #expect(run.events.map(\.event.line).suffix(2) == [3002, 3003])
  }
}
