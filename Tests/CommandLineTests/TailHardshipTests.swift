import Foundation
import TestSupport
import Testing

/// Failures around a live run must neither lose lines nor end the run.
@Suite("tail: hardship", .slow)
struct TailHardshipTests {
  /// A line of the monitor; there are four per second from 10:00:00 on.
  private static func write(_ number: Int) -> String {
    let second = number / 4
    let clock = String(format: "%02d:%02d:%02d", 10 + second / 3600, second / 60 % 60, second % 60)
    return "[2025-08-10 \(clock)] WRITE: ID=\(number), Data='x'\n"
  }

  /// A line as `docker compose logs` prints it; `second` is minutes, seconds and tenths.
  private static func checkpoint(_ number: Int, service: String = "pg1", second: String = "00:00.0") -> String {
    "\(service)  | 2025-08-10T10:\(second)00000000Z 2025-08-10 10:\(second)00 UTC [31] LOG:  "
      + "checkpoint complete: wrote \(number) buffers (0.1%); 0 WAL file(s) added, 0 removed, 0 recycled; "
      + "write=0.1 s, sync=0.0 s, total=0.1 s; sync files=1, longest=0.0 s, average=0.0 s; distance=1 kB, estimate=1 kB"
  }

  private static var checkpoints: Regex<(Substring, Substring)> { /wrote (\d+) buffers/ }
  private static var numbers: Regex<(Substring, Substring)> { /WRITE: ID=(\d+)/ }

  /// Replaces the `docker` program, which failscope finds on the PATH.
  private static func client(_ script: String, in scratch: borrowing ScratchDirectory) throws -> [String: String] {
    _ = try scratch.writeProgram("#!/usr/bin/env bash\n[[ $* == *--follow* ]] || exit 1\n" + script, to: "docker")
    return ["PATH": "\(scratch.url.path):/usr/bin:/bin"]
  }

