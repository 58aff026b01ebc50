import Foundation
import Model
@testable import Reading
import Testing

@Suite struct LineReaderTests {
  /// `one\n` and `two\n`, as `gzip -n` and `zstd` compress them.
  private static let gzipOne: [UInt8] = [
    0x1F, 0x8B, 0x08, 0x00, 0x00, 0x00, 0x00, 0x00, 0x00, 0x03, 0xCB, 0xCF, 0x4B, 0xE5, 0x02, 0x00, 0x9F, 0xA8, 0x17,
    0xF8, 0x04, 0x00, 0x00, 0x00,
  ]
  private static let gzipTwo: [UInt8] = [
    0x1F, 0x8B, 0x08, 0x00, 0x00, 0x00, 0x00, 0x00, 0x00, 0x03, 0x2B, 0x29, 0xCF, 0xE7, 0x02, 0x00, 0x74, 0x08, 0x17,
    0x96, 0x04, 0x00, 0x00, 0x00,
  ]
  private static let zstdOne: [UInt8] = [
    0x28, 0xB5, 0x2F, 0xFD, 0x20, 0x04, 0x21, 0x00, 0x00, 0x6F, 0x6E, 0x65, 0x0A,
  ]

  private struct Result {
    var lines: [ReadLine] = []
    var diagnostics: [InputDiagnostic] = []
    var sources: [Source] = []
  }

  private func read(_ paths: [String]) -> Result {
    var reader = LineReader(plan: InputPlan(paths: paths))
    var result = Result()
    while let batch = reader.next() {
      result.lines += ReadLine.lines(batch, reader.sources)
    }
    result.diagnostics = reader.diagnostics
    result.sources = reader.sources
    return result
  }

  @Test(arguments: [
    ("[21:57:23] WRITE: ID=7, Data='Test data'", true), ("[2025-08-10 21:57:23] WRITE: ID=7", true),
    ("<134>Aug 10 21:57:24 haproxy[8]: Connect from", true), ("<134>Aug 10 21:57:24 lb1 haproxy[8]: Connect", false),
    ("[12345.678901] db1 kernel: Killed process 7", false), ("[pod/pg-0/postgres] 2025-08-10 21:57:23", false),
    ("2025-08-10 21:57:23 2025-08-10 21:57:23,001 INFO: x", false),
  ])
  func onlyLinesWithoutAPrefixArePlain(line: String, isPlain: Bool) {
    let bytes = Array(line.utf8)
    let answer = PlainLines.isPlain(bytes.span)
    #expect(answer == isPlain)
  }

  @Test func compressedByContentAndNotByName() throws {
    let folder = try TemporaryFolder()
    let members = try folder.write("a.log", Self.gzipOne + Self.gzipTwo + [0, 0, 0])
    let frames = try folder.write("b.log.gz", Self.zstdOne + Self.zstdOne)
    #expect(read([members]).lines.map(\.payload) == ["one", "two"])
    let second = read([frames])
    #expect(second.lines.map(\.payload) == ["one", "one"])
    #expect(second.diagnostics == [])
    #expect(second.lines.map(\.source) == ["b", "b"])
  }

  @Test func textAndGzipInOneFile() throws {
    let folder = try TemporaryFolder()
    let first = read([try folder.write("a.log", Self.gzipOne + Array("text\n".utf8) + Self.gzipTwo)])
    #expect(first.lines.map(\.payload) == ["one", "text", "two"])
    let text = Array(String(repeating: "a line of text\n", count: 100).utf8)
    #expect(read([try folder.write("b.log", text + Self.gzipTwo)]).diagnostics.map(\.isLoss) == [true])
  }

  @Test func textBehindNULsOrASkippableFrame() throws {
    let folder = try TemporaryFolder()
    try folder.write("a.log", [UInt8](repeating: 0, count: 200_000) + Array("text\n".utf8))
    try folder.write("b.log.zst", [0x50, 0x2A, 0x4D, 0x18, 4, 0, 0, 0, 13, 0, 0, 0] + Self.zstdOne)
    #expect(read([folder.path]).lines.map(\.payload) == ["text", "one"])
  }

  @Test func endlessNULsAreRefused() {
    #expect(read(["/dev/zero"]).diagnostics == [InputDiagnostic("/dev/zero", .binary)])
  }

