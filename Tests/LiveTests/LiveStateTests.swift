@testable import Analyzer
import Model
import Foundation
@testable import Reading
import Testing
import TestSupport

@testable import Live

@Suite("Analysis passes, memory, and times")
struct LiveStateTests {
  @Test("routine lines are analysed later than notable ones")
  func schedule() {
    var options = LiveOptions(analysis: .init())
    options.interval = 0.1
    options.routineInterval = 1
    var schedule = PassSchedule(options)
    schedule.note(isNotable: false, uptime: 0)
    #expect(schedule.due == 1)
    schedule.note(isNotable: true, uptime: 0.3)
    #expect(schedule.due == 0.3)
    schedule.begin(uptime: 0.3)
    #expect(schedule.due == nil)
    schedule.note(isNotable: true, uptime: 0.31)
    #expect(schedule.due == nil)
    schedule.end(took: 0.05, uptime: 0.35)
    #expect(abs((schedule.due ?? 0) - 0.5) < 1e-9)
  }

  /// Feeds lines as fast as they are taken; a pass ends only when `passLength` pieces have come meanwhile, or when no
  /// more are taken.
  private static func flood(_ run: inout LiveRun, _ pieces: some Sequence<String>, passLength: Int) {
    var pass: AnalysisPass?
    var age = 0
    for piece in pieces {
      age += 1
      if let taken = pass, age >= passLength || run.analysis.isFull {
        _ = run.analysis.endPass(taken.run(), uptime: run.uptime)
        pass = nil
      }
      if pass == nil, run.analysis.isPassDue(uptime: run.uptime) {
        pass = run.analysis.beginPass(uptime: run.uptime)
        age = 0
        if run.analysis.isFull, let taken = pass {
          _ = run.analysis.endPass(taken.run(), uptime: run.uptime)
          pass = nil
        }
      }
      let isFull = run.analysis.isFull
      #expect(!isFull, "a pass has made room")
      run.feed(Array(piece.utf8))
    }
  }

  @Test("lines that come faster than passes, with half of them unknown, pile up nowhere", .slow)
  func flood() throws {
    let limit = 200
    var run = LiveRun { $0.eventLimit = limit }
    let pieces = (0..<600).lazy.map { piece in
      (0..<20).map { line in
        let second = piece * 20 + line
        let clock = [second / 3600, second / 60 % 60, second % 60].map { String(format: "%02d", $0) }
          .joined(separator: ":")
        return """
          monitor    | [2025-08-10 \(clock)] WRITE: ID=\(second), Data='x'
          app        | 2025-08-10 \(clock) request \(second) served, as nobody's parser knows

          """
      }.joined()
    }
    Self.flood(&run, pieces, passLength: 1000)
    let retained = run.analysis.retained
    #expect(retained.events <= limit * 2 + 20)
    #expect(retained.reportedTimes == retained.events)
    #expect(retained.readings <= retained.events * 2 + 10)
    #expect(run.analysis.state.lines == 24_000)
  }

  @Test("memory stays bounded, and incidents out of sight stay in the report")
  func boundedMemory() throws {
    var run = LiveRun {
      $0.eventLimit = 600
      $0.pause = 0
    }
    var lines = 0
    for number in 0..<12 {
      let text = try LongLog.failover(number: number)
      lines += text.count { $0 == "\n" }
      run.feed(Array(text.utf8), thenWait: 1)
      #expect(run.analysis.state.bufferedEvents <= 1000)
    }
    run.finish()
    let incidents = run.analysis.state.report?.incidents ?? []
    #expect(incidents.count == 12)
    #expect(incidents.map(\.startedAt) == incidents.map(\.startedAt).sorted())
    #expect(incidents.map(\.newPrimary) == (0..<12).map { $0.isMultiple(of: 2) ? "pg2" : "pg1" })
    #expect(run.analysis.state.lines == lines)
  }