  private static func contents(_ path: String) -> String { (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }

  // MARK: docker compose

  @Test("no signal leaves docker or its children running", arguments: [SIGINT, SIGTERM, SIGHUP])
  func reaped(number: Int32) throws {
    let scratch = try ScratchDirectory()
    let script = """
      sleep 300 &
      echo "$$ $!" > '\(scratch.path("pids"))'
      echo '\(Self.checkpoint(1))'
      wait
      """
    let run = try RunningProgram(
      ["tail", "--compose", "--format", "ndjson"],
      environment: Self.client(script, in: scratch),
      hasInput: false
    )
    #expect(run.waitFor("server.checkpoint"))
    let ids = Self.contents(scratch.path("pids")).split(whereSeparator: \.isWhitespace).compactMap { pid_t($0) }
    try #require(ids.count == 2)
    #expect(ids.allSatisfy { kill($0, 0) == 0 })
    #expect(run.end(number) == 0)
    let isGone = run.waitUntil(seconds: 3) { ids.allSatisfy { kill($0, 0) != 0 || Self.isZombie($0) } }
    #expect(isGone)
  }

  @Test("a docker that ignores SIGTERM is killed with its children")
  func stubborn() throws {
    let scratch = try ScratchDirectory()
    let script = """
      trap '' TERM INT HUP
      sleep 300 &
      echo "$$ $!" > '\(scratch.path("pids"))'
      echo '\(Self.checkpoint(1))'
      while true; do sleep 1; done
      """
    let run = try RunningProgram(
      ["tail", "--compose", "--format", "ndjson"],
      environment: Self.client(script, in: scratch),
      hasInput: false
    )
    #expect(run.waitFor("server.checkpoint"))
    let ids = Self.contents(scratch.path("pids")).split(whereSeparator: \.isWhitespace).compactMap { pid_t($0) }
    try #require(ids.count == 2)
    #expect(run.end(SIGTERM) == 0)
    let isGone = run.waitUntil(seconds: 3) { ids.allSatisfy { kill($0, 0) != 0 || Self.isZombie($0) } }
    #expect(isGone)
  }

  /// Whether the process has ended, but its parent has not read its status yet, as in containers without an init
  /// process.
  private static func isZombie(_ id: pid_t) -> Bool {
    contents("/proc/\(id)/stat").split(separator: ")").last?.split(separator: " ").first == "Z"
  }

  @Test("if docker is killed under load, every line is reported once")
  func killedUnderLoad() throws {
    let scratch = try ScratchDirectory()
    let count = 3000
    let lines = (0..<count).map { number in
      let second = String(format: "%02d:%02d.%d", number / 600 % 60, number / 10 % 60, number % 10)
      return Self.checkpoint(number, service: "pg\(number % 3)", second: second)
    }
    let log = try scratch.write(lines.joined(separator: "\n") + "\n", to: "log")
    // Prints the log from `--since` on and keeps running, as docker does.
    let script = """
      echo $$ > '\(scratch.path("pid"))'
      since=""
      while [ $# -gt 0 ]; do if [ "$1" = "--since" ]; then since="$2"; fi; shift; done
      awk -v since="$since" '$3 >= since { print; fflush(); if (NR % 40 == 0) system("sleep 0.02") }' '\(log)'
      sleep 300
      """
    let run = try RunningProgram(
      ["tail", "--compose", "--format", "ndjson"],
      environment: Self.client(script, in: scratch),
      hasInput: false
    )
    for share in [500, 1500, 2500] {
      let isThere = run.waitUntil { run.captured(Self.checkpoints).count >= share }
      try #require(isThere)
      let id = try #require(pid_t(Self.contents(scratch.path("pid")).split(whereSeparator: \.isWhitespace).first ?? ""))
      // Once without its children, whose lines still arrive then.
      kill(share == 1500 ? id : -id, SIGKILL)
    }
    let isComplete = run.waitUntil(seconds: 60) { run.captured(Self.checkpoints).count >= count }
    #expect(isComplete)
    #expect(run.end(SIGINT) == 0)
    #expect(run.captured(Self.checkpoints).sorted() == Array(0..<count))
    #expect(run.errors.components(separatedBy: "started again").count >= 3)
  }

  // MARK: Files

  @Test("if files are rotated and truncated under load, every line is reported once, in order")
  func rotation() throws {
    let scratch = try ScratchDirectory()
    let path = try scratch.write("", to: "client.log")
    let run = try RunningProgram(
      ["tail", "--from", "beginning", "--format", "ndjson", path],
      hasInput: false
    )
    let rounds = 9
    let share = 200
    // A file that disappears before the program has opened it is not followed.
    _ = try scratch.write("[2025-08-10 09:59:59] WRITE: ID=999999, Data='x'\n", to: "client.log")
    #expect(run.waitFor("ID=999999,"))
    for round in 0..<rounds {
      let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
      for number in round * share..<(round + 1) * share {
        try file.seekToEnd()
        try file.write(contentsOf: Data(Self.write(number).utf8))
        // A file that is replaced again at once cannot be noticed.
        if number % share == share / 2 { Thread.sleep(forTimeInterval: 0.3) }
      }
      try file.close()
      if round % 3 == 2 {
        // copytruncate loses lines that nobody has read yet.
        let isRead = run.waitUntil { run.captured(Self.numbers).count == 1 + (round + 1) * share }
        try #require(isRead)
        #expect(truncate(path, 0) == 0)
      } else {
        try FileManager.default.moveItem(atPath: path, toPath: scratch.path("client.log.\(round)"))
        _ = try scratch.write("", to: "client.log")
      }
    }
    let isComplete = run.waitUntil { run.captured(Self.numbers).count >= 1 + rounds * share }
    #expect(isComplete)
    #expect(run.end(SIGTERM) == 0)
    #expect(run.captured(Self.numbers) == [999_999] + Array(0..<rounds * share))
  }

  // MARK: Notifications

  @Test("a webhook that never answers does not block the run")
  func hangingWebhook() throws {
    let listener = try SilentListener()
    let hook = "http://127.0.0.1:\(listener.port)/hook"
    let run = try RunningProgram(["tail", failover, "-", "--webhook", hook, "--format", "ndjson"])
    #expect(run.waitFor("\"action\":\"opened\""))
    try run.write(Self.write(1))
    #expect(run.waitFor("ID=1,"))
    let isAsked = run.waitUntil { listener.hasConnection }
    #expect(isAsked)
    // The first signal ends the run, the second one stops waiting for the webhook.
    kill(run.process.processIdentifier, SIGINT)
    #expect(run.waitFor("\"type\":\"end\""))
    #expect(run.end(SIGINT) == 0)
  }

  @Test("a backlog that pauses in an old outage alerts nobody")
  func pausedBacklog() throws {
    let scratch = try ScratchDirectory()
    let program = try scratch.writeProgram("#!/bin/sh\necho called >> '\(scratch.path("calls"))'\n", to: "page")
    func heartbeats(_ minute: Int) -> String {
      (0..<6).map { "pg1 | 2025-08-10 10:\(minute):\($0)0,000 INFO: no action. I am (pg1), the leader with the lock\n" }
        .joined()
    }
    let full =
      "pg1 | 2025-08-10 10:10:55.000 UTC [7] ERROR:  could not extend file \"base/5/1\": No space left on device\n"
    let run = try RunningProgram(["tail", "--exec", program, "--format", "ndjson"])
    try run.write(heartbeats(10) + full)
    #expect(run.waitFor("\"action\":\"opened\""))
    try run.write((11...30).map(heartbeats).joined())
    try run.closeInput()
    #expect(run.wait() == 0)
    #expect(Self.contents(scratch.path("calls")).isEmpty)
  }

  /// Accepts connections, but never answers.
  private final class SilentListener {
    let port: UInt16
    private let descriptor: Int32

    init() throws {
      descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
      var address = sockaddr_in()
      address.sin_family = sa_family_t(AF_INET)
      address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
      var length = socklen_t(MemoryLayout<sockaddr_in>.size)
      let socket = descriptor
      let isBound = withUnsafeMutablePointer(to: &address) { pointer in
        pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { generic in
          bind(socket, generic, length) == 0 && listen(socket, 5) == 0 && getsockname(socket, generic, &length) == 0
        }
      }
      try #require(isBound)
      port = UInt16(bigEndian: address.sin_port)
    }

    deinit { close(descriptor) }

    var hasConnection: Bool {
      var request = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
      return poll(&request, 1, 0) > 0
    }
  }

  /// Whether a test may mount a file system.
  private static let canMount: Bool = {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["unshare", "-m", "mount", "-t", "tmpfs", "none", "/mnt"]
    process.standardError = FileHandle.nullDevice
    guard (try? process.run()) != nil else { return false }
    process.waitUntilExit()
    return process.terminationStatus == 0
  }()

  @Test("a full disk below --report-dir gives a warning and no partial file", .enabled(if: canMount))
  func fullDisk() throws {
    let scratch = try ScratchDirectory()
    for name in ["full", "kept"] {
      try FileManager.default.createDirectory(atPath: scratch.path(name), withIntermediateDirectories: false)
    }
    let log = Repository.root.appendingPathComponent(failover).path
    let script = """
      mount -t tmpfs -o size=24k none '\(scratch.path("full"))' || exit 90
      '\(BuiltProgram.executable.path)' tail --report-dir '\(scratch.path("full"))' < '\(log)'
      status=$?
      cp '\(scratch.path("full"))'/* '\(scratch.path("kept"))' 2> /dev/null
      exit $status
      """
    let process = Process()
    let (output, errors) = (Pipe(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["unshare", "-m", "bash", "-c", script]
    process.standardOutput = output
    process.standardError = errors
    try process.run()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    let complaints = String(decoding: errors.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    #expect(text.contains("END  degraded: "))
    #expect(complaints.contains("no space left"))
    for name in try FileManager.default.contentsOfDirectory(atPath: scratch.path("kept")) {
      #expect(name.hasSuffix(".md") || name.hasSuffix(".json"))
      guard name.hasSuffix(".json") else { continue }
      #expect(
        (try? JSONSerialization.jsonObject(with: Data(contentsOf: URL(fileURLWithPath: scratch.path("kept/\(name)")))))
          != nil
      )
    }
  }

  @Test("--exec works with a program that does not read its input")
  func unreadReport() throws {
    let scratch = try ScratchDirectory()
    let program = try scratch.writeProgram(
      "#!/bin/sh\nexec 0<&-\necho called >> '\(scratch.path("calls"))'\n",
      to: "page"
    )
    let run = try RunningProgram(["tail", "--exec", program])
    for line in try Repository.text(failover).split(separator: "\n") { try run.write(line + "\n") }
    #expect(run.waitFor("degraded"))
    try run.closeInput()
    #expect(run.wait() == 0)
    #expect(run.errors.isEmpty)
    #expect(!Self.contents(scratch.path("calls")).isEmpty)
  }

  // MARK: Readers of the output

  @Test("a signal ends it even if the reader of the output is blocked", arguments: [SIGINT, SIGTERM])
  func stalledReader(number: Int32) throws {
    RunningProgram.ignoreBrokenPipes()
    let scratch = try ScratchDirectory()
    let process = try BuiltProgram(["tail", "--format", "ndjson"]).process(scratch: scratch.url)
    let (input, output) = (Pipe(), Pipe())
    process.standardInput = input
    process.standardOutput = output
    process.standardError = FileHandle.nullDevice
    try process.run()
    let writing = input.fileHandleForWriting
    Thread.detachNewThread {
      for number in 0..<20_000 { try? writing.write(contentsOf: Data(Self.write(number).utf8)) }
    }
    Thread.sleep(forTimeInterval: 1.5)
    #expect(process.isRunning)
    let start = Date()
    kill(process.processIdentifier, number)
    while process.isRunning, Date().timeIntervalSince(start) < 10 { Thread.sleep(forTimeInterval: 0.02) }
    #expect(!process.isRunning)
    if process.isRunning { kill(process.processIdentifier, SIGKILL) }
    withExtendedLifetime(output) {}
  }
}
