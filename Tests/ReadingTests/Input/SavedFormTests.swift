import Foundation
import Model
import Testing

@testable import Reading

/// The lines of a log are restored from what `split`, logrotate, a spreadsheet, Jira and Slack have made of them.
@Suite struct SavedFormTests {
  private static let records: [String] = (10..<20).flatMap { second -> [String] in
    [
      "2025-08-10 21:57:\(second),333 INFO: Lock owner: pg2; I am pg1",
      "2025-08-10 21:57:\(second),340 INFO: no action. I am (pg1), a secondary, and following a leader (pg2)",
      "2025-08-10 21:57:\(second).629 UTC [50] PANIC:  could not write to file \"pg_wal/x\": a < b && c",
      "\tGET http://pg2:8008/patroni failed",
    ]
  }
  private static let text: String = records.map { $0 + "\n" }.joined()

  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func read(_ paths: [String]? = nil) -> (lines: [String], sources: Set<String>, losses: [String]) {
    var reader = LineReader(plan: InputPlan(paths: paths ?? [folder.path]))
    var lines: [ReadLine] = []
    while let batch = reader.next() { lines += ReadLine.lines(batch, reader.sources) }
    let losses = reader.diagnostics.filter(\.isLoss).map(\.reason)
    return (lines.map(\.payload).filter { !$0.isEmpty }, Set(lines.map(\.source)), losses)
  }

  private static func cell(_ text: String, _ separator: String) -> String {
    let needsQuotes = text.contains(separator) || text.contains("\"") || text.utf8.contains(0x0A)
    return needsQuotes ? "\"" + text.replacing("\"", with: "\"\"") + "\"" : text
  }

  // MARK: - Split

  private func split(into names: [String]) throws -> [String] {
    let bytes = Array(Self.text.utf8)
    let size = bytes.count / names.count + 30
    return try names.enumerated().map { try folder.write($1, Array(bytes.dropFirst($0 * size).prefix(size))) }
  }

  @Test(arguments: [
    ["pg1.log.aa", "pg1.log.ab", "pg1.log.ac"], ["pg1.log.00", "pg1.log.01"], ["pg1.log.001", "pg1.log.002"],
    ["pg1_aaa", "pg1_aab"], ["pg1.part00.log", "pg1.part01.log"], ["pg1-00.log", "pg1-01.log", "pg1-02.log"],
  ])
  func thePartsOfASplitFileAreOneLog(names: [String]) throws {
    let paths = try split(into: names)
    for found in [read(), read(paths.reversed())] {
      #expect(found.lines == Self.records)
      #expect(found.sources == ["pg1"])
    }
  }

  @Test func countersWidenAsThoseOfSplit() {
    #expect(SplitFile(path: "x{88..9001}")?.parts == ["x88", "x89", "x9000", "x9001"])
    #expect(SplitFile(path: "x{yz..zaaa}")?.parts == ["xyz", "xzaaa"])
    #expect(SplitFile(path: "x{89..90}")?.parts == ["x89", "x90"])
    #expect(SplitFile(path: "x{ab..aa}")?.parts == nil)
  }

  @Test func aMissingPartIsALoss() throws {
    _ = try split(into: ["xaa", "xab", "xad"])
    #expect(read().losses == ["this part of a split file is missing"])
  }

  @Test func noLinkIsOpenedAsAPart() throws {
    let paths = try split(into: ["xaa", "elsewhere"])
    try FileManager.default.createSymbolicLink(atPath: folder.path + "/xab", withDestinationPath: paths[1])
    #expect((try? ByteStream(folder.path + "/x{aa..ab}")) == nil)
  }

  @Test(arguments: [["node00.log", "node01.log"], ["node01", "node02"], ["db-aa.log", "db-ab.log"]])
  func numberedHostsAreNoParts(names: [String]) throws {
    for name in names { try folder.write(name, String(Self.text.replacing("pg1", with: name).dropLast())) }
    #expect(read().sources.count == 2)
  }

  // MARK: - Rotated into another folder

