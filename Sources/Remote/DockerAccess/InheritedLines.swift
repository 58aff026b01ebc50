import Model
import Platform

/// Another member's lines at the start of a log file, which a clone or a rewind has copied with the data directory.
struct InheritedLines {
  /// The printed time from which on the lines are the member's own.
  private let limit: [UInt8]
  /// Whether the last change of the file was its last line, and not the copy.
  let endsAtChange: Bool

  private static let shape = Array("0000-00-00 00:00:00".utf8)

  /// Times are seconds since 1970; nil if the lines have no dates.
  init?(in file: borrowing Descriptor, changedAt: Int, copiedAt: Int) {
    file.seek(to: max(0, (file.status?.size ?? 0) - 65536))
    guard let last = file.read(upTo: 65536)?.split(separator: 0x0A).reversed().lazy.compactMap(Self.stamp).first,
      let printed = Instant(rfc3339: String(decoding: last, as: UTF8.self).replacing(" ", with: "T") + "Z")
    else { return nil }
    // The last line was written when the file was changed, which shows the log's zone.
    let lead = Double(printed.milliseconds / 1000) - Double(changedAt)
    let zone = (lead / 900).rounded() * 900
    endsAtChange = abs(lead - zone) <= 1
    let copy = Instant(milliseconds: Int64(copiedAt) * 1000).advanced(bySeconds: zone)
    limit = Array(copy.rfc3339.replacing("T", with: " ").utf8.prefix(Self.shape.count))
  }

  /// Hands over the file with these lines emptied, so that the others keep their numbers.
  func remove(from file: borrowing Descriptor, take: ([UInt8]) throws -> Void) rethrows {
    file.seek(to: 0)
    var (head, isOwn) = ([UInt8](), false)
    while let block = file.read(upTo: 1 << 20), !block.isEmpty {
      guard !isOwn else {
        try take(block)
        continue
      }
      let bytes = head + block
      let lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      let own = lines.firstIndex { Self.stamp($0)?.lexicographicallyPrecedes(limit) == false }
      try take([UInt8](repeating: 0x0A, count: own ?? lines.count - 1))
      if let own { try take(Array(bytes[lines[own].startIndex...])) }
      (head, isOwn) = (Array(lines.last?.prefix(64) ?? []), own != nil)
    }
  }

  private static func stamp(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    line.indices.prefix(20).lazy.map { line[$0...].prefix(shape.count) }.first {
      $0.elementsEqual(shape) { $1 == 0x30 ? (0x30...0x39).contains($0) : $0 == $1 }
    }
  }
}
