import Foundation
import TestSupport
import Testing

/// What a run leaves to the next one.
@Suite("tail: restarts", .slow)
struct TailRestartTests {
  /// The recorded failover up to the return of the old primary.
  private static func lines() throws -> [String] {
    let comeback = """
      pg1        | 2025-08-10 21:58:20.000 UTC [50] LOG:  started streaming WAL from primary at 0/4000000 on timeline 3
      pg1        | 2025-08-10 21:58:25,000 INFO: no action. I am (pg1), a secondary, and following a leader (pg2)
      pg1        | 2025-08-10 21:58:45,000 INFO: no action. I am (pg1), a secondary, and following a leader (pg2)
      """
    return (try Repository.text(failover) + comeback).split(separator: "\n").map { $0 + "\n" }
  }

  /// A cluster whose log is written in parts, and a program that notes how it is called.
  private struct Scene: ~Copyable {
    let scratch: ScratchDirectory
    let program: String

    init() throws {
      let directory = try ScratchDirectory()
      let page = try directory.writeProgram(
        "#!/bin/sh\necho \"$FAILSCOPE_ACTION $FAILSCOPE_INCIDENT\" >> '\(directory.path("calls"))'\n",
        to: "page"
      )
      _ = try directory.write("", to: "logs/cluster.log")
      program = page
      scratch = directory
    }

    func append(_ lines: some Sequence<String>) throws {
      let file = try FileHandle(forWritingTo: URL(fileURLWithPath: scratch.path("logs/cluster.log")))
      try file.seekToEnd()
      try file.write(contentsOf: Data(lines.joined().utf8))
      try file.close()
    }

    func start() throws -> RunningProgram {
      try RunningProgram(
        ["tail", "--state-dir", scratch.path("state"), "--exec", program, scratch.path("logs")],
        hasInput: false
      )
    }

    var calls: [String] {
      let text = (try? String(contentsOfFile: scratch.path("calls"), encoding: .utf8)) ?? ""
      return text.split(separator: "\n").map(String.init)
    }
  }

  @Test(
    "another spelling of a path is the same log, and a new receiver hears of the open incident",
    arguments: ["", "/cluster.log"]
  )
  func respelt(file: String) throws {
    let scene = try Scene()
    let lines = try Self.lines()
    try scene.append(lines[..<60])
    let state = ["tail", "--state-dir", scene.scratch.path("state"), "--exec"]
    var run = try RunningProgram(state + ["true", scene.scratch.path("logs") + file], hasInput: false)
    #expect(run.waitFor("INCIDENT OPENED") && run.end(SIGTERM) == 0)
    run = try RunningProgram(state + [scene.program, scene.scratch.url.path + "/./logs" + file], hasInput: false)
    let isTold = run.waitUntil { scene.calls.first?.hasPrefix("opened") == true }
    try scene.append(lines[60...])
    #expect(isTold && run.waitFor("INCIDENT CLOSED"))
  }

  @Test("an incident that outlives a run is reported once, and ends once", arguments: [SIGTERM, SIGKILL])
  func incident(end: Int32) throws {
    let scene = try Scene()
    let lines = try Self.lines()
    let parts = [(0..<60, "OPENED", end), (60..<100, "REVISED", end), (100..<lines.count, "CLOSED", SIGTERM)]
    for (part, word, signal) in parts {
      let run = try scene.start()
      try scene.append(lines[part])
      #expect(run.waitFor("INCIDENT \(word)"))
      // The end is held back for half a minute.
      let isTold = run.waitUntil(seconds: 60) { scene.calls.last?.hasPrefix(word == "CLOSED" ? "closed" : "") == true }
      #expect(isTold)
      // A program that is killed before it has noted a delivery repeats it.
      Thread.sleep(forTimeInterval: 1)
      #expect(run.end(signal) == (signal == SIGKILL ? -SIGKILL : 0))
      #expect(run.errors.isEmpty)
    }
    let calls = scene.calls
    #expect(Set(calls.map { $0.split(separator: " ").last }).count == 1)
    #expect(calls.first?.hasPrefix("opened") == true)
    #expect(calls.last?.hasPrefix("closed") == true)
    #expect(calls.count { $0.hasPrefix("opened") } == 1)
    #expect(calls.count { $0.hasPrefix("closed") } == 1)
    let before = calls.count
    let run = try scene.start()
    Thread.sleep(forTimeInterval: 1)
    #expect(run.end(SIGTERM) == 0)
    #expect(scene.calls.count == before)
  }

