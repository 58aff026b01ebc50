import Foundation
import Model
import TestSupport
import Testing

@Suite("Troubles")
struct TroubleTests {
  private static func time(_ second: Int) -> String {
    String(format: "2026-05-12 %02d:%02d:%02d", second / 3600, second / 60 % 60, second % 60)
  }

  private static func calm(_ seconds: Range<Int>) -> [String] {
    seconds.filter { $0.isMultiple(of: 10) }.flatMap {
      [
        "db1 | \(time($0)),000 INFO: no action. I am (db1), the leader with the lock",
        "db2 | \(time($0)),100 INFO: no action. I am (db2), a secondary, and following a leader (db1)",
      ]
    }
  }

  private static func server(_ second: Int, _ text: String) -> String { "db2 | \(time(second)).500 UTC [7] \(text)" }

  private func output(_ command: String, _ lines: [String], rules: String? = nil) throws -> String {
    let scratch = try ScratchDirectory()
    if let rules { _ = try scratch.write(rules, to: "own.yaml") }
    let options = rules == nil ? "" : " --parsers \(scratch.path(""))"
    let text = lines.joined(separator: "\n") + "\n"

    return try command.hasPrefix("tail")
      ? failscope(command + options + " -", input: .text(text)).output
      : failscope("\(command)\(options) \(scratch.write(text, to: "post.txt"))").output
  }

  private func report(_ lines: [String], rules: String? = nil) throws -> Report {
    try JSONDecoder().decode(Report.self, from: Data(output("analyze --format json", lines, rules: rules).utf8))
  }

  private static let own =
    "problems: [{id: sealed, signs: Vault is sealed, until: Vault is open, says: No keys., advice: Unseal it.}]"
  private static let sealed = server(31, "LOG:  statement: SELECT 'Vault is sealed'")

  @Test(
    "A user's rule holds in noise, over any number of lines and over a silence",
    arguments: [40..<100, 40..<30_000, 9000..<9100]
  )
  func usersRule(later: Range<Int>) throws {
    let lines = Self.calm(0..<40) + [Self.sealed] + Self.calm(later)
    let open = try report(lines, rules: Self.own)
    #expect(open.verdict.status == .unknown)
    #expect(open.plan?.map(\.summary) == ["Unseal it."])
    let ended = try report(lines + [Self.server(later.upperBound, "LOG:  Vault is open")], rules: Self.own)
    #expect(ended.verdict.status == .healthy)
    #expect(ended.plan == [])
    #expect(ended.notable == [])
  }

  @Test func usersRuleHoldsInTail() throws {
    let summary = try output(
      "tail --format summary",
      Self.calm(0..<40) + [Self.sealed] + Self.calm(40..<100),
      rules: Self.own
    )
    #expect(summary.contains("Unseal it."))
  }

  @Test(arguments: [
    ([server(61, "LOG:  could not polish the gadget: Permission denied")], "namei -l"),
    ([server(61, "WARNING:  the gadget is dull")], "A warning that no parser knows"),
    ([server(61, "FATAL:  the gadget broke"), server(61, "HINT:  Get another.")], "HINT: Get another."),
    (
      [
        "db2 | \(time(61)),000 ERROR: gadget", "db2 | Traceback (most recent call last):",
        "db2 | ssl.SSLError: certificate has expired",
      ], "Renew the certificate"
    ),
    (["db2 | gadget: FATAL:  could not open critical system index 2662"], "data is damaged on db2"),
    (
      ["db2 | Traceback (most recent call last):", "db2 |   File \"ha.py\"", "db2 | KeyError: 'gadget'"],
      "KeyError: 'gadget'"
    ),
  ])
  func noErrorVanishes(lines: [String], shown: String) throws {
    let screen = try output("analyze", Self.calm(0..<70) + lines).split(whereSeparator: \.isWhitespace).joined(
      separator: " "
    )
    #expect(screen.contains(shown), "\(screen)")
  }

  @Test(arguments: [
    [server(61, "ERROR:  invalid input syntax for type integer: \"could not read block 1: x\"")],
    [server(61, "WARNING:  stock is low"), server(61, "CONTEXT:  PL/pgSQL function sell() line 3 at RAISE")],
    [server(61, "DEBUG:  mmap(8388608) with MAP_HUGETLB failed, huge pages disabled: Cannot allocate memory")],
    ["web | Traceback (most recent call last):", "web | OSError: [Errno 98] Address already in use"],
  ])
  func whatIsNoTroubleOfTheCluster(lines: [String]) throws {
    let found = try report(Self.calm(0..<130).prefix(14) + lines + Self.calm(70..<130))
    #expect(found.verdict.status == .healthy)
    #expect(found.notable == [])
  }

  @Test func theSQLInAStepIsNotHidden() throws {
    let rules = "troubles: [{id: a, signs: Vault is, says: No keys., advice: \"Run `SELECT unseal('a')`.\"}]"
    #expect(try report([Self.sealed], rules: rules).plan?.first?.summary == "Run `SELECT unseal('a')`.")
  }

