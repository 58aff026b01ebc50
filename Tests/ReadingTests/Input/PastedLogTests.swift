import Foundation
import Model
@testable import Reading
import Testing

/// What a log looks like after somebody has pasted it somewhere.
@Suite struct PastedLogTests {
  private static let lines = [
    "2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/patroni: \"ok\" <1>",
    "[21:57:44] WRITE ERROR: relation 'x' & y",
    "[WARNING]  (8) : Server primary/pg1 is DOWN",
    "[NOTICE]   (8) : Loading success.",
    "Traceback (most recent call last):",
    "  File \"ha.py\", line 1, in run",
  ]

  private static let records = [
    "2025-08-10 21:57:21,376 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)",
    "2025-08-10 21:57:23.629 UTC [50] FATAL:  could not receive data from WAL stream: Connection reset by peer",
    "2025-08-10 21:57:43,701 WARNING: Request failed to pg1: GET http://pg1:8008/patroni (timed out)",
    "2025-08-10 21:57:43,740 INFO: promoted self to leader by acquiring session lock",
    "2025-08-10 21:57:43.802 UTC [29] LOG:  database system is ready to accept connections",
  ]

  struct Form: CustomTestStringConvertible {
    var name: String
    var change: @Sendable (String) -> String

    var testDescription: String { name }
  }

  private static let forms = [
    Form(name: "quoted") { "> " + $0 },
    Form(name: "quoted twice") { "> > " + $0 },
    Form(name: "indented") { "    " + $0 },
    Form(name: "indented by a tab") { "\t" + $0 },
    Form(name: "with no-break spaces") { $0.replacing(" ", with: "\u{A0}") },
    Form(name: "recorded from less") { "\u{1B}[?1h\u{1B}=\r" + $0 + "\u{1B}[m\r" },
    Form(name: "with Jira's escapes") { $0.replacing("[", with: "\\[").replacing("]", with: "\\]") },
    Form(name: "as HTML") {
      $0.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
        .replacing("\"", with: "&quot;").replacing("'", with: "&#39;")
    },
    Form(name: "with typographic quotes") { $0.replacing("\"", with: "”").replacing("'", with: "’") },
  ]

  @Test(arguments: forms)
  func isReadAsItWas(form: Form) {
    let text = Self.lines.map(form.change).joined(separator: "\n") + "\n"
    #expect(ReadLine.read(text).map(\.payload) == Self.lines)
    #expect(ReadLine.read(Array(text.utf8), portions: [1]).map(\.payload) == Self.lines)
  }

  @Test func restoresTheBlanksOfAnOfficeProgram() {
    let pasted = "2022-08-30   05:44:12,407 INFO: no   action.&nbsp; i am the leader with the lock\n"
    let line = "2022-08-30 05:44:12,407 INFO: no action.  i am the leader with the lock"
    #expect(ReadLine.read(pasted).map(\.payload) == [line])
    let statement = "2022-08-30 05:44:12.407 UTC [7] STATEMENT:  SELECT 'a&nbsp;   b'"
    #expect(ReadLine.read(statement + "\n").map(\.payload) == [statement])
  }

  @Test func restoresTheQuotesOfWindows1252() {
    let quotes: [UInt8: UInt8] = [0x22: 0x94, 0x27: 0x92]
    let bytes = (Self.lines.joined(separator: "\r\n") + "\r\n").utf8.map { quotes[$0] ?? $0 }
    #expect(ReadLine.read(bytes).map(\.payload) == Self.lines)
  }

  @Test func leavesALogAloneThatHoldsBothForms() {
    let text = "2025-08-10 21:57:43.740 UTC [1] LOG:  statement: SELECT '&lt;', '<', '“', '\"', 'a &amp; b'\n"
    #expect(ReadLine.read(text).map(\.payload) == [String(text.dropLast())])
  }

  /// The longer text does not fit into the first block.
  @Test(arguments: [1, 2000])
  func readsUTF16(copies: Int) throws {
    let folder = try TemporaryFolder()
    for (name, mark, encoding) in [
      ("little", "\u{FEFF}", String.Encoding.utf16LittleEndian), ("big", "\u{FEFF}", .utf16BigEndian),
      ("little-bare", "", .utf16LittleEndian), ("big-bare", "", .utf16BigEndian),
    ] {
      let text = mark + String(repeating: "2025-08-10 21:57:43,740 INFO: é 𝄞\r\nsecond\r\n", count: copies)
      let data = try #require(text.data(using: encoding))
      let path = try folder.write("\(name).log", Array(data))
      var reader = LineReader(plan: InputPlan(paths: [path]))
      var payloads: [String] = []
      while let batch = reader.next() { payloads += ReadLine.lines(batch, reader.sources).map(\.payload) }
      #expect(payloads == (0..<copies).flatMap { _ in ["2025-08-10 21:57:43,740 INFO: é 𝄞", "second"] })
      #expect(reader.diagnostics.isEmpty)
    }
  }

  @Test func joinsLinesThatATerminalHasBroken() {
    let lines = (10..<40).map { second in
      "2025-08-10 21:57:\(second),740 INFO: Got response from pg2 \(String(repeating: "x", count: second * 3)) end"
    }
    var broken: [String] = []
    for line in lines {
      var rest = Substring(line)
      while !rest.isEmpty {
        broken.append(String(rest.prefix(80)))
        rest = rest.dropFirst(80)
      }
    }
    let read = ReadLine.read(broken.joined(separator: "\n") + "\n")
    #expect(read.map(\.payload) == lines)
    #expect(read.last.map { $0.number <= broken.count } == true)
    #expect(ReadLine.read(Array((broken.joined(separator: "\n") + "\n").utf8), portions: [7]) == read)
  }

