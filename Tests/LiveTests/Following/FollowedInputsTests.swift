import Foundation
import Platform
@testable import Reading
import Testing
import TestSupport

@testable import Live

/// Lines of a log, told apart by their numbers.
private func line(_ number: Int) -> String { "2026-12-22 10:00:\(10 + number),000 INFO: line \(number)\n" }

private func lines(_ numbers: some Sequence<Int>) -> String { numbers.map(line).joined() }

/// Inputs, and what arrives from them.
private final class Inputs {
  private var inputs: FollowedInputs

  init(paths: [String], start: FileFollower.Start, checkpoints: [InputCheckpoint] = []) {
    inputs = FollowedInputs(paths: paths, start: start, checkpoints: checkpoints)
  }

  var count: Int { inputs.identities.count }
  var isEmpty: Bool { inputs.isEmpty }

  /// Everything that arrives until nothing more does, by the input's name; `|` stands for the end of a file.
  func text(at uptime: Double = 0, journal: LineJournal? = nil) -> [String: String] {
    var text: [String: String] = [:]
    for _ in 0..<1000 {
      var isAtEnd = true
      for arrival in inputs.read(ready: [], uptime: uptime) {
        let identity = inputs.identities[arrival.input]
        journal?.record(arrival, of: identity)
        switch arrival.event {
        case .bytes(let bytes): text[identity.name, default: ""] += String(decoding: bytes, as: UTF8.self)
        case .fileEnded: text[identity.name, default: ""] += "|"
        case .paused, .note, .finished: continue
        }
        isAtEnd = false
      }
      if isAtEnd { break }
    }
    return text
  }
}

@Suite("Logs that are followed through all of their files")
struct FollowedInputsTests {
  private func append(_ text: String, to path: String) throws {
    let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
    try file.seekToEnd()
    try file.write(contentsOf: Data(text.utf8))
    try file.close()
  }

  @Test("a log goes on under its next name, whether a file, a folder or a pattern was named", arguments: [0, 1, 2])
  func newNames(way: Int) throws {
    let scratch = try ScratchDirectory()
    let first = try scratch.write(line(0), to: "postgresql-2026-12-21_000000.log")
    let paths = [[first], [scratch.url.path], [scratch.path("postgresql-*.log")]][way]
    let inputs = Inputs(paths: paths, start: .beginning)
    #expect(inputs.text().values.joined() == line(0))
    let second = try scratch.write("", to: "postgresql-2026-12-22_000000.log")
    try append(line(1), to: first)
    #expect(inputs.text(at: 10).values.joined() == line(1))
    try append(line(2), to: second)
    #expect(inputs.text(at: 20).values.joined() == "|" + line(2))
    #expect(inputs.count == 1)
  }

  @Test("a log that is rotated again while its older files are read loses none", arguments: 0..<4)
  func rotationWhileBehind(reads: Int) throws {
    let scratch = try ScratchDirectory()
    let path = try scratch.write(line(0), to: "patroni.log")
    let log = FollowedLog(input: 0, files: [path], start: .beginning)
    var text = ""
    func read(_ count: Int) {
      for case .bytes(let bytes) in (0..<count).flatMap({ _ in log.read() }) {
        text += String(decoding: bytes, as: UTF8.self)
      }
    }
    func rotate(_ number: Int) throws {
      try FileManager.default.moveItem(atPath: path, toPath: path + "-2026122\(number)")
      _ = try scratch.write(line(number), to: "patroni.log")
    }
    read(2)
    try rotate(1)
    try rotate(2)
    read(reads)
    try rotate(3)
    read(20)
    #expect(text == lines(0...3))
  }

