import Foundation
import Reporting
import TestSupport
import Testing

@testable import Bundles

@Suite("The archive of a bundle")
struct TarTests {
  private static let archive = TarArchive(entries: [
    ArchivedFile(name: "a/manifest.json", bytes: ArraySlice("{}".utf8)),
    ArchivedFile(name: "a/empty", bytes: []),
    ArchivedFile(
      name: String(repeating: "folder/", count: 20) + "long.log",
      bytes: ArraySlice(repeating: 7, count: 1025)
    ),
  ])

  @Test("An archive can be read again")
  func roundTrip() throws {
    let read = try TarArchive(bytes: Self.archive.bytes()).entries
    #expect(read.map(\.name) == Self.archive.entries.map(\.name))
    #expect(try read.map { try $0.read(0..<$0.size) } == Self.archive.entries.map { try $0.read(0..<$0.size) })
  }

  @Test("A large file is written without being read as a whole")
  func largeFile() throws {
    let content = (0..<1_000_003).map { UInt8($0 % 251) }
    let file = ArchivedFile(name: "a.log", size: content.count) { part in
      #expect(part.count < content.count / 2)
      return Array(content[part])
    }
    let read = try #require(try TarArchive(bytes: TarArchive(entries: [file]).bytes()).entries.first)
    let isSame = try read.parts.flatMap(read.read) == content
    #expect(isSame)
  }

  @Test("tar itself reads it")
  func foreignReader() throws {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["tar", "--list", "--file", "-"]
    let (input, output) = (Pipe(), Pipe())
    process.standardInput = input
    process.standardOutput = output
    try process.run()
    input.fileHandleForWriting.write(Data(try Self.archive.bytes()))
    try input.fileHandleForWriting.close()
    process.waitUntilExit()
    let names = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    #expect(process.terminationStatus == 0)
    #expect(names.split(separator: "\n").map(String.init) == Self.archive.entries.map(\.name))
  }

  @Test("Names of any length are kept, also for tar", arguments: [101, 255, 989, 990, 991])
  func longNames(length: Int) throws {
    let name = String(repeating: "n", count: length)
    let bytes = try TarArchive(entries: [ArchivedFile(name: name, bytes: [1]), ArchivedFile(name: "b", bytes: [])])
      .bytes()
    #expect(try TarArchive(bytes: bytes).entries.map(\.name) == [name, "b"])
    #expect(try runTool(["tar", "-tf", "-"], input: String(decoding: bytes, as: UTF8.self)).output == "\(name)\nb\n")
    let hostile = bytes.replacing("path=nnn".utf8, with: "path=../".utf8)
    #expect(throws: CaseError.self) { try TarArchive(bytes: hostile) }
  }

  @Test(
    "Names outside the folder are refused",
    arguments: ["../x", "/etc/passwd", "a/../../b", "a//b", "", "./x"]
  )
  func hostileNames(_ name: String) throws {
    #expect(throws: CaseError.self) { try TarArchive(entries: [ArchivedFile(name: name, bytes: [])]).bytes() }
    var bytes = try TarArchive(entries: [ArchivedFile(name: "abcdefghijkl", bytes: [])]).bytes()
    for (offset, byte) in (Array(name.utf8) + [0]).enumerated() { bytes[offset] = byte }
    Self.mendChecksum(&bytes)
    #expect(throws: CaseError.name(name)) { try TarArchive(bytes: bytes) }
  }

  @Test("A damaged or incomplete archive is refused")
  func damage() throws {
    let bytes = try Self.archive.bytes()
    for length in stride(from: 0, to: bytes.count - 1024, by: 256) {
      #expect(throws: CaseError.self) { try TarArchive(bytes: Array(bytes[..<length])) }
    }
    var other = bytes
    other[3] ^= 1
    #expect(throws: CaseError.damaged) { try TarArchive(bytes: other) }
  }

  private static func mendChecksum(_ bytes: inout [UInt8]) {
    for index in 148..<156 { bytes[index] = 0x20 }
    let sum = bytes[..<512].reduce(0) { $0 + Int($1) }
    let digits = String(sum, radix: 8)
    let field = String(repeating: "0", count: 6 - digits.count) + digits + "\u{0} "
    for (offset, byte) in field.utf8.enumerated() { bytes[148 + offset] = byte }
  }
}

@Suite("Names of logs in a bundle")
struct CasePathTests {
  @Test("Folders that may name a node are kept, and names are relative and unique")
  func names() {
    let paths = ["/var/log/pg1/patroni.log", "../x/pg2/patroni.log", "a.log", "./a.log", "-"]
    let names = CasePaths.names(of: paths)
    #expect(names == ["log/pg1/patroni.log", "x/pg2/patroni.log", "a.log", "copy2/a.log", "-"])
  }

  @Test("With names hidden, unknown names of files and folders are replaced")
  func hidden() {
    let names = CasePaths.names(
      of: ["/home/alice/acme/pg1.log.gz", "acme.log", "logs/haproxy-2.log", "acme-pg1/postgresql.acme.log"],
      hidesUnknown: true
    ) {
      $0.replacing("pg1", with: "node-1")
    }
    #expect(names == ["folder/folder/node-1.log.gz", "log.log", "logs/haproxy-2.log", "x-node-1/postgresql.x.log"])
  }
}

@Suite("Excerpts of logs")
struct LineSieveTests {
  @Test("Omitted lines are empty, so that line numbers stay the same", arguments: ["a\nb\nc\nd\n", "a\nb\nc\nd"])
  func kept(_ text: String) {
    for size in 1...8 {
      var filter = LineFilter(keeping: [11...11, 13...20], first: 10)
      var rest = ArraySlice(text.utf8)
      var bytes: [UInt8] = []
      while !rest.isEmpty {
        filter.take(rest.prefix(size))
        rest = rest.dropFirst(size)
        let lines = filter.release(isLast: rest.isEmpty)
        #expect(rest.isEmpty || lines.isEmpty || lines.last == 0x0A)
        bytes += lines
      }
      #expect(filter.lines == 4)
      #expect(String(decoding: bytes, as: UTF8.self) == text.replacing("a", with: "").replacing("c", with: ""))
    }
  }
}

extension TarArchive {
  fileprivate func bytes() throws -> [UInt8] {
    var result: [UInt8] = []
    try write { result += $0 }
    return result
  }
}
