import Foundation
import Model
import Reading
import TestSupport
import Testing

@Suite("The same lines give the same answer")
struct PackagingTests {
  private typealias Line = (source: String, text: String)

  private static let samples: [Sample] = [.seedFailover, .switchover, .crashLoop, .pausedReset, .healthy]

  private static func lines(of sample: Sample) throws -> [Line] {
    try Repository.text("samples/\(sample.rawValue)/compose.log").split(separator: "\n").compactMap { line in
      line.firstIndex(of: "|").map { (String(line.prefix { $0 != " " }), String(line[$0...].dropFirst(2))) }
    }
  }

  private static func stream(_ lines: some Sequence<Line>) -> String {
    lines.map { "\($0.source.padding(toLength: 12, withPad: " ", startingAt: 0))| \($0.text)\n" }.joined()
  }

  /// Each member's first heartbeat every ten seconds before it.
  private static func padded(_ lines: [Line], rounds: Int) throws -> [Line] {
    let beats = Dictionary(grouping: lines.filter { $0.text.contains("INFO: no action") }, by: \.source).values.map {
      $0[0]
    }
    let earlier = try beats.flatMap { beat -> [Line] in
      let first = try #require(Instant(rfc3339: beat.text.prefix(19).replacing(" ", with: "T") + "Z"))
      // A member that starts in the sample had not been running.
      if lines.prefix(while: { $0 != beat }).contains(where: {
        $0.source == beat.source && $0.text.contains("postmaster pid")
      }) {
        return []
      }
      return (1...rounds).map { round in
        let time = first.advanced(bySeconds: Double(-10 * round)).rfc3339
        return (beat.source, "\(time.prefix(10)) \(time.dropFirst(11).prefix(8))\(beat.text.dropFirst(19))")
      }
    }
    return earlier.sorted { $0.text < $1.text } + lines
  }

  /// A file for each program; returns the members' folders.
  @discardableResult
  private static func split(_ lines: [Line], into folder: String, _ scratch: borrowing ScratchDirectory) throws
    -> [String]
  {
    let members = Set(lines.filter { $0.text.contains("INFO: no action") }.map(\.source))
    let files = Dictionary(grouping: lines) { source, text in
      members.contains(source)
        ? source + (text.contains(" UTC [") || text.hasPrefix("\t") ? "/postgresql.log" : "/patroni.log")
        : source + ".log"
    }
    for (name, own) in files { _ = try scratch.write(own.map { $0.text + "\n" }.joined(), to: "\(folder)/\(name)") }
    return members.sorted().map { "\(folder)/\($0)" }
  }

  /// Runs a command in which `f` is the program, and reads its JSON.
  private static func json(_ command: String, _ scratch: borrowing ScratchDirectory) throws -> JSONValue {
    let script = #"cd "$1"; f() { "$0" "$@" 2> /dev/null; }; "# + command
    let output = try runTool(["bash", "-c", script, BuiltProgram.executable.path, scratch.url.path]).output
    return try #require(JSONValue(parsing: output.utf8), "\(command): \(output)")
  }

  /// Without notes and commands, which name files and say how a log was saved.
  private static func summary(_ command: String, _ scratch: borrowing ScratchDirectory) throws -> [String] {
    let summary = try json(command + " --format summary", scratch)
    let incidents = (summary["incidents"]?.elements ?? []).flatMap { incident in
      ["key", "title", "status", "dual_primary"].map { incident[$0] } + [
        incident["cause"]?["code"], incident["lost_writes"]?["verdict"],
      ]
    }
    let steps = (summary["next_steps"]?.elements ?? []).flatMap { [$0["code"], $0["member"]] }
    return ([summary["status"]] + incidents + steps).map { $0?.line ?? "" }
  }

