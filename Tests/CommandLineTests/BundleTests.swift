import Foundation
import Model
@testable import Reading
import Testing
import TestSupport

@Suite("Bundles on the command line")
struct BundleTests {
  @Test(
    "A bundle gives exactly the report of its logs",
    .sweep,
    arguments: [Sample.seedFailover, .switchover, .healthy, .pausedCluster, .etcdQuorumLoss, .seedRejoinFailed].sample(
      1
    )
  )
  func replay(_ sample: Sample) throws {
    let scratch = try ScratchDirectory()
    let bundle = try scratch.write("", to: "case.tar.zst")
    let made = try failscope(["bundle", "samples/\(sample.rawValue)", "-o", bundle])
    #expect(made.status == 0)
    #expect(made.errors.isEmpty)
    for format in ["json", "markdown", "terminal"] {
      let replayed = try failscope(["analyze", bundle, "--format", format])
      #expect(replayed.status == 0)
      #expect(replayed.errors.isEmpty)
      #expect(try replayed.output == failscope(["analyze", "samples/\(sample.rawValue)", "--format", format]).output)
    }
  }

  @Test("A bundle gives the steps of its log, or says that it does not", arguments: [": ", "='unclosed: "])
  func steps(separator: String) throws {
    let scratch = try ScratchDirectory()
    let log = """
      2026-07-01 10:01:51,000 INFO: no action. I am (pg1), the leader with the lock
      2026-07-01 10:01:55,000 ERROR: cannot read /run/secrets/db_password\(separator)Permission denied

      """
    let (source, bundle) = (try scratch.write(log, to: "pg1.log"), scratch.path("case.tar.zst"))
    let warns = try failscope(["bundle", source, "-o", bundle]).errors.contains("steps")
    let plans = try [source, bundle].map {
      JSONValue(parsing: try failscope([$0, "--json"]).output.utf8)?["plan"]?.line
    }
    #expect(warns == (plans[0] != plans[1]) && warns == (separator != ": "))
  }

  @Test("--since applies to a bundle")
  func span() throws {
    let scratch = try ScratchDirectory()
    let bundle = try scratch.write("", to: "case.tar.zst")
    _ = try failscope(["bundle", failover, "-o", bundle])
    let replayed = try failscope(["analyze", bundle, "--since", "2030-01-01"])
    #expect(replayed.output.contains("No line is from the chosen time"), "\(replayed.output)")
  }