  @Test("old incidents that are over are archived, and the full report has them as they were", .slow)
  func archivedIncidents() throws {
    func run(wholeIncidents: Int) throws -> LiveState {
      var run = LiveRun {
        $0.eventLimit = 600
        $0.pause = 0
        $0.wholeIncidents = wholeIncidents
        $0.incidentLimit = 10
      }
      for number in 0..<12 { run.feed(Array(try LongLog.failover(number: number).utf8), thenWait: 1) }
      run.finish()
      return run.analysis.state
    }
    let (few, all) = (try run(wholeIncidents: 3), try run(wholeIncidents: 100))
    #expect(all.report?.incidents.count == 12)
    #expect(few.incidents.count < 8)
    #expect(few.report?.incidents.map(\.id) == few.incidents.map(\.incident.id))
    #expect(few.fullReport?.incidents == all.report?.incidents.suffix(10))
    #expect(few.report?.verdict == all.report?.verdict)
    #expect(few.archive.entries.allSatisfy { $0.kind == .failover && $0.outage > 10 })
  }

  @Test("an archived incident is listed once, also if every pass discards events", .slow)
  func archivedBacklog() throws {
    var run = LiveRun { ($0.eventLimit, $0.pause, $0.wholeIncidents) = (600, 0, 1) }
    for first in stride(from: 0, to: 16, by: 4) {
      run.feed(Array(try (first..<first + 4).map { try LongLog.failover(number: $0) }.joined().utf8), thenWait: 1)
    }
    run.finish()
    let ids = try #require(run.analysis.state.fullReport).incidents.map(\.id)
    #expect(ids.count == 16 && Set(ids).count == 16)
  }