  @Test("a stream that is split, packed, bundled and padded with days of heartbeats", .slow, arguments: 0..<5)
  func stream(seed: Int) throws {
    var chance = SeededGenerator(seed: UInt64(seed))
    let scratch = try ScratchDirectory()
    let sample = try Self.lines(of: Self.samples[seed])
    _ = try scratch.write(Self.stream(Self.padded(sample, rounds: 10)), to: "short.log")
    let lines = try Self.padded(sample, rounds: .random(in: 17_280...20_000, using: &chance))
    let cuts = [
      0, .random(in: 1..<10_000, using: &chance), lines.count - .random(in: 10..<sample.count, using: &chance),
      lines.count,
    ]
    let pieces = try (0..<3).map {
      try scratch.write(Self.stream(lines[cuts[$0]..<cuts[$0 + 1]]), to: "logs/compose.log.\(3 - $0)")
    }
    let joined = "cat " + pieces.joined(separator: " ")
    let expected = try Self.summary("f short.log", scratch)
    for command in [
      "f " + pieces.shuffled(using: &chance).joined(separator: " "), "tar cz logs | f",
      joined + #" | sed 's/$/\r/' | gzip | f"#,
      "(echo Welcome; \(joined)) | f", "f bundle logs -o - | f",
      "mkdir sent; f bundle short.log -o sent/a > /dev/null; f sent",
    ] {
      #expect(try Self.summary(command, scratch) == expected, "\(command)")
    }
  }

  @Test("the files of hosts that are padded, reordered and joined in a pipe", .slow, arguments: 0..<5)
  func files(seed: Int) throws {
    var chance = SeededGenerator(seed: UInt64(seed))
    let scratch = try ScratchDirectory()
    let sample = try Self.lines(of: Self.samples[seed])
    let hosts = try Self.split(Self.padded(sample, rounds: 10), into: "short", scratch).shuffled(using: &chance)
    try Self.split(Self.padded(sample, rounds: .random(in: 17_280...20_000, using: &chance)), into: "long", scratch)
    let expected = try Self.summary("f short", scratch)
    for command in [
      "f long", "f $(find long -type f | sort -r)", "tar cf a.bin long; f a.bin", "f bundle long -o - | f",
    ] {
      #expect(try Self.summary(command, scratch) == expected, "\(command)")
    }
    let names = ["/patroni.log", "/postgresql.log"].shuffled(using: &chance)
    let files = hosts.flatMap { host in names.map { host + $0 } }.filter {
      FileManager.default.fileExists(atPath: scratch.path($0))
    }
    let list = files.joined(separator: " ")
    #expect(try Self.summary("cat \(list) | f", scratch) == Self.summary("f \(list)", scratch), "\(list)")
  }

  @Test func aFailoverKeepsItsKeyWithoutAnyOtherSource() throws {
    let scratch = try ScratchDirectory()
    let lines = try Self.lines(of: .seedFailover)
    for source in Set(lines.map(\.source)).subtracting(["pg2"]) {
      _ = try scratch.write(Self.stream(lines.filter { $0.source != source }), to: "part.log")
      #expect(try Self.summary("f part.log", scratch)[1] == #""pg2/2025-08-10T21:57""#, "\(source)")
    }
  }

  @Test(.slow, arguments: ["auto-failover", "repmgr-switchover"])
  func foldersWithTheSameNamesStayApart(other: String) throws {
    func titles(_ paths: String...) throws -> [String] {
      let output = try failscope(paths.map { "samples/" + $0 } + ["--format", "json"]).output
      return try Report(json: Array(output.utf8)).incidents.map(\.title)
    }
    #expect(try titles(other, "repmgr-failover") == titles("repmgr-failover") + titles(other))
  }

  @Test func streamsWithTheSameNamesStayApart() throws {
    let scratch = try ScratchDirectory()
    let lines = try Self.padded(Self.lines(of: .seedFailover), rounds: 10)
    _ = try scratch.write(Self.stream(lines), to: "shop.log")
    _ = try scratch.write(
      Self.beats(from: "2025-08-10T21:55:00Z", 0..<30).map { $0.replacing(",000", with: ",007") }.joined(),
      to: "test.log"
    )
    #expect(try Self.summary("f shop.log test.log", scratch) == Self.summary("f shop.log", scratch))
  }