  @Test func aFolderSkipsNoLogInSilence() throws {
    let (folder, other) = (try TemporaryFolder(), try TemporaryFolder())
    try folder.write("day/patroni.service.log", "unit\n")
    try folder.write("day/patroni.service", "[Unit]\n")
    try folder.write("day/rows.json", "\n{\"a\": 1}\n")
    let binary = try folder.write("day/binary.log", [UInt8](repeating: 1, count: 100))
    try FileManager.default.createSymbolicLink(atPath: folder.path + "/latest", withDestinationPath: "day")
    try FileManager.default.createSymbolicLink(atPath: folder.path + "/other", withDestinationPath: other.path)
    let result = read([folder.path])
    #expect(result.lines.map(\.payload) == ["unit", "", "{\"a\": 1}"])
    #expect(result.diagnostics.map(\.path) == [binary, folder.path, folder.path + "/other"])
    #expect(result.diagnostics.map(\.isLoss) == [true, false, false])
    try other.write("node/pg1.log", "elsewhere\n")
    #expect(read([folder.path]).diagnostics.map(\.isLoss) == [true, false, true])
    #expect(read([folder.path, other.path]).diagnostics.map(\.path) == [binary, folder.path])
  }

  private static func row(_ number: Int, key: String = "body") -> String {
    #"{"svc": "pg\#(number % 2)", "\#(key)": "2025-08-10 21:57:21,333 INFO: line \#(number)"}"#
  }

