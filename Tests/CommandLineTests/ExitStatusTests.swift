import TestSupport
import Testing

@Suite("Exit statuses and errors")
struct ExitStatusTests {
  struct Case: CustomTestStringConvertible {
    var line: String
    var input = BuiltProgram.Input.nothing
    var status: Int32
    /// Part of the line on standard error; nil if any text will do.
    var complaint: String?

    var testDescription: String { line.isEmpty ? "(no arguments)" : line }
  }

  static let cases: [Case] = [
    Case(line: "analyze \(failover)", status: 0),
    Case(line: failover, status: 0),
    Case(line: "--version", status: 0),
    Case(line: "--help", status: 0),
    Case(line: "help events", status: 0),
    Case(line: "schema", status: 0),
    Case(line: "", status: 1, complaint: "the input is empty"),
    Case(line: "analyze -", status: 1, complaint: "the input is empty"),
    Case(line: "lab/conf/patroni.yml lab/conf/haproxy.cfg", status: 1, complaint: "no log. Run 'failscope audit'"),
    Case(line: "analyze -", input: .text("what is this?\n"), status: 1, complaint: "the only line was not recognised"),
    Case(
      line: "analyze -",
      input: .text(String(repeating: "\0\u{1}", count: 600)),
      status: 1,
      complaint: "this is no text"
    ),
    Case(line: "analyze no/such.log", status: 1, complaint: "no/such.log: no such file or directory. Check the name"),
    Case(line: "analyse", status: 1, complaint: "Did you mean 'failscope analyze'?"),
    Case(line: "analize --full", status: 1, complaint: "Did you mean 'failscope analyze'?"),
    Case(line: "event \(failover)", status: 1, complaint: "Did you mean 'failscope events'?"),
    Case(line: "analyze \(failover) no/such.log", status: 1, complaint: "no/such.log: no such file"),
    Case(line: "events no/such.log", status: 1, complaint: "no/such.log: no such file"),
    Case(line: "analyze --fail-on incident \(failover)", status: 2),
    Case(line: "analyze --fail-on degraded \(failover)", status: 2),
    Case(line: "analyze --fail-on outage \(failover)", status: 0),
    Case(line: "analyze --fail-on incident samples/healthy", status: 0),
    Case(line: "analyze --fail-on outage samples/paused-cluster", status: 2),
    Case(line: "analyze --nonsense", status: 64, complaint: "Run 'failscope analyze --help'"),
    Case(line: "--nonsense", status: 64, complaint: "Run 'failscope analyze --help'"),
    Case(line: "analyze --format docx", status: 64, complaint: "docx"),
    Case(line: "analyze --fail-on monday", status: 64, complaint: "monday"),
    Case(line: "analyze --since lately", status: 64, complaint: "Write a time as 21:57, yesterday, 1h,"),
    Case(line: "analyze --since 2026-01-02 --until 2026-01-01", status: 64, complaint: "is before"),
    Case(line: "analyze --timezone pg1=Mars/Olympus", status: 64, complaint: "pg1=Europe/Berlin"),
    Case(line: "analyze --year 26", status: 64, complaint: "four digits"),
    Case(line: "analyze --width 10", status: 64, complaint: "at least 40"),
    Case(line: "analyze --quiet-period soon", status: 64, complaint: "such as 30"),
    Case(line: "analyze --what-if patroni.ttl=30 \(failover)", status: 0),
    Case(
      line: "analyze --what-if patroni.ttl=30 samples/healthy",
      status: 0,
      complaint: "no write outage to calculate"
    ),
    Case(
      line: "analyze --what-if patroni.tll=30 \(failover)",
      status: 64,
      complaint: "known settings are patroni.ttl, patroni.loop_wait"
    ),
    Case(line: "analyze --what-if patroni.ttl=soon \(failover)", status: 64, complaint: "such as 15, 3s or 500ms"),
    Case(line: "analyze --what-if patroni \(failover)", status: 64, complaint: "patroni.ttl=15,haproxy.inter=1s"),
    Case(line: "events --what-if patroni.ttl=30 \(failover)", status: 64, complaint: "Run 'failscope events --help'"),
    Case(line: "analyze --parsers no/such", status: 64, complaint: "There is no directory 'no/such'"),
    Case(line: "events --kind leader.elected \(failover)", status: 64, complaint: "failscope parsers vocabulary"),
    Case(line: "explain timeline_splt", status: 64, complaint: "Did you mean timeline_split"),
    Case(line: "explain split-brains", status: 64, complaint: "unknown word"),
    Case(line: "explain zzzzzzzzzz", status: 64, complaint: "Run 'failscope explain' to list all codes"),
    Case(line: "parsers show nobody", status: 64, complaint: "'failscope parsers list' lists all"),
    Case(line: "parsers show patroni.nothing", status: 64, complaint: "there is no message 'patroni.nothing'"),
    Case(line: "parsers test no/such", status: 1, complaint: nil),
    Case(line: "schema --please", status: 64, complaint: "Run 'failscope schema --help'"),
  ]

  @Test(arguments: cases)
  func status(_ example: Case) throws {
    let outcome = try failscope(example.line, input: example.input)
    #expect(outcome.status == example.status, "\(outcome.errors)")
    #expect(!outcome.hasControls)
    if let complaint = example.complaint {
      #expect(outcome.hasOneComplaint, "\(outcome.errors)")
      #expect(outcome.errors.contains(complaint), "\(outcome.errors)")
    }
  }

  @Test(
    "a file that is not a text log gives a single error",
    arguments: [
      ("case.zip", "PK\u{3}\u{4}", "the archive cannot be read"),
      ("core", String(repeating: "\0\u{1}", count: 600), "this is no text"),
    ]
  )
  func noText(name: String, content: String, complaint: String) throws {
    let scratch = try ScratchDirectory()
    let outcome = try failscope("analyze \(try scratch.write(content, to: name))")
    #expect(outcome.status == 1)
    #expect(outcome.hasOneComplaint, "\(outcome.errors)")
    #expect(outcome.errors.contains(complaint), "\(outcome.errors)")
  }

  @Test("readable inputs are reported even if another cannot be read")
  func partial() throws {
    let outcome = try failscope("analyze \(failover) no/such.log")
    #expect(outcome.output.contains("pg2"))
  }

  @Test("--timezone for an unknown source gives a warning")
  func unknownSource() throws {
    let outcome = try failscope("analyze --timezone pg7=UTC \(failover)")
    #expect(outcome.status == 0)
    #expect(outcome.errors.contains("there is no source 'pg7'. The sources are "), "\(outcome.errors)")
  }
}