  private static func beats(from start: String, _ rounds: Range<Int>) -> [String] {
    rounds.map { round in
      let time = (Instant(rfc3339: start) ?? .undated).advanced(bySeconds: Double(round * 10)).rfc3339
      let head = "\(time.prefix(10)) \(time.dropFirst(11).prefix(8)),000 INFO: no action. I am"
      return stream([
        ("pg1", head + " (pg1), the leader with the lock"),
        ("pg2", head + " (pg2), a secondary, and following a leader (pg1)"),
      ])
    }
  }

  @Test func hostsOutputIsKnownByItsContent() throws {
    let scratch = try ScratchDirectory()
    for (member, token) in [("pg1", "00112233445566aa"), ("pg2", "00112233445566bb")] {
      let log = try Self.lines(of: .seedFailover).filter { $0.source == member && !$0.text.contains(" UTC [") }.map {
        $0.text + "\n"
      }
      let marks = ["host \(member)", "zone +0200 Europe/Berlin", "log /var/log/patroni/patroni.log"].map {
        "\n\(token) \($0)\n"
      }
      _ = try scratch.write(
        "\nfailscope.host/1 \(token)" + (marks + log).joined() + "\n\(token) end\n",
        to: "saved/\(member)"
      )
    }
    let expected = try Self.json("f saved/* --format summary", scratch)["incidents"]
    #expect(expected?[0]?["started_at"]?.string?.hasPrefix("2025-08-10T19:57") == true)
    for command in [
      "f saved", "tar cz saved | f", "cat saved/pg2 saved/pg1 | f", "f <(cat saved/pg1) saved/pg2",
      #"for h in saved/*; do echo Welcome; echo "$(cat $h)"; done | sed 's/$/\r/' | f"#,
    ] {
      #expect(try Self.json(command + " --format summary", scratch)["incidents"] == expected, "\(command)")
    }
  }

  @Test func aPeriodCutsTheOutageOfLogsReportsAndBundles() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(Repository.text(failover), to: "a.log")
    let since = " --since '2025-08-10 21:57:50' --format json"
    let whole = try Self.json("f a.log --format json", scratch)["incidents"]?[0]
    let end = try #require(whole?["impact"]?["write_outage"]?["to"]?.string.flatMap { Instant(rfc3339: $0) })
    let seconds = try end.seconds(since: #require(Instant(rfc3339: "2025-08-10T21:57:50Z")))
    #expect(try Self.json("f a.log" + since, scratch)["incidents"]?[0]?["title"] == whole?["title"])
    for command in [
      "f stats a.log", "mkdir -p k/old; f a.log --format json > k/old/a; f stats k", "f bundle a.log -o - | f stats -",
    ] {
      #expect(try Self.json(command + since, scratch)["months"]?[0]?["downtime_s"]?.number == seconds, "\(command)")
    }
  }

  @Test func anUnknownErrorBeforeThePeriodCastsNoDoubt() throws {
    let error = Self.stream([("pg1", "2026-03-01 00:00:00,000 ERROR: frobbed")])
    let log = error + Self.beats(from: "2026-03-01T00:00:00Z", 0..<60).joined()
    let outputs = try [[], ["--since", "2026-03-01 00:05"]].map {
      try failscope($0 + ["--full"], input: .text(log)).output
    }
    #expect(outputs.map { $0.contains("frobbed") } == [true, false])
    #expect(outputs[1].contains("HEALTHY"))
  }

