import Foundation
import TestSupport
import Testing

@Suite("A pipe that stays open, on a terminal", .serialized)
struct OpenPipeTests {
  @Test("goes live, and Ctrl-C leaves the short report", .slow, arguments: ["", "-f", "analyze --follow"])
  func interrupted(options: String) throws {
    let session = try TmuxSession()
    try session.type("tail -n +1 -f \(failover) | failscope \(options)", "Enter")
    #expect(try session.screen(with: "36.3 s").contains("q quit"))
    try session.type("C-c")
    let screen = try session.screen(with: "Evidence: --full")
    #expect(screen.contains(try failscope("--width 100 \(failover)").output))
  }

  @Test("its end leaves the report on all lines, with the options of analyze", .slow)
  func ended() throws {
    let session = try TmuxSession()
    let scratch = try ScratchDirectory()
    let lines =
      "head -n 40 \(failover); until [ -e \(scratch.path("go")) ]; do sleep 0.1; done; tail -n +41 \(failover)"
    try session.type("{ \(lines); } | failscope --fail-on incident; echo status $?", "Enter")
    #expect(try session.screen(with: "pg1 ✗").contains("q quit"))
    _ = try scratch.write("", to: "go")
    let screen = try session.screen(with: "status 2")
    #expect(screen.contains(try failscope("--width 100 \(failover)").output + "status 2"))
  }

  @Test("it and tail show the chain and the timeline, and the lines after a key", .slow, arguments: ["", "tail"])
  func screen(command: String) throws {
    let session = try TmuxSession()
    try session.type("tail -n +1 -f \(failover) | failscope \(command) --ascii", "Enter")
    let screen = try session.screen(with: "36.3 s")
    #expect(screen.contains("monitor ok -- pgbouncer ok -- haproxy ok -+- pg1 X stopped"))
    #expect(screen.contains(/#+\.* +detection/) && !screen.contains("no action"))
    #expect(screen.unicodeScalars.allSatisfy { $0.isASCII })
    try session.type("l")
    #expect(try session.screen(with: "LINES").contains("no action"))
  }

  /// Recorded with `docker compose logs -f`, begun before and during one failover of docker-compose.yml.
  @Test("the past that Compose prints first shows no wrong clocks", arguments: ["before", "during", "last-30"])
  func backlog(name: String) throws {
    let report = try failscope("Tests/CommandLineTests/Followed/\(name).log.gz").output
    #expect(report.hasPrefix("RECOVERED  Failover pg2 → pg1, 31 s without writes") && !report.contains("clock"))
  }

  @Test func followWithoutATerminalIsTail() throws {
    let log = BuiltProgram.Input.text(try Repository.text(failover))
    #expect(try failscope("-f", input: log).output.contains("END  degraded"))
    #expect(try failscope("-f --redact all", input: log).status == 64)
  }

  @Test(
    "files and options complete without a command",
    .slow,
    arguments: [
      ("bash --norc", "source <(failscope --generate-completion-script bash)"),
      ("zsh -f", "autoload compinit; compinit -u; source <(failscope --generate-completion-script zsh)"),
      ("fish -N", "failscope --generate-completion-script fish | source"),
    ]
  )
  func completion(shell: String, setup: String) throws {
    let session = try TmuxSession(shell: shell)
    try session.type(setup + "; echo re''ady", "Enter")
    _ = try session.screen(with: "ready")
    for (typed, whole) in [
      ("sam", "samples/"), ("--fu", "--full"), ("x.log --sin", "x.log --since"), ("tail sam", "tail samples/"),
      ("expl", "explain"),
    ] {
      try session.type("C-u", "failscope \(typed)", "Tab")
      #expect(try session.screen(with: "failscope \(whole)").contains("failscope \(whole)"))
    }
  }
}
