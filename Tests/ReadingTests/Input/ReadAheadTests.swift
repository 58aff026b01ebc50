import Foundation
import Model
@testable import Reading
import TestSupport
import Testing

/// How the input came to be read does not show in what is read.
struct ReadAheadTests {
  /// What a reader has given.
  private struct Reading: Equatable {
    var lines: [ReadLine] = []
    /// How many lines each batch had.
    var batches: [Int] = []
    var diagnostics: [InputDiagnostic] = []
    var bytes = 0

    init(_ paths: [String], readsAhead: Bool) {
      var reader = LineReader(plan: InputPlan(paths: paths), readsAhead: readsAhead)
      while let batch = reader.next() {
        lines += ReadLine.lines(batch, reader.sources)
        batches.append(batch.lines.count)
      }
      #expect(reader.next() == nil)
      diagnostics = reader.diagnostics
      bytes = reader.bytesRead
    }
  }

  /// Lines of different lengths, some of them in need of cleaning.
  private static let text = (1...40_000).map { "pg\($0 % 3)  | \u{1B}[3\($0 % 8)mline \($0 * $0)\r\n" }.joined()

  @Test(.slow) func anotherThreadChangesNothing() throws {
    let folder = try TemporaryFolder()
    let paths = [
      try folder.write("a.log", Self.text),
      folder.path + "/missing.log",
      try folder.write("b.log", [0, 1, 2, 3, 0, 0, 7]),
      try folder.write("c.log", "one\ntwo"),
      try folder.write("d.log", [0x1F, 0x8B, 8, 0, 0]),
    ]
    let alone = Reading(paths, readsAhead: false)
    #expect(alone.lines.count == 40_002)
    #expect(alone.diagnostics.count == 3)
    for _ in 0..<5 { #expect(Reading(paths, readsAhead: true) == alone) }
  }

  @Test func aPipeIsReadInTheSameBatchesAsAFile() throws {
    let folder = try TemporaryFolder()
    let file = try folder.write("a.log", Self.text)
    let pipe = folder.path + "/pipe.log"
    #expect(mkfifo(pipe, 0o600) == 0)
    // In portions that have nothing to do with lines or blocks.
    let bytes = Data(Self.text.utf8)
    Thread.detachNewThread {
      guard let writer = FileHandle(forWritingAtPath: pipe) else { return }
      for start in stride(from: 0, to: bytes.count, by: 7001) {
        try? writer.write(contentsOf: bytes[start..<min(start + 7001, bytes.count)])
      }
      try? writer.close()
    }
    let piped = Reading([pipe], readsAhead: false)
    #expect(piped.batches == Reading([file], readsAhead: false).batches)
    #expect(piped.lines.count == 40_000)
  }
}