  @Test func anErrorAtTheStartExplainsTheRefusalsAfterIt() throws {
    let start = ["ERROR could not open auth_file users.txt: Permission denied", "LOG process up: PgBouncer 1.18.0"].map
    { (50, $0) }
    let refusals = (51...60).map { ($0, "LOG C-0x55a2b5f22b70: (nodb)/(nouser)@10.0.0.9:404\($0) no such user: app") }
    let found = try report(
      Self.calm(0..<70) + (start + refusals).map { "pgbouncer | \(Self.time($0)).000 UTC [1] \($1)" }
    )
    #expect(found.verdict.status == .unknown)
    #expect(found.notable.first?.evidence.text.contains("auth_file") == true)
    #expect(found.plan?.first?.summary.contains("user can read") == true)
  }

  @Test func twoLeadersOfOneNameAreNotHealthy() throws {
    let lines = Self.calm(0..<70).map {
      $0.replacing("(db2), a secondary, and following a leader (db1)", with: "(db1), the leader with the lock")
    }
    #expect(try report(lines).verdict.headline.contains("two primaries"))
  }

  @Test func laterWorkEndsATrouble() throws {
    let failed = Self.calm(0..<130) + [Self.server(131, "FATAL:  multiple recovery targets specified")]
    #expect(try report(failed).verdict.status == .unknown)
    let mended = try report(failed + Self.calm(140..<170))
    #expect(mended.verdict.status == .healthy)
    #expect(mended.plan == [])
  }

  @Test(arguments: [
    "", "INFO: ", "patroni: 2026-05-12 10:00:00,000 INFO: ", "[12/May/2026 10:00:00] <db2> ", "10:00:00 | INFO | ",
  ])
  func aPastedMessageIsFound(behind prefix: String) throws {
    let lines = [
      "It says:", "```", prefix + "My wal position exceeds maximum replication lag",
      prefix + "following a different leader because i am not the healthiest node", "```",
    ]
    let found = try report(lines)
    #expect(found.input.eventCount == 2)
    #expect(found.notable.first?.meaning.contains("maximum_lag_on_failover") == true)
    #expect(Set(found.cluster.members.map(\.name)).isDisjoint(with: ["post", "INFO"]))
  }

  private static func table(_ roles: String...) -> [String] {
    [
      "+ Cluster: shop ----+---------+---------+----+-----------+",
      "| Member | Host     | Role    | State   | TL | Lag in MB |",
    ]
      + roles.enumerated().map { "| db\($0 + 1)    | 10.0.0.\($0 + 1) | \($1) | running |  3 |         0 |" }
  }

  @Test func aTableIsTheStateAlsoAfterAnIncident() throws {
    let lines = ["Lock owner: db1; I am db2", "failed to start postgres"].map { "\(Self.time(0)),000 INFO: \($0)" }
    #expect(try report(lines + Self.table("Replica", "Replica")).verdict.headline.contains("No leader is listed"))
  }

  @Test func oneLogCannotRuleOutAnotherLeaderAfterTheTTL() throws {
    let lines = [
      (0, "ERROR: Error communicating with DCS"),
      (1, "INFO: demoted self because DCS is not accessible and I was a leader"),
      (25, "ERROR: Error communicating with DCS"), (45, "ERROR: Error communicating with DCS"),
      (50, "INFO: Lock owner: db1; I am db1"),
      (51, "INFO: promoted self to leader because I had the session lock"),
      (52, "INFO: no action. I am (db1), the leader with the lock"),
    ].map { "\(Self.time($0)),000 \($1)" }
    #expect(try report(Self.table("Leader ", "Replica") + lines).incidents.first?.impact.lostWrites.verdict == .unknown)
  }

  @Test func aTracebackMakesNoClientAnAgent() throws {
    let lines = (0..<3).flatMap {
      [
        "ERROR \(Self.time($0)),000 views 7 request failed", "Traceback (most recent call last):",
        "psycopg2.errors.ReadOnlySqlTransaction: cannot execute INSERT in a read-only transaction",
      ]
    }
    #expect(try report(lines).input.sources.flatMap(\.components) == ["client"])
  }

  @Test func aSentenceOnlyQuotesAMessage() throws {
    let lines = [
      "It never logs promoted self to leader by acquiring session lock", "",
      "\(Self.time(0)),000 INFO: Lock owner: None; I am db2",
    ]
    #expect(try report(lines).input.eventCount == 1)
  }

  @Test func aBlockIsNotGivenToTheOtherMember() throws {
    let lines = [
      "The standby says:", "```", "\(Self.time(0)),000 INFO: My wal position exceeds maximum replication lag", "```",
      "The primary says:", "```",
      "\(Self.time(5)),000 INFO: Lock owner: None; I am db1", "```",
    ]
    #expect(try report(lines).notable.first?.member == "standby")
  }
}