  @Test("a file that appears in a folder after an hour is an input of its own, and one that is deleted is released")
  func appearing() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.write(line(0), to: "pg1/patroni.log")
    let inputs = Inputs(paths: [scratch.url.path], start: .end)
    #expect(inputs.text().isEmpty)
    _ = try scratch.write(line(1), to: "pg2/patroni.log")
    #expect(inputs.text(at: 3600) == ["pg2": line(1)])
    try FileManager.default.removeItem(atPath: scratch.path("pg2"))
    #expect(inputs.text(at: 7200) == ["pg2": "|"])
    _ = try scratch.write(line(2), to: "pg2/patroni.log")
    #expect(inputs.text(at: 7300) == ["pg2": line(2)])
    #expect(inputs.count == 2)
  }

  @Test("a folder and a pattern without a file are waited for")
  func waiting() throws {
    let scratch = try ScratchDirectory()
    let inputs = Inputs(paths: [scratch.path("*/*.log")], start: .end)
    #expect(!inputs.isEmpty)
    #expect(inputs.text().isEmpty)
    _ = try scratch.write(line(1), to: "pg2/patroni.log")
    #expect(inputs.text(at: 60).values.joined() == line(1))
  }

  @Test("lines that were not read before a log was rotated are read", arguments: [0, 1, 2])
  func unread(way: Int) throws {
    let scratch = try ScratchDirectory()
    let path = try scratch.write(lines(0..<5), to: "logs/patroni.log")
    let inputs = Inputs(paths: [scratch.path("logs")], start: .beginning)
    #expect(inputs.text().values.joined() == lines(0..<5))
    try append(lines(5..<7), to: path)
    let last = way == 1 ? 30 : 9
    if way < 2 {
      try FileManager.default.copyItem(atPath: path, toPath: path + ".1")
      #expect(truncate(path, 0) == 0)
      try append(lines(7..<last), to: path)
    } else {
      try FileManager.default.moveItem(atPath: path, toPath: path + ".2")
      _ = try scratch.write(line(7), to: "logs/patroni.log.1")
      _ = try scratch.write(line(8), to: "logs/patroni.log")
    }
    #expect(inputs.text(at: 10).values.joined().replacing("|", with: "") == lines(5..<last))
    #expect(inputs.text(at: 20).isEmpty)
  }

  @Test("a log that is rotated after a restart and before its first read is read to its end", arguments: [false, true])
  func rotatedMeanwhile(isCopied: Bool) throws {
    let scratch = try ScratchDirectory()
    let folder = scratch.path("state")
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    let path = try scratch.write(lines(0..<5), to: "logs/patroni.log")
    let journal = LineJournal(folder: folder, limit: 1 << 24)
    #expect(
      Inputs(paths: [scratch.path("logs")], start: .beginning).text(journal: journal).values.joined() == lines(0..<5)
    )
    journal.finish()
    try append(lines(5..<7), to: path)
    let checkpoints = JournalReader(folder: folder).inputs
    let inputs = Inputs(paths: [scratch.path("logs")], start: .beginning, checkpoints: checkpoints)
    if isCopied {
      try FileManager.default.copyItem(atPath: path, toPath: path + ".1")
      #expect(truncate(path, 0) == 0)
      try append(lines(7..<20), to: path)
    } else {
      try FileManager.default.moveItem(atPath: path, toPath: path + ".1")
      _ = try scratch.write(lines(7..<20), to: "logs/patroni.log")
    }
    #expect(inputs.text().values.joined().replacing("|", with: "") == lines(5..<20))
  }

  @Test("a log that was renamed and has no successor yet is not read again", arguments: [false, true])
  func noSuccessor(isStopped: Bool) throws {
    let scratch = try ScratchDirectory()
    let folder = scratch.path("state")
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    let path = try scratch.write(lines(2..<5), to: "logs/patroni.log")
    if isStopped { _ = try scratch.write(lines(0..<2), to: "logs/patroni.log.1") }
    let journal = LineJournal(folder: folder, limit: 1 << 24)
    _ = Inputs(paths: [scratch.path("logs")], start: .beginning).text(journal: journal)
    journal.finish()
    func rotate() throws {
      if isStopped { try FileManager.default.moveItem(atPath: path + ".1", toPath: path + ".2") }
      try FileManager.default.moveItem(atPath: path, toPath: path + ".1")
    }
    if isStopped {
      try append(lines(5..<7), to: path)
      try rotate()
    }
    let checkpoints = JournalReader(folder: folder).inputs
    let inputs = Inputs(paths: [scratch.path("logs")], start: .beginning, checkpoints: checkpoints)
    #expect(inputs.text().values.joined() == (isStopped ? lines(5..<7) : ""))
    if !isStopped { try rotate() }
    #expect(inputs.text(at: 10).isEmpty)
    _ = try scratch.write(lines(7..<9), to: "logs/patroni.log")
    #expect(inputs.text(at: 20).values.joined().replacing("|", with: "") == lines(7..<9))
    #expect(inputs.count == 1)
  }

  /// What happens to a log while nobody reads it.
  enum Absence: String, CaseIterable {
    case nothing
    case renamed
    case renamedTwice
    case compressed
    case copiedAndTruncated
    case truncated
    case newName
  }

  @Test("after a restart, each line is read once, whatever became of the file", arguments: Absence.allCases)
  func restart(absence: Absence) throws {
    let scratch = try ScratchDirectory()
    let folder = scratch.path("state")
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    let name = absence == .newName ? "logs/patroni-2026-12-21.log" : "logs/patroni.log"
    let path = try scratch.write(lines(0..<5), to: name)
    let paths = [scratch.path("logs")]
    var journal = LineJournal(folder: folder, limit: 1 << 24)
    var inputs = Inputs(paths: paths, start: .beginning)
    #expect(inputs.text(journal: journal).values.joined() == lines(0..<5))
    journal.finish()

    try append(lines(5..<7), to: path)
    switch absence {
    case .nothing: try append(lines(7..<9), to: path)
    case .renamed, .renamedTwice, .compressed:
      try FileManager.default.moveItem(atPath: path, toPath: path + ".1")
      _ = try scratch.write(line(7), to: name)
      if absence == .renamedTwice {
        try FileManager.default.moveItem(atPath: path + ".1", toPath: path + ".2")
        try FileManager.default.moveItem(atPath: path, toPath: path + ".1")
        _ = try scratch.write(line(8), to: name)
      } else {
        try append(line(8), to: path)
      }
      if absence == .compressed { #expect(ShortProgram.run("gzip", [path + ".1"], seconds: 10).isSuccess) }
    case .copiedAndTruncated:
      try FileManager.default.copyItem(atPath: path, toPath: path + ".1")
      #expect(truncate(path, 0) == 0)
      try append(lines(7..<9), to: path)
    case .truncated:
      #expect(truncate(path, 0) == 0)
      try append(lines(7..<9), to: path)
    case .newName: _ = try scratch.write(lines(7..<9), to: "logs/patroni-2026-12-22.log")
    }

    let reader = JournalReader(folder: folder)
    var replayed = ""
    reader.replay { _, event in if case .bytes(let bytes) = event { replayed += String(decoding: bytes, as: UTF8.self) }
    }
    #expect(replayed == lines(0..<5))
    journal = LineJournal(folder: folder, limit: 1 << 24)
    inputs = Inputs(paths: paths, start: .recent(bytes: 10), checkpoints: reader.inputs)
    #expect(inputs.count == 1)
    let rest = inputs.text(journal: journal).values.joined().replacing("|", with: "")
    // What was written and truncated while nobody read is lost.
    #expect(rest == lines(absence == .truncated ? 7..<9 : 5..<9))
    journal.finish()
    inputs = Inputs(paths: paths, start: .recent(bytes: 10), checkpoints: JournalReader(folder: folder).inputs)
    #expect(inputs.text().isEmpty)
  }

  @Test("a secret that arrives in two pieces is not kept, and the next run goes on after it")
  func secretInPieces() throws {
    let scratch = try ScratchDirectory()
    let state = try ScratchDirectory()
    let log = try scratch.write(line(0) + "login with password=hun", to: "a.log")
    for (expected, more) in [
      (line(0) + "login with password=hun", "ter2222222 failed\n"),
      ("login with password=hunter2222222 failed\n", line(1)), (line(1), ""),
    ] {
      let checkpoints = JournalReader(folder: state.url.path).inputs
      let journal = LineJournal(folder: state.url.path, limit: 1 << 24, inputs: checkpoints)
      let inputs = Inputs(paths: [log], start: .beginning, checkpoints: checkpoints)
      #expect(inputs.text(journal: journal).values.joined() == expected)
      journal.finish()
      try append(more, to: log)
    }
    let kept = try state.names().map {
      String(decoding: try Data(contentsOf: state.url.appendingPathComponent($0)), as: UTF8.self)
    }.joined()
    #expect(kept.contains("password=[hidden] failed") && !kept.contains("=hun") && !kept.contains("ter2"))
  }

  @Test("a journal that breaks off is read up to there, and one of another version is named")
  func damage() throws {
    let scratch = try ScratchDirectory()
    let log = try scratch.write(lines(0..<3), to: "a.log")
    let folder = scratch.path("state")
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    let journal = LineJournal(folder: folder, limit: 1 << 24)
    let inputs = Inputs(paths: [log], start: .beginning)
    _ = inputs.text(journal: journal)
    journal.finish()
    let name = try #require(try FileManager.default.contentsOfDirectory(atPath: folder).first)
    let whole = try Data(contentsOf: URL(fileURLWithPath: "\(folder)/\(name)"))
    for length in [0, 5, 18, 30, whole.count - 40, whole.count - 1] {
      try whole.prefix(length).write(to: URL(fileURLWithPath: "\(folder)/\(name)"))
      let reader = JournalReader(folder: folder)
      #expect(reader.unreadable.isEmpty)
      #expect(reader.inputs.allSatisfy { $0.place == nil })
    }
    try Data("failscope.lines/9\n".utf8).write(to: URL(fileURLWithPath: "\(folder)/\(name)"))
    #expect(JournalReader(folder: folder).unreadable.count == 1)
  }

  @Test("the journal stays within its size, and begins with a whole line")
  func size() throws {
    let scratch = try ScratchDirectory()
    let limit = 1 << 20
    let identity = InputIdentity(path: "/x.log", index: 0, name: "x")
    for run in 0..<40 {
      let journal = LineJournal(folder: scratch.url.path, limit: limit)
      let text = (0..<1000).map { "run \(run) line \($0) \(String(repeating: "x", count: 50))\n" }.joined()
      journal.record(
        .init(input: 0, event: .bytes(Array(text.utf8)), place: FileOffset(path: "/x.log", offset: 1)),
        of: identity
      )
      journal.finish()
    }
    let sizes = try scratch.names().map { try Data(contentsOf: scratch.url.appendingPathComponent($0)).count }
    #expect(sizes.reduce(0, +) <= limit)
    #expect(sizes.count > 5)
    var first: [UInt8]?
    JournalReader(folder: scratch.url.path).replay { _, event in
      if case .bytes(let bytes) = event, first == nil { first = bytes }
    }
    #expect(String(decoding: try #require(first).prefix(4), as: UTF8.self) == "run ")
  }

  @Test("only the latest files of a long journal are read again, from a whole line on", .slow)
  func latestLines() throws {
    let scratch = try ScratchDirectory()
    let folder = scratch.path("state")
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    let log = try scratch.write("", to: "x.log")
    let identity = InputIdentity(path: log, index: 0, name: "x")
    let head = "2025-08-10 21:57:58,721 INFO: Lock owner: first-member; I am "
    let text = Array((0..<50_000).map { "\(head)node-\($0)\n" }.joined().utf8)
    let journal = LineJournal(folder: folder, limit: 1 << 23)
    // The pieces end inside of lines.
    for start in stride(from: 0, to: text.count, by: 200_001) {
      let end = min(start + 200_001, text.count)
      let place = FileOffset(path: log, offset: end)
      journal.record(.init(input: 0, event: .bytes(Array(text[start..<end])), place: place), of: identity)
      #expect(journal.waitUntilWritten())
    }
    journal.finish()
    var read: [UInt8] = []
    let reader = JournalReader(folder: folder) { _ in .infinity }
    reader.replay { _, event in if case .bytes(let bytes) = event { read += bytes } }
    #expect(read.count > 1 << 20)
    #expect(read.count < 2 << 20)
    #expect(read.starts(with: Array(head.utf8)))
    #expect(text.suffix(read.count) == read[...])
    #expect(reader.inputs.map(\.place) == [FileOffset(path: log, offset: text.count)])
    #expect(JournalReader(folder: folder).inputs == reader.inputs)
    var all = 0
    JournalReader(folder: folder) { $0 - 10 }.replay { _, event in
      if case .bytes(let bytes) = event { all += bytes.count }
    }
    #expect(all == text.count)
  }

  @Test("names with a date stand for the names of other days")
  func dates() {
    let digits = String(repeating: "[0-9]", count: 4)
    let two = "[0-9][0-9]"
    #expect(WatchedPaths.datePattern("/a/pg-2026-12-22.log") == "/a/pg-\(digits)-\(two)-\(two).log")
    #expect(WatchedPaths.datePattern("pg[1]-20261222_10.log") == "pg\\[1]-\(digits)\(two)\(two)_\(two).log")
    #expect(WatchedPaths.datePattern("/2026-12-22/pg-Tue.log") == "/2026-12-22/pg-[MTWFS][a-z][a-z].log")
    for name in ["pg1.log", "/2026-12-22/pg.log", "pg-12345678.log", "-", ""] {
      #expect(WatchedPaths.datePattern(name) == nil)
    }
  }

  @Test("a command that is started again may print its lines again")
  func overlap() {
    var overlap = OverlapFilter()
    overlap.replay(Array("a\nb\nb".utf8))
    overlap.replay(Array("\nc\n".utf8))
    let newBytes = overlap.newBytes(in: Array("a\nb\nx\nb\nb\nc".utf8), uptime: 0)
    #expect(String(decoding: newBytes, as: UTF8.self) == "x\nb\n")
    #expect(overlap.pause(uptime: 0.5).isEmpty)
    #expect(overlap.pause(uptime: 2) == Array("c".utf8))
    #expect(overlap.newBytes(in: Array("a\n".utf8), uptime: 3) == Array("a\n".utf8))
  }

  @Test("the journal's last line is not new because it lacks a line feed")
  func unfinishedLine() {
    var overlap = OverlapFilter()
    overlap.replay(Array("a\nb".utf8))
    #expect(overlap.end().isEmpty)
  }

  @Test("the container of failscope itself")
  func ownContainer() {
    #expect(OwnContainer(inspection: "/shop-failscope-1 shop\n")?.name == "failscope-1")
    #expect(OwnContainer(inspection: "/shop_failscope_1 shop\n")?.name == "failscope_1")
    #expect(OwnContainer(inspection: "/watcher shop\n")?.name == "watcher")
    #expect(OwnContainer(inspection: "/alone \n")?.name == nil)
    #expect(OwnContainer(inspection: "/shop-failscope-1 shop\n")?.project == "shop")
    #expect(OwnContainer(inspection: "/alone \n")?.project == nil)
    let id = String(repeating: "0123456789abcdef", count: 4)
    let mounts = "700 6 254:1 /var/lib/docker/containers/\(id)/hostname /etc/hostname rw - ext4 /dev/vda1 rw\n"
    #expect(OwnContainer.id(mounts: mounts) == id)
    #expect(OwnContainer.id(mounts: "700 6 254:1 / / rw\n") == nil)
  }
}
