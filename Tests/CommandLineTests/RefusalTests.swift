import TestSupport
import Testing

@Suite("Inputs that are refused with the cause")
struct RefusalTests {
  private static func table(_ header: String, _ separator: String, rows: Int = 1200) -> String {
    let row = ["2025-08-10T21:57:21.333+00:00", "pg1", "info"].joined(separator: separator) + "\r\n"
    return header + "\r\n" + String(repeating: row, count: rows)
  }

  private static let object = #"{"time": "2025-08-10T21:57:21.333+00:00", "host": "pg1", "level": "info"}"#
  private static let objects = [String](repeating: object, count: 1200)
  private static let columns = "1,200 rows, none has a log line; columns are time, host, level; export the message"
  private static let keys = "1,200 JSON objects, none has a log line; keys are time, host, level; export the message"

  private static let cases: [(text: String, complaint: String)] = [
    (table("time,host,level", ","), columns),
    (table("time\thost\tlevel", "\t"), columns),
    (table("Export\ntime;host;level", ";"), columns),
    (table("time,host,level", ",", rows: 1), "the only row has no log line"),
    (table("time,host,@message", ","), "; '@message' holds no line of a known program. Run"),
    (table("time,ho\u{202E}st,\(String(repeating: "x", count: 99))", ","), #"ho\u{202e}st, xxxxxxxxxx"#),
    (objects.joined(separator: "\n"), keys),
    (objects.joined(separator: "\n\n"), keys),
    (table("time,host,level", ",") + "\r\n", columns),
    ("Starting, please wait\nStep 1, ok\nStep 2, ok\n", "none of 3 lines was recognised"),
    ("[" + objects.joined(separator: ", ") + "]", keys),
    (table("2025-08-10T21:57:20.333+00:00,pg1,info", ","), "none of 1201 lines was recognised"),
    ("Hello, team\nSorry, no logs\nBye, Ann\n", "none of 3 lines was recognised"),
  ]

  @Test(
    "An export without log lines is described, from a file and from a pipe",
    .sweep,
    arguments: cases.indices.sample(1)
  )
  func export(_ index: Int) throws {
    let (text, complaint) = Self.cases[index]
    let scratch = try ScratchDirectory()
    let file = try scratch.write(text, to: "export.txt")
    for outcome in [try failscope(["analyze", file]), try failscope("analyze -", input: .text(text))] {
      #expect(outcome.status == 1)
      #expect(outcome.hasOneComplaint)
      #expect(outcome.errors.contains(complaint), "\(outcome.errors)")
      #expect(outcome.errors.count < 250)
    }
  }

  @Test("An empty line does not make other text a log")
  func emptyLine() throws {
    let outcome = try failscope("analyze -", input: .text("foo bar\n\nbaz qux\n"))
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains("none of 3 lines was recognised"), "\(outcome.errors)")
    #expect(outcome.output.isEmpty)
  }

  @Test("Services without a cluster get one message that names them")
  func otherServices() throws {
    let log = """
      web-1   | 2026/07/01 10:00:00 [error] 7#7: *1 open() "/x" failed (2: No such file or directory)
      redis-1 | 1:M 01 Jul 2026 10:00:00.123 * Ready to accept connections

      """
    let outcome = try failscope("analyze -", input: .text(log))
    #expect(outcome.status == 1 && outcome.output.isEmpty)
    #expect(outcome.errors.contains("the services are web-1, redis-1.") && outcome.errors.count { $0 == "\n" } == 1)
  }

  @Test("A path into an archive that cannot be read gets the advice for that cause")
  func pathIntoArchive() throws {
    let scratch = try ScratchDirectory()
    let archive = try scratch.write("This is no archive.\n", to: "logs.zip")
    let outcome = try failscope(["analyze", archive + "/pg1.log"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(". Unpack it, or copy it again"), "\(outcome.errors)")
  }

  @Test("An archive that is attached to a mail is reported as not read")
  func attachment() throws {
    let mail = """
      From: ann@example.com
      MIME-Version: 1.0
      Content-Type: multipart/mixed; boundary="part"

      --part

      2025-08-10 21:57:21,333 INFO: no action. I am (pg1), the leader with the lock
      --part
      Content-Transfer-Encoding: base64

      UEsDBBQAAAAAAAAAIQAfCOpGAgAAAAIAAAAFAAAAYS5sb2d4ClBLAQIUAxQAAAAAAAAAIQAfCOpG
      AgAAAAIAAAAFAAAAAAAAAAAAAACAAQAAAABhLmxvZ1BLBQYAAAAAAQABADMAAAAlAAAAAAA=
      --part--
      """
    let outcome = try failscope("analyze -", input: .text(mail))
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains("an attached archive is not read; save it"), "\(outcome.errors)")
  }

  @Test("A cluster of too many members is not analyzed")
  func tooManyMembers() throws {
    let lines = (0...256).map {
      let role = $0 == 0 ? "the leader with the lock" : "a secondary, and following a leader (pg0)"
      return "pg\($0) | 2026-07-01 10:00:00,000 INFO: no action. I am (pg\($0)), \(role)\n"
    }
    let run = try failscope("--format summary", input: .text(lines.joined()))
    #expect(run.status == 1 && run.errors.contains("257 members"), "\(run.errors)")
    #expect(run.output.contains(#""status": "unknown""#))
  }
}