  /// The edge falls behind the prefix at 34 columns, and tmux drops the blanks at the end of a row.
  @Test(arguments: ["pg2        | ", "Aug 10 21:57:43 pg2 patroni[812]: ", ""], [30, 34, 40, 41, 50, 80])
  func joinsTheRowsOfAnyTerminal(prefix: String, width: Int) {
    let lines = (0..<4).flatMap { _ in Self.records }
    let rows = lines.map { Array(prefix + $0) }.flatMap { line in
      stride(from: 0, to: line.count, by: width).map { String(line[$0...].prefix(width)) }
    }
    let text = rows.map { String($0.reversed().drop { $0 == " " }.reversed()) + "\n" }.joined()
    #expect(ReadLine.read(text).map(\.payload) == lines)
  }

  /// The second row begins with a process id, or looks like a record behind a prefix of its own.
  @Test(arguments: [
    ("2025-08-10T21:57:43.515238+0000 pg2 patroni", "[1]: "), ("[pod/pg2-0/pg2] 2025-08-10T21:57:43.143988000Z", " "),
  ])
  func joinsRowsThatEndInsideThePrefix(row: String, rest: String) throws {
    let lines = (0..<4).flatMap { _ in Self.records }
    let text = lines.map { Array(row + rest + $0) }.flatMap { line in
      stride(from: 0, to: line.count, by: row.count).map { String(line[$0...].prefix(row.count)) + "\n" }
    }
    let folder = try TemporaryFolder()
    var reader = LineReader(plan: InputPlan(paths: [try folder.write("pane.log", text.joined())]))
    var payloads: [String] = []
    while let batch = reader.next() { payloads += ReadLine.lines(batch, reader.sources).map(\.payload) }
    #expect(payloads == lines)
  }

  @Test func joinsNothingInALogOfShortLines() {
    let lines = (10..<30).flatMap { ["[21:57:\($0)] WRITE ERROR: connection is lost", "trying again"] }
    #expect(ReadLine.read(lines.joined(separator: "\n") + "\n").map(\.payload) == lines)
  }

  @Test func joinsLinesThatAMailProgramHasBrokenBetweenWords() {
    let lines = (10..<40).map { second in
      "pg1  | 2025-08-10 21:57:\(second),740 INFO: no action. \(String(repeating: "word and ", count: second % 9))end \(second)"
    }
    var broken = ["Hi Ben,", "", "see below.", ""]
    for line in lines {
      var row = ""
      for word in line.split(separator: " ", omittingEmptySubsequences: false) {
        if !row.isEmpty, row.count + 1 + word.count > 72 {
          broken.append("> " + row)
          row = String(word)
        } else {
          row += (row.isEmpty ? "" : " ") + word
        }
      }
      broken.append("> " + row)
    }
    let text = Array((broken.joined(separator: "\n") + "\n").utf8)
    let read = ReadLine.read(text, portions: [text.count])
    #expect(read.map(\.payload).suffix(30) == lines.map { String($0.dropFirst(7)) }[...])
    #expect(ReadLine.read(text, portions: [7]) == read)
  }

  @Test func joinsNothingWhereLinesOnlyHappenToBeEquallyLong() {
    let line = "2025-08-10 21:57:43,740 ERROR: Error communicating with DCS and some more words here"
    let text = (0..<6).flatMap { _ in [line, "Traceback (most recent call last):", "  File \"a.py\", line 1"] }
    #expect(ReadLine.read(text.joined(separator: "\n") + "\n").map(\.payload) == text)
  }

  @Test(arguments: ["pg1  | ", "", "INFO:"])
  func joinsNothingOfEquallyLongRecords(prefix: String) {
    let line = "\(prefix)no action. I am (pg1), the leader with the lock, and some more words to fill the line up"
    let lines = ReadLine.read(Array(repeating: line, count: 12).joined(separator: "\n") + "\n")
    #expect(lines.count == 12)
  }

  private static func warnings(_ lines: [String]) throws -> [String] {
    let folder = try TemporaryFolder()
    var reader = LineReader(plan: InputPlan(paths: [try folder.write("cut.log", lines.joined(separator: "\n") + "\n")]))
    while reader.next() != nil {}
    return reader.diagnostics.map(\.reason)
  }

  @Test func tellsThatAPagerHasCutLines() throws {
    let line = "Aug 10 21:57:43 pg2 patroni[812]: 2025-08-10 21:57:43,740 INFO: no action. I am (pg2), a seco>"
    #expect(try Self.warnings(Array(repeating: line, count: 5)).contains { $0.contains("cut off after \(line.count)") })
  }

  @Test func takesNoClosingBracketForAPagersMark() throws {
    let line = "2025-08-10 21:57:43,740 ERROR: <Unavailable error: 'etcdserver: request timed out', code: 14>"
    #expect(try Self.warnings(Array(repeating: line, count: 5)) == [])
  }

  @Test(arguments: ["", "..."])
  func tellsThatRecordsEndAtOneWidth(mark: String) throws {
    let cut = (Self.records + Self.records).map { String($0.prefix(70 - mark.count)) + mark }
    let rows = ["at,who,line"] + cut.map { "2025-08-10T21:57:43Z,pg2,\"\($0)\"" }
    for lines in [cut, rows] { #expect(try Self.warnings(lines).contains { $0.contains("cut off after 70") }) }
  }

  @Test func takesNeitherRepeatedNorPaddedLinesForCut() throws {
    let lines = (0..<6).flatMap { _ in Self.records }
    #expect(try Self.warnings(lines) == [])
    #expect(try Self.warnings(lines.map { $0 + String(repeating: " ", count: 120 - $0.count) }) == [])
  }
}