  @Test("A bundle of a long log is short, and gives the same report", .slow)
  func excerpt() throws {
    let scratch = try ScratchDirectory()
    let log = try scratch.write(try Self.longLog(), to: "long.log")
    let bundle = try scratch.write("", to: "case.tar.zst")
    let made = try failscope(["bundle", log, "-o", bundle])
    let counts = made.output.matches(of: #/(\d+) of (\d+) lines/#).first.map { (Int($0.1) ?? 0, Int($0.2) ?? 0) }
    let (kept, all) = try #require(counts)
    #expect(kept * 2 < all, "\(made.output)")
    let original = try failscope(["analyze", log, "--format", "json"])
    #expect(original.output.contains("\"kind\": \"failover\""))
    #expect(try failscope(["analyze", bundle, "--format", "json"]).output == original.output)
  }

  @Test("A bundle of a large log leaves out the days in which a member merely stays away", .slow)
  func longAbsence() throws {
    let scratch = try ScratchDirectory()
    let start = try #require(Instant(rfc3339: "2025-08-10T21:58:10Z"))
    let absence = (0..<230_000).map { number in
      let time = start.advanced(bySeconds: Double(number)).rfc3339.replacing("T", with: " ").prefix(19)
      return number % 100 == 0
        ? "etcd1      | \(time).100000 W | etcdserver: read-only range request \"key\" with result \"size:5\" took too long (180ms) to execute\n"
        : "pg2        | \(time),100 INFO: no action. I am (pg2), the leader with the lock\n"
    }
    let log = try scratch.write(try Repository.text(failover) + absence.joined(), to: "long.log")
    let made = try failscope(["bundle", log, "-o", try scratch.write("", to: "case.tar.zst")])
    let kept = made.output.firstMatch(of: #/(\d+) of \d+ lines/#).flatMap { Int($0.1) }
    #expect(try #require(kept) < 5000, "\(made.output)")
  }

  @Test("Standard input can be bundled")
  func standardInput() throws {
    let scratch = try ScratchDirectory()
    let bundle = try scratch.write("", to: "case.tar.zst")
    let text = try Repository.text(failover)
    #expect(try failscope(["bundle", "-o", bundle], input: .text(text)).status == 0)
    let original = try failscope(["analyze", "--format", "json"], input: .text(text))
    #expect(try failscope(["analyze", bundle, "--format", "json"]).output == original.output)
  }

  @Test(
    "A redacted bundle has no names, and gives the same report",
    .slow,
    arguments: [Sample.seedFailover, .switchover]
  )
  func redacted(_ sample: Sample) throws {
    let scratch = try ScratchDirectory()
    let bundle = try scratch.write("", to: "case.tar.zst")
    let made = try failscope(["bundle", "samples/\(sample.rawValue)", "--redact", "all", "-o", bundle])
    #expect(made.status == 0)
    #expect(made.errors.isEmpty)
    let replayed = try failscope(["analyze", bundle, "--format", "json"])
    #expect(replayed.errors.isEmpty)
    let archive = try Self.unpacked(bundle)
    for name in ["pg1", "pg2", "192.168."] {
      #expect(!replayed.output.contains(name))
      #expect(!archive.contains(name))
    }
    let title = try failscope(["analyze", "samples/\(sample.rawValue)", "--redact", "all"]).output.split(
      separator: "\n"
    )
    #expect(try failscope(["analyze", bundle]).output.split(separator: "\n").prefix(8) == title.prefix(8))
  }

  @Test("A redacted report does not name the files that were not read")
  func otherFiles() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(
      "2025-08-10 21:57:21,333 INFO: no action. I am (pg1), the leader with the lock\n",
      to: "a.log"
    )
    let folder = try scratch.write("ttl: 30\n", to: "db7.acme.yml").dropLast("db7.acme.yml".count)
    let arguments = ["analyze", String(folder), "--format", "json"]
    #expect(try failscope(arguments).output.contains("db7.acme"))
    #expect(try !failscope(arguments + ["--redact", "names"]).output.contains("acme"))
  }

  @Test("A damaged bundle gives a single error")
  func damaged() throws {
    let scratch = try ScratchDirectory()
    let bundle = try scratch.write("", to: "case.tar.zst")
    #expect(try failscope(["bundle", failover, "-o", bundle]).status == 0)
    let bytes = try Data(contentsOf: URL(fileURLWithPath: bundle))
    try bytes.prefix(bytes.count / 2).write(to: URL(fileURLWithPath: bundle))
    let outcome = try failscope(["analyze", bundle])
    #expect(outcome.status == 1)
    #expect(outcome.hasOneComplaint)
  }

  /// Hours without an incident, followed by the sample.
  private static func longLog() throws -> String {
    let quiet = { (day: String) in
      (0..<6000).map { number in
        let time = String(format: "%02d:%02d:%02d", number / 600 + 11, number / 10 % 60, number % 10 * 6)
        return
          "pg2        | \(day) \(time),100 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n"
      }.joined()
    }
    return quiet("2025-08-10") + (try Repository.text(failover))
  }

  private static func unpacked(_ bundle: String) throws -> String {
    String(decoding: try FileContents.decompressed(bundle), as: UTF8.self)
  }

  @Test("--redact all keeps only known words")
  func unknownWords() throws {
    let scratch = try ScratchDirectory()
    let lines = [
      "ERROR:  Zaphod owes 42", "DETAIL:  The failed archive command was: scp x Zaphod@Zaphod2:/a",
      "LOG:  plan:\n\tFilter: (card = 4111111111111111)",
    ]
    let log = try scratch.write(lines.map { "2026-05-12 10:00:00.000 UTC [7] \($0)\n" }.joined(), to: "pg1.log")
    #expect(try failscope(["bundle", log, "--redact", "all", "-o", scratch.path("case.tar.zst")]).status == 0)
    let page = try failscope([scratch.path("case.tar.zst"), "--format", "html", "--show-secrets"]).output
    let found = ["The failed archive command was", "Zaphod", "41111111"].map(page.contains)
    #expect(found == [true, false, false])
  }
}