  @Test func aTracebackNamesNoHostAndARefusedReloadStopsNobody() throws {
    let beats = Self.beats(from: "2026-03-01T00:00:00Z", 0..<6).map {
      $0.split(separator: "\n")[1].dropFirst(14) + "\n"
    }
    let reload = """
      2026-03-01 00:00:51,000 ERROR: Exception when reloading local configuration from /etc/patroni.yml
      Traceback (most recent call last):
        File "yaml/scanner.py", line 258, in fetch_more_tokens
      yaml.scanner.ScannerError: while scanning for the next token

      """
    let log = beats[0] + "Process Process-1:\n" + beats[1...].joined() + reload
    let report = try Report(json: Array(failscope("--format json", input: .text(String(log))).output.utf8))
    #expect(report.input.sources.map(\.name) == ["stdin"])
    #expect(report.incidents.map(\.title) == [])
  }

  @Test func aFreshCopyIsNotTakenForTheOldPrimary() throws {
    let scratch = try ScratchDirectory()
    let ready = "database system is ready to accept connections"
    let standby = [
      (1, "database system was interrupted; last known up at 2026-03-01 00:00:00 UTC"), (1, "entering standby mode"),
      (2, "started streaming WAL from primary at 0/3000000 on timeline 1"),
    ]
    let promoted = standby + [(40, "received promote request"), (40, "selected new timeline ID: 2"), (41, ready)]
    for (name, lines) in [("db1", [(0, ready)]), ("db2", promoted), ("db3", standby)] {
      _ = try scratch.write(
        lines.map { "2026-03-01 00:00:\(10 + $0).000 UTC [\(name.suffix(1))] LOG:  \($1)\n" }.joined(),
        to: "all/\(name).log"
      )
    }
    #expect(try Self.json("f all --format json", scratch)["incidents"]?[0]?["old_primary"] == "db1")
  }

  @Test(.slow) func aBundleHasNoMoreOfALineThanIsRead() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(Repository.text(failover) + String(repeating: "x", count: 2 << 20), to: "a.log")
    _ = try failscope(["bundle", scratch.path("a.log"), "-o", scratch.path("b")])
    #expect((1 << 20..<3 << 19).contains(try FileContents.decompressed(scratch.path("b")).count))
  }

  @Test func listingsTakeTheirPlaceByTheirNames() throws {
    let scratch = try ScratchDirectory()
    for (old, new) in [
      ("1-list-before.txt", "z-before.txt"), ("2-compose.log", "compose.log"), ("3-after.txt", "after.txt"),
    ] {
      _ = try scratch.write(Repository.text("samples/seed-rejoin-failed/" + old), to: new)
    }
    let expected = try Self.summary("f '\(Repository.root.path)/samples/seed-rejoin-failed'", scratch)
    for command in ["f after.txt compose.log z-before.txt", "f bundle . -o - | f"] {
      #expect(try Self.summary(command, scratch) == expected, "\(command)")
    }
  }

  @Test func aReportOnAPipeAndAnEmptyPeriodAreNamed() throws {
    let piped = try failscope("analyze", input: .text(failscope([failover, "--format", "json"]).output))
    #expect(piped.status == 1 && piped.errors.contains("this is a report"))
    #expect(try failscope(["timeline", failover, "--since", "2030-01-01"]).errors.contains("in the chosen time"))
  }

  @Test func countedHeartbeatsCoverTheLinesOfAnotherFile() throws {
    let scratch = try ScratchDirectory()
    let beats = Self.beats(from: "2026-03-01T00:00:00Z", 0..<17_281).map {
      $0.prefix { $0 != "\n" }.dropFirst(14) + "\n"
    }
    _ = try scratch.write(beats.joined(), to: "pg1/patroni.log")
    let crash = [
      "02.000 UTC [9] LOG:  all server processes terminated; reinitializing",
      "05.000 UTC [9] LOG:  database system is ready to accept connections",
    ]
    _ = try scratch.write(crash.map { "2026-03-02 20:00:\($0)\n" }.joined(), to: "pg1/postgresql.log")
    #expect(try Self.json("f stats pg1 --format json", scratch)["months"]?[0]?["covered_s"]?.number == 172_800)
  }
}