  @Test("an incident keeps its key if the lines of the last run are lost")
  func lostLines() throws {
    let scene = try Scene()
    let lines = try Self.lines()
    try scene.append(lines[..<60])
    var run = try scene.start()
    let isTold = run.waitUntil(seconds: 60) { !scene.calls.isEmpty }
    #expect(isTold && run.end(SIGTERM) == 0)
    try FileManager.default.removeItem(atPath: scene.scratch.path("state/lines"))
    run = try scene.start()
    try scene.append(lines[60...])
    #expect(run.waitFor("INCIDENT CLOSED", seconds: 60) && run.end(SIGTERM) == 0)
    #expect(
      !run.output.contains("INCIDENT OPENED") && Set(scene.calls.map { $0.split(separator: " ").last }).count == 1
    )
  }

  @Test("nobody is paged for an outage whose end is far down in the old lines")
  func history() throws {
    let scene = try Scene()
    let lines = try Self.lines()
    let noise = "pg2        | 2025-08-10 21:57:45.000 UTC [77] LOG:  statement: SELECT 1\n"
    try scene.append(lines[..<60] + repeatElement(noise, count: 300_000) + lines[60...])
    let run = try RunningProgram(
      ["tail", "--from", "beginning", "--exec", scene.program, scene.scratch.path("logs")],
      hasInput: false
    )
    #expect(run.waitFor("INCIDENT CLOSED", seconds: 120) && run.end(SIGTERM) == 0)
    #expect(scene.calls.isEmpty)
  }

  @Test("a state that cannot be read is named and set aside")
  func unreadable() throws {
    let scene = try Scene()
    for text in ["", "{", "{\"schema\":\"failscope.state/9\"}"] {
      _ = try scene.scratch.write(text, to: "state/incidents/a.json")
      _ = try scene.scratch.write("other\(String(repeating: " format", count: 9))", to: "state/lines/0000000001.lines")
      let run = try scene.start()
      let isNamed = run.waitUntil {
        run.errors.contains("a.json.unreadable") && run.errors.contains(".lines cannot be read")
      }
      #expect(isNamed)
      #expect(run.end(SIGTERM) == 0)
      #expect(FileManager.default.fileExists(atPath: scene.scratch.path("state/incidents/a.json.unreadable")))
    }
  }

  @Test("two runs cannot use one state")
  func lock() throws {
    let scene = try Scene()
    let run = try scene.start()
    let isThere = run.waitUntil { FileManager.default.fileExists(atPath: scene.scratch.path("state/lock")) }
    #expect(isThere)
    let second = try failscope(["tail", "--state-dir", scene.scratch.path("state"), scene.scratch.path("logs")])
    #expect(second.status == 1)
    #expect(second.errors.contains("another failscope"))
    #expect(run.end(SIGTERM) == 0)
  }

  @Test("programs that were started end with failscope")
  func programs() throws {
    let scratch = try ScratchDirectory()
    let program = try scratch.writeProgram(
      "#!/bin/sh\nsleep 300 &\necho $$ $! > '\(scratch.path("pids"))'\nwait\n",
      to: "page"
    )
    let run = try RunningProgram(["tail", "--exec", program, failover])
    var ids: [pid_t] = []
    let isStarted = run.waitUntil {
      let text = (try? String(contentsOfFile: scratch.path("pids"), encoding: .utf8)) ?? ""
      ids = text.split(whereSeparator: \.isWhitespace).compactMap { pid_t($0) }
      return ids.count == 2
    }
    try #require(isStarted)
    kill(run.process.processIdentifier, SIGTERM)
    #expect(run.waitFor("END"))
    #expect(run.end(SIGTERM) == 0)
    let isGone = run.waitUntil(seconds: 3) {
      ids.allSatisfy { id in
        let state = (try? String(contentsOfFile: "/proc/\(id)/stat", encoding: .utf8)) ?? ") Z"
        return state.split(separator: ")").last?.split(separator: " ").first == "Z"
      }
    }
    #expect(isGone)
    #expect(run.errors.contains("not delivered"))
  }

  @Test("a bundle for each incident gives its report when the log is gone")
  func bundles() throws {
    let scene = try Scene()
    try scene.append(try Self.lines())
    let run = try RunningProgram(
      ["tail", "--from", "beginning", "--bundle-dir", scene.scratch.path("bundles"), scene.scratch.path("logs")],
      hasInput: false
    )
    #expect(run.waitFor("INCIDENT CLOSED"))
    #expect(run.end(SIGTERM) == 0)
    #expect(run.errors.isEmpty)
    try FileManager.default.removeItem(atPath: scene.scratch.path("logs"))
    let names = try FileManager.default.contentsOfDirectory(atPath: scene.scratch.path("bundles"))
    let bundles = names.filter { $0.hasSuffix(".tar.zst") }
    #expect(bundles.count == 1)
    let report = try failscope(["analyze", scene.scratch.path("bundles/\(try #require(bundles.first))")])
    #expect(report.output.contains("Failover pg1 → pg2"))
  }

  @Test("a file that cannot be read is named in /healthz and in the metrics")
  func obstacles() throws {
    let scratch = try ScratchDirectory()
    let port = 40_000 + Int(getpid()) % 20_000
    let run = try RunningProgram(["tail", "--metrics", "\(port)", scratch.path("missing.log")], hasInput: false)
    var (health, metrics) = ("", "")
    let isNamed = run.waitUntil {
      health = ShellText.of("curl --silent http://127.0.0.1:\(port)/healthz")
      metrics = ShellText.of("curl --silent http://127.0.0.1:\(port)/metrics")
      return health.contains("missing.log cannot be read: no such file or directory\n")
    }
    #expect(isNamed)
    #expect(health.hasPrefix("ok\n"))
    #expect(metrics.contains("failscope_source_unreadable{source=\"\(scratch.path("missing.log"))\"} 1\n"))
    #expect(run.end(SIGTERM) == 0)
  }
}

/// What a shell command prints.
private enum ShellText {
  static func of(_ command: String) -> String {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/sh")
    process.arguments = ["-c", command]
    let pipe = Pipe()
    process.standardOutput = pipe
    guard (try? process.run()) != nil else { return "" }
    return String(decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
  }

}