  @Test(arguments: [#"{"svc": "pg2","#, #"{"svc": "pg2", "body": "2025-08"#, #"{"svc": "pg2", "tags": {"a"#])
  func aRowThatIsCutOffCostsNoOthers(cut: String) throws {
    let rows = (0..<50).map { Self.row($0) } + [cut] + (50..<100).map { Self.row($0) }
    let folder = try TemporaryFolder()
    #expect(read([try folder.write("a.json", rows.joined(separator: "\n"))]).lines.count == 100)
  }

  @Test func rowsWithAnotherKeyOrForm() throws {
    let rows = (0..<3000).map { Self.row($0, key: $0 < 2500 ? "body" : "msg") + "\n" }.joined()
    let folder = try TemporaryFolder()
    let whole = read([try folder.write("a.json", rows)])
    #expect(whole.lines.count == 3000 && whole.diagnostics.isEmpty)
    let joined = read([try folder.write("b.json", rows + "pg1 | 2025-08-10 21:57:22,333 INFO: plain\n")])
    #expect(joined.diagnostics.map(\.isLoss) == [true])
  }

  @Test(arguments: ["/var/run/postgresql:5432 - no response", "/run/service/patroni: sleeping 30 seconds"])
  func outputOfAToolIsNoRestOfARepeatedLine(output: String) {
    let round = "2025-08-10 21:57:43,740 INFO: establishing a new patroni connection to the cluster\n\(output)\n"
    #expect(ReadLine.read(String(repeating: round, count: 4)).count == 8)
  }

  @Test func textsThatOnlyLookLikeAWrapping() throws {
    let folder = try TemporaryFolder()
    let mail = "2025-08-10 21:57:21.333 UTC [7] LOG:  statement: INSERT INTO outbox VALUES ('\nMIME-Version: 1.0')\n"
    #expect(read([try folder.write("a.log", mail)]).lines.count == 2)
    let rows = [#"E'\\\\n"#, "two", "three"].map { #"{"log":"\#($0)","stream":"stderr"}"# + "\n" }
    #expect(read([try folder.write("b.log", rows.joined())]).lines.count == 3)
  }

  @Test func damagedAndTruncated() throws {
    let folder = try TemporaryFolder()
    var damaged = Self.gzipTwo
    damaged[20] ^= 0xFF
    let first = try folder.write("1.log", Self.gzipOne + damaged)
    let second = try folder.write("2.log", Self.gzipOne + Self.gzipTwo.prefix(14))
    let third = try folder.write("3.log", Array(Self.zstdOne.prefix(11)))
    let result = read([first, second, third])
    #expect(result.lines.filter { $0.source == "1" }.map(\.payload).first == "one")
    #expect(result.lines.filter { $0.source == "2" }.map(\.payload).first == "one")
    #expect(result.diagnostics.map(\.path) == [first, second, third])
    #expect(result.diagnostics[0].reason.contains("damaged"))
    #expect(result.diagnostics[1].reason.contains("ends too early"))
    #expect(result.diagnostics[2].reason.contains("ends too early"))
  }

  @Test func rotatedPiecesAreOneSource() throws {
    let folder = try TemporaryFolder()
    let time = "2025-08-10 21:5"
    let oldest = try folder.write("app.log.2.gz", Self.gzipOne)
    let middle = try folder.write("app.log.1", "\(time)1:00,000 INFO: b\nno line feed")
    let newest = try folder.write("app.log", "\(time)2:00,000 INFO: c\n")
    let other = try folder.write("other.log", "\(time)0:00,000 INFO: x\n")
    let result = read([newest, oldest, other, middle])
    #expect(result.sources.map(\.name) == ["other", "app"] || result.sources.map(\.name) == ["app", "other"])
    let lines = result.lines.filter { $0.source == "app" }
    #expect(lines.map(\.payload) == ["one", "\(time)1:00,000 INFO: b", "no line feed", "\(time)2:00,000 INFO: c"])
    #expect(lines.map(\.number) == [1, 1, 2, 1])
  }

  @Test func orderOfArgumentsDoesNotMatter() throws {
    let folder = try TemporaryFolder()
    let early = try folder.write("postgresql-2025-08-10_000000.log", "2025-08-10 00:00:00.100 UTC [1] LOG:  a\n")
    let late = try folder.write("postgresql-2025-08-11_000000.log", "2025-08-11 00:00:00.100 UTC [1] LOG:  b\n")
    let weekday = try folder.write("pg-Mon.log", "2025-08-11 00:00:00.100 UTC [1] LOG:  d\n")
    let sunday = try folder.write("pg-Sun.log", "2025-08-10 00:00:00.100 UTC [1] LOG:  c\n")
    let one = read([late, weekday, early, sunday])
    let other = read([sunday, early, weekday, late])
    #expect(one.lines == other.lines)
    #expect(one.lines.map { String($0.payload.suffix(1)) } == ["c", "d", "a", "b"])
    #expect(one.lines.map(\.source) == ["pg", "pg", "postgresql", "postgresql"])
  }

  @Test func foldersAreSearched() throws {
    let folder = try TemporaryFolder()
    try folder.write("pg1/patroni.log", "2025-08-10 21:57:21,333 INFO: a\n")
    try folder.write("pg2/patroni.log", "2025-08-10 21:57:22,333 INFO: b\n")
    try folder.write("pg2/.hidden.log", "2025-08-10 21:57:22,333 INFO: hidden\n")
    try folder.write("README.md", "text\n")
    try folder.write("LICENSE", "Permission is granted\n")
    try folder.write("patroni.socket", "[Socket]\n")
    try folder.write("pg3/current", "2020-10-12_09:51:11.41870 INFO: c\n")
    try folder.write("expected.json", "{\n  \"a\": 1\n}\n")
    try folder.write("core.log", [UInt8](repeating: 1, count: 100))
    let result = read([folder.path])
    #expect(result.lines.map(\.source) == ["pg3", "pg1", "pg2"])
    #expect(result.lines.map(\.program) == ["current", "patroni", "patroni"])
    #expect(result.diagnostics.filter(\.isLoss) == [InputDiagnostic(folder.path + "/core.log", .binary)])
  }

  @Test func whatIsNotLookedThroughIsSaid() throws {
    let folder = try TemporaryFolder()
    try folder.write("pg1.log", "2025-08-10 21:57:21,333 INFO: a\n")
    let deep = String(repeating: "in/", count: 17)
    try folder.write("\(deep)pg2.log", "2025-08-10 21:57:22,333 INFO: b\n")
    let result = read([folder.path])
    #expect(result.lines.map(\.source) == ["pg1"])
    #expect(result.diagnostics.map(\.path) == ["\(folder.path)/\(deep.dropLast())"])
  }

  @Test func whatCannotBeReadIsSaid() throws {
    let folder = try TemporaryFolder()
    let missing = folder.path + "/missing.log"
    let good = try folder.write("good.log", "line\n")
    let empty = try folder.write("empty.log", "")
    let wide = try folder.write("wide.log", [0xFF, 0xFE, 0x61, 0x00, 0x0A, 0x00])
    let binary = try folder.write("core.log", [UInt8](repeating: 7, count: 64))
    let journal = try folder.write("system.journal", "LPKSHHRH....")
    let result = read([missing, wide, good, empty, binary, journal, good])
    #expect(result.lines.map(\.payload) == ["line", "a"])
    #expect(result.diagnostics.map(\.path) == [binary, missing, journal])
    #expect(result.diagnostics[1].reason == "no such file or directory")
    #expect(result.diagnostics.last?.help.contains("journalctl") == true)
    #expect(read([folder.path + "/nothing"]).diagnostics.count == 1)
  }

  @Test func blocksAreSeamless() throws {
    let folder = try TemporaryFolder()
    let line = "pg1        | 2025-08-10 21:57:21,333 INFO: no action. I am (pg1), the leader with the lock\n"
    let path = try folder.write("compose.log", String(repeating: line, count: 20_000))
    var reader = LineReader(plan: InputPlan(paths: [path]))
    var number = 0
    while let batch = reader.next() {
      #expect(batch.firstArrival == number)
      for record in batch.lines {
        number += 1
        guard record.number == number, record.length == line.utf8.count - 14 else {
          Issue.record("line \(number) has number \(record.number) and length \(record.length)")
          return
        }
      }
    }
    #expect(reader.linesRead == 20_000)
    #expect(reader.bytesRead == line.utf8.count * 20_000)
  }
}