  @Test("a source that used to speak and is silent is named until it speaks again")
  func silence() {
    var run = LiveRun()
    func speak(_ second: Int) {
      run.feed(
        Array("pg1  | 2025-08-10 14:\(second / 60 + 10):\(second % 60 + 10).000 UTC [33] LOG:  hello\n".utf8),
        thenWait: 1
      )
    }
    for second in 0..<20 {
      speak(second)
      run.analysis.watchSources(uptime: Double(second), unreadableFiles: [])
    }
    run.analysis.watchSources(uptime: 300, unreadableFiles: [])
    #expect(run.analysis.state.sourceProblems.isEmpty)
    run.analysis.watchSources(
      uptime: 400,
      unreadableFiles: [UnreadableFile(path: "/a.log", reason: "permission denied")]
    )
    #expect(
      run.analysis.state.sourceProblems == [
        "/a.log cannot be read: permission denied", "pg1 has had no line for 6 min",
      ]
    )
    speak(30)
    run.analysis.watchSources(uptime: 401, unreadableFiles: [])
    #expect(run.analysis.state.sourceProblems.isEmpty)
  }

  @Test("a source that has had no line since the start is named, too")
  func silenceFromTheStart() throws {
    var run = LiveRun()
    run.feed(try Log.bytes(Log.switchover), thenWait: 1)
    for uptime in [1.0, 290] {
      run.analysis.watchSources(uptime: uptime, unreadableFiles: [])
      #expect(run.analysis.state.sourceProblems.isEmpty)
    }
    run.analysis.watchSources(uptime: 310, unreadableFiles: [])
    let problems = run.analysis.state.sourceProblems
    #expect(problems.count == 1)
    #expect(problems.first?.hasPrefix("no new line since failscope started: ") == true)
  }

  @Test(
    "a log without a time zone or a date is current if its lines arrive one by one, and old if they came at once",
    arguments: [0.0, 18_000, -7200, 1_754_784_000]
  )
  func clockShift(distance: Double) {
    let start = Instant(rfc3339: "2025-08-10T14:00:00Z") ?? .undated
    var shift = ClockShift()
    for second in 0..<1000 {
      shift.note(start.advanced(bySeconds: Double(second) - distance), now: start.advanced(bySeconds: 1000), uptime: 1)
    }
    #expect(shift.seconds == 0)
    for second in 1000..<1020 {
      let now = start.advanced(bySeconds: Double(second) + 0.5)
      shift.note(now.advanced(bySeconds: -0.5 - distance), now: now, uptime: Double(second))
    }
    #expect(shift.seconds == distance + 0.5)
  }

  @Test("a clock without a zone is corrected, and the correction has a revision")
  func correction() throws {
    var run = LiveRun { $0.pause = 0 }
    let lines = (0..<20).flatMap { second in
      [
        "pg1  | 2025-08-10 14:00:\(String(format: "%02d", second)).000 UTC [33] LOG:  checkpoint complete: wrote 1 buffers (0.0%)",
        "pg1  | 2025-08-10 16:00:\(String(format: "%02d", second)),100 INFO: no action. I am (pg1), the leader with the lock",
      ]
    }
    for line in lines { run.feed(Array((line + "\n").utf8), thenWait: 0.3) }
    run.wait(2)
    run.finish()
    let beats = run.events.filter { $0.event.kind == .agentHeartbeat }
    #expect(beats.contains { $0.revision > 0 })
    let last = try #require(beats.last { $0.revision == 0 })
    #expect(last.at == Instant(rfc3339: "2025-08-10T14:00:19.100Z"))
  }

  @Test("a time of day without a date is placed on the day of the lines around it")
  func midnight() {
    var clock = LineClock()
    func event(_ stamp: Stamp) -> Event {
      Event(
        kind: .clientWriteSucceeded,
        source: SourceID(0),
        line: 1,
        arrival: 0,
        stamp: stamp,
        component: Component(name: "monitor", role: .client),
        message: "m",
        text: ""
      )
    }
    let evening = Stamp(milliseconds: Instant(rfc3339: "2025-08-10T23:59:59Z")?.milliseconds ?? 0, zoneOffset: 0)
    _ = clock.instant(of: event(evening), input: 0)
    let afterMidnight = Stamp(milliseconds: 1000, missing: .date, resolution: 1000)
    #expect(clock.instant(of: event(afterMidnight), input: 0) == Instant(rfc3339: "2025-08-11T00:00:01Z"))
  }

  @Test("a line dated in the future does not stop the clock, and a handed-over backlog does not turn it back")
  func presentTime() {
    let start = Instant(milliseconds: 1_754_860_000_000)
    func at(_ seconds: Double) -> Instant { start.advanced(bySeconds: seconds) }
    var present = LogTime()
    for second in [0, 1, 1e9, 2, 0.5, 1e9, 3] { present.note(at(second)) }
    #expect(present.instant == at(3))
    for second in 0..<40 { present.note(at(-90_000 + Double(second))) }
    #expect(present.instant == at(3))
    // A log that stood still for a day goes on.
    for second in [86_400.0, 86_401] { present.note(at(second)) }
    #expect(present.instant == at(86_401))
    // A first line that was wrong is believed only until others say otherwise.
    var wrong = LogTime()
    for second in [1e9, 1, 2] { wrong.note(at(second)) }
    #expect(wrong.instant == at(2))
  }

  @Test("a client's line dated in the future does not move the clock")
  func futureClient() throws {
    var run = LiveRun { $0.pause = 0 }
    for second in 10..<40 {
      run.feed(Array("monitor  | [2025-08-10 21:57:\(second)] WRITE: ID=\(second), Data='x'\n".utf8), thenWait: 0.1)
      if second == 20 { run.feed(Array("monitor  | [2099-08-10 21:57:20] WRITE: ID=7, Data='x'\n".utf8)) }
    }
    #expect(run.analysis.state.latest == Instant(rfc3339: "2025-08-10T21:57:39Z"))
  }

  @Test("the first lines are reported at once, and not again when their framing is settled")
  func firstLines() throws {
    var run = LiveRun()
    let lines = try Log.lines(Log.switchover)
    for line in lines.prefix(150) { run.feed(line, thenWait: 0.01) }
    let reported = run.events.filter { $0.revision == 0 }
    #expect(Set(reported.map { "\($0.event.line) \($0.event.message)" }).count == reported.count)
    #expect(reported.first?.event.line ?? 0 < 20)
  }
}

@Suite("The ledger of incidents")
struct IncidentLedgerTests {
  private func incident(_ id: String, from: Double, to: Double?, kind: IncidentKind = .replicaOutage) throws -> Incident
  {
    var run = LiveRun()
    run.feed(try Log.bytes(Log.failover))
    run.finish()
    var incident = try #require(run.analysis.state.incidents.first?.incident)
    incident.id = id
    incident.kind = kind
    incident.startedAt = Instant(milliseconds: Int64(from * 1000))
    incident.endedAt = to.map { Instant(milliseconds: Int64($0 * 1000)) }
    incident.status = to == nil ? .ongoing : .resolved
    return incident
  }

