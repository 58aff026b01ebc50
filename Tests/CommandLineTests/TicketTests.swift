import Foundation
import TestSupport
import Testing

@Suite("The manual's recipe files one ticket for one failover", .slow)
struct TicketTests {
  /// Runs the recipe as it is printed, with a `docker` that has the given lines.
  private struct Desk: ~Copyable {
    let scratch: ScratchDirectory
    let recipe: String

    init() throws {
      let page = try Repository.text("docs/sharing.md").split(separator: "\n")
      let line = page.first { $0.contains("| file-tickets ") }
      let found = String(try #require(line))
      let folder = try ScratchDirectory()
      _ = try folder.writeProgram("#!/bin/sh\ncat log\n", to: "docker")
      _ = try folder.writeProgram("#!/bin/sh\necho \"$*\" >> calls\n[ ! -e away ]\n", to: "ticket")
      _ = try folder.write("", to: "calls")
      recipe = found
      scratch = folder
    }

    @discardableResult func run(on lines: some Sequence<String>) throws -> Int32 {
      _ = try scratch.write(lines.map { $0 + "\n" }.joined(), to: "log")
      let programs = BuiltProgram.executable.deletingLastPathComponent().path
      let script = "PATH=$0:$1:$PWD/Examples:$PATH; cd \"$0\" && \(recipe)"
      return try runTool(["sh", "-c", script, scratch.url.path, programs]).status
    }

    func calls() throws -> [(name: Substring, status: Substring, title: Substring)] {
      try String(contentsOfFile: scratch.path("calls"), encoding: .utf8).split(separator: "\n").map {
        let words = $0.split(separator: " ", maxSplits: 2)
        return (words[0], words[1], words[2])
      }
    }
  }

  /// Each line with the latest second of the day that has been printed so far.
  private func timed(_ lines: [String]) -> [(second: Int, line: String)] {
    let pattern = #/[ T\[](\d\d):(\d\d):(\d\d)/#
    var latest = 0
    return lines.map { line in
      if let time = line.prefix(60).firstMatch(of: pattern) {
        latest = max(latest, [time.1, time.2, time.3].reduce(0) { $0 * 60 + (Int($1) ?? 0) })
      }
      return (latest, line)
    }
  }

  private func cuts(of name: String, every step: Int) throws -> [[String]] {
    let recording = try Recording(name)
    let lines = timed(recording.lines)
    // Writes fail until proxy and pooler have found the new cluster.
    let working = Int(recording.observed.from) % 86_400 + 15
    return stride(from: working + step, to: lines[lines.count - 1].second + step, by: step).map { end in
      lines.prefix { $0.second <= end }.map(\.line)
    }
  }

  @Test(arguments: ["seed-8737", "seed-1", "seed-24"], [4, 60]) func growingLog(name: String, step: Int) throws {
    let desk = try Desk()
    for lines in try cuts(of: name, every: step) { try desk.run(on: lines) }
    let calls = try desk.calls()
    #expect(Set(calls.map(\.name)).count == 1, "\(calls)")
    // The proxy's lines have no times, so a cut may have them before those of the members.
    let dated = calls.filter { !$0.title.hasSuffix("at an unknown time") }
    #expect(step == 60 || dated.first?.status == "ongoing", "\(calls)")
    #expect(calls.last?.status == "resolved", "\(calls)")
  }

  @Test func incidentWithoutTime() throws {
    let desk = try Desk()
    let lines = try cuts(of: "seed-8737", every: 4)[0]
    for _ in 0..<2 { try desk.run(on: lines) }
    #expect(try desk.calls().map(\.title) == ["The proxy lost its last server for writes once, at an unknown time"])
  }

  @Test func logThatLosesItsStart() throws {
    let desk = try Desk()
    let lines = try Recording("seed-8737").lines
    for lost in stride(from: 0, to: lines.count, by: 50) { try desk.run(on: lines.dropFirst(lost)) }
    let calls = try desk.calls()
    #expect(calls.map(\.status) == ["resolved"], "\(calls)")
  }

  @Test("A ticket stays open until its lost member logs again", arguments: [false, true])
  func deadMember(hasOldState: Bool) throws {
    func nextDay(_ members: [String]) -> [String] {
      (0..<6).flatMap { round in
        members.map { name in
          let role = name == "pg2" ? "the leader with the lock" : "a secondary, and following a leader (pg2)"
          return "\(name) | 2025-08-12 09:00:\(round)0,000 INFO: no action. I am (\(name)), \(role)"
        }
      }
    }
    let desk = try Desk()
    try desk.run(on: try Repository.text(failover).split(separator: "\n").map(String.init))
    if hasOldState {
      let state = try String(contentsOfFile: desk.scratch.path("tickets.json"), encoding: .utf8)
      _ = try desk.scratch.write(state.replacing("\"lost\"", with: "\"unused\""), to: "tickets.json")
    }
    try desk.run(on: nextDay(["pg2", "pg3"]))
    let whileDead = try desk.calls().map(\.status)
    try desk.run(on: nextDay(["pg1", "pg2"]))
    let afterReturn = try desk.calls().map(\.status)
    #expect(whileDead == ["degraded"])
    #expect(afterReturn == ["degraded", "resolved"])
  }

  @Test func failuresLoseAndCloseNothing() throws {
    let desk = try Desk()
    let lines = try Repository.text(failover).split(separator: "\n").map(String.init)
    let away = try desk.scratch.write("", to: "away")
    var statuses = [try desk.run(on: lines)]
    try FileManager.default.removeItem(atPath: away)
    for input in [lines, [], lines] { statuses.append(try desk.run(on: input)) }
    let calls = try desk.calls().map { "\($0.name) \($0.status)" }
    #expect(statuses == [1, 0, 1, 0])
    #expect(calls == ["2025-08-10-1 degraded", "2025-08-10-1 degraded"])
  }
}