  @Test(arguments: [
    ("pg1/patroni/old/patroni.log.1", true), ("pg1/archive/patroni.log-20250810", true),
    ("pg1/patroni/old_logs/2025-08/patroni.log-1754863063", true), ("backup/pg1/patroni/patroni.log.1", true),
    ("pg1/patroni/pg2/patroni.log.1", false), ("pg2/patroni/old/patroni.log.1", false),
    ("pg1/patroni/old-primary/patroni.log.1", false), ("pg1/patroni/old/patroni.log", false),
  ])
  func aRotatedFileJoinsItsLog(path: String, joins: Bool) throws {
    let older = try folder.write(path, Self.records.prefix(20).joined(separator: "\n"))
    let current = try folder.write("pg1/patroni/patroni.log", Self.records.dropFirst(20).joined(separator: "\n"))
    #expect(
      InputPlan(paths: [folder.path]).inputs.map(\.files) == (joins ? [[older, current]] : [[older], [current]])
    )
  }

  // MARK: - Spreadsheets

  private static func sheet(_ lines: [String], openedWith opened: String, savedWith saved: String) -> String {
    let rows = lines.map { $0.components(separatedBy: opened) }
    let width = rows.map(\.count).max() ?? 0
    return rows.map { row in
      (row.map { cell($0, saved) } + [String](repeating: "", count: width - row.count)).joined(separator: saved)
        + "\r\n"
    }.joined()
  }

  @Test(arguments: [(",", ","), (";", ";"), (",", ";"), (",", "\t")], ["", "pg1  | "])
  func theCellsOfASpreadsheetAreJoined(separators: (String, String), prefix: String) throws {
    let lines = Self.records.map { prefix + $0 }
    try folder.write("pg1.csv", Self.sheet(lines, openedWith: separators.0, savedWith: separators.1))
    #expect(read().lines == Self.records)
    #expect(read().sources == ["pg1"])
  }

  @Test func aSpreadsheetForOldMacsIsJoined() throws {
    let sheet = Self.sheet(Self.records, openedWith: ",", savedWith: ",")
    try folder.write("pg1.csv", sheet.utf8.filter { $0 != 0x0A })
    #expect(read().lines == Self.records)
  }

  @Test func timesWithoutSecondsAreALoss() throws {
    let lines = Self.records.map { $0.contains("INFO") ? "8/10/2025 21:57" + String($0.dropFirst(19)) : $0 }
    try folder.write("pg1.csv", Self.sheet(lines, openedWith: ",", savedWith: ","))
    #expect(read().losses == [FileError.lostSeconds.reason])
  }

  @Test func statementsKeepTheirSemicolons() throws {
    let lines = (10..<30).map { "2025-08-10 21:57:\($0).629 UTC [50] LOG:  statement: SELECT 1;" }
    try folder.write("pg1.log", lines.joined(separator: "\n"))
    #expect(read().lines == lines)
  }

  // MARK: - Jira and Slack

  @Test(arguments: [",", ";"])
  func theLogInATicketIsRead(separator: String) throws {
    let (first, rest) = (Self.records.prefix(11), Self.records.dropFirst(11))
    let fields = (0..<300).map { "Custom field (\($0))" }
    let header: [String] = ["Summary", "Issue key"] + fields + ["Description", "Comment"]
    let texts: [String] = [
      "{code:java}" + first.joined(separator: "\r\n") + "{code}",
      "{noformat}\n" + rest.joined(separator: "\n") + "\n{noformat}",
    ]
    let row: [String] = ["Down", "OPS-1"] + fields.map { _ in "" } + texts
    let table = [header, row].map { $0.map { Self.cell($0, separator) }.joined(separator: separator) + "\r\n" }
    try folder.write("Jira.csv", table.joined())
    #expect(read().lines == Self.records)
  }

  private static func posts() -> [[String: Any]] {
    [records.prefix(11), records.dropFirst(11)].enumerated().map { index, lines in
      let text = lines.joined(separator: "\n")
      let escaped = text.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
      let link = index == 0 ? "<http://pg2:8008/patroni>" : "<http://pg2:8008/patroni|http://pg2:8008/patroni>"
      let markup = "```" + escaped.replacing("http://pg2:8008/patroni", with: link) + "```"
      return ["type": "message", "ts": "175486306\(index).000100", "text": markup, "blocks": [["text": text]]]
    }
  }

  @Test(arguments: [false, true])
  func theMessagesOfSlackAreRead(isFromAPI: Bool) throws {
    let reply: [String: Any] = ["ok": true, "messages": Array(Self.posts().reversed())]
    let json = try JSONSerialization.data(withJSONObject: isFromAPI ? reply as Any : Self.posts() as Any)
    try folder.write("ops/2025-08-10.json", Array(json))
    #expect(read().lines == Self.records)
    #expect(read().losses == [])
  }

  @Test func aSnippetIsALoss() throws {
    let snippet: [String: Any] = ["type": "message", "ts": "1754863069.1", "text": "", "files": [["mode": "snippet"]]]
    try folder.write("2025-08-10.json", Array(try JSONSerialization.data(withJSONObject: Self.posts() + [snippet])))
    #expect(read().losses == [FileError.slackSnippet.reason])
  }
}