  private func actions(_ messages: [LiveMessage]) -> [String] {
    messages.compactMap { message in
      guard case .incident(let notice) = message else { return nil }
      return "\(notice.action.rawValue) \(notice.incident.id) \(notice.incident.revision)"
    }
  }

  @Test("opened, revised, closed")
  func life() throws {
    var tracker = IncidentTracker()
    #expect(actions(tracker.update(with: [try incident("a", from: 10, to: nil)])) == ["opened a 1"])
    #expect(actions(tracker.update(with: [try incident("a", from: 10, to: nil)])) == [])
    #expect(actions(tracker.update(with: [try incident("b", from: 9, to: nil, kind: .failover)])) == ["revised a 2"])
    #expect(actions(tracker.update(with: [try incident("b", from: 9, to: 60, kind: .failover)])) == ["closed a 3"])
    #expect(tracker.incidents.map(\.isClosed) == [true])
  }

  @Test("an incident that turns out to be part of another one is taken back")
  func merged() throws {
    var tracker = IncidentTracker()
    let both = [try incident("a", from: 10, to: 20), try incident("b", from: 40, to: nil)]
    #expect(actions(tracker.update(with: both)) == ["opened a 1", "closed a 2", "opened b 1"])
    #expect(actions(tracker.update(with: [try incident("a", from: 10, to: nil)])) == ["revised a 3", "closed b 2"])
    #expect(tracker.incidents[1].isWithdrawn)
    #expect(tracker.incidents[1].mergedInto == "a")
  }

  @Test("two at a time stay two")
  func two() throws {
    var tracker = IncidentTracker()
    let both = [try incident("a", from: 10, to: nil), try incident("b", from: 12, to: nil, kind: .poolerOutage)]
    #expect(actions(tracker.update(with: both)).count == 2)
    #expect(actions(tracker.update(with: both)).isEmpty)
    #expect(tracker.incidents.map(\.id) == ["a", "b"])
  }

  @Test("an incident whose end was not seen is not taken for the next one of its kind")
  func unseenEnd() throws {
    var tracker = IncidentTracker()
    #expect(
      actions(tracker.update(with: [try incident("a", from: 1010, to: nil, kind: .routingOutage)])) == ["opened a 1"]
    )
    let later = [
      try incident("b", from: 1000, to: 1100, kind: .failover),
      try incident("c", from: 1300, to: nil, kind: .routingOutage),
    ]
    #expect(actions(tracker.update(with: later)) == ["closed a 2", "opened c 1"])
  }

  @Test("of what began before the boundary only the end is news, and what the report leaves out is forgotten")
  func archive() throws {
    var tracker = IncidentTracker()
    let (old, lasting) = (try incident("a", from: 1000, to: 1010), try incident("b", from: 2000, to: nil))
    #expect(actions(tracker.update(with: [old, lasting])) == ["opened a 1", "closed a 2", "opened b 1"])
    #expect(tracker.update(with: [old, lasting], settledBefore: Instant(milliseconds: 3_000_000)).isEmpty)
    // It is no part of the lasting one, although it overlaps.
    let new = try incident("c", from: 4000, to: 4010)
    #expect(actions(tracker.update(with: [old, lasting, new])) == ["opened c 1", "closed c 2"])
    let ended = try incident("b", from: 2000, to: 5000)
    #expect(actions(tracker.update(with: [ended, new])) == ["closed b 2"])
    #expect(tracker.incidents.map(\.id) == ["b", "c"])
  }

  @Test("a page is resolved even if the report has no room for its incident any more")
  func overflow() throws {
    var tracker = IncidentTracker()
    let boundary = Instant(milliseconds: 3_000_000)
    _ = tracker.update(with: [try incident("a", from: 1000, to: nil)], settledBefore: boundary)
    #expect(actions(tracker.update(with: [], settledBefore: boundary)) == ["closed a 2"])
    #expect(tracker.incidents.isEmpty)
  }
}

extension IncidentTracker {
  fileprivate mutating func update(with reported: [Incident]) -> [LiveMessage] {
    update(with: reported, settledBefore: Instant(milliseconds: .min))
  }
}
