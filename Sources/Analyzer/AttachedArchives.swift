import CByteScan
import Model
import Reading

/// Finds zip and 7z archives among the lines of a text, where the decoding of a mail leaves its attachments.
struct AttachedArchives {
  private(set) var complaints: [String] = []
  private var sources = 0

  private static let signatures: [[UInt8]] = [[0x50, 0x4B, 0x03, 0x04], [0x37, 0x7A, 0xBC, 0xAF]]

  /// A mail comes as one batch, so only batches that bring a new source are searched.
  mutating func consume(_ batch: LineBatch, sources: [Source]) {
    guard sources.count > self.sources else { return }
    self.sources = sources.count
    let archive = batch.lines.first { record in
      guard record.length >= 4, record.source >= 0 else { return false }
      let first = batch.bytes[record.range.lowerBound]
      return (first == 0x50 || first == 0x37) && Self.signatures.contains { batch.bytes[record.range].starts(with: $0) }
    }
    guard let archive else { return }
    let path = sources[Int(archive.source)].path
    complaints.append("\(path): an attached archive is not read; save it as a file, and give that")
  }
}
