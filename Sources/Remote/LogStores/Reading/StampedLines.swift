import Model
import SystemPackage

/// Reads the lines that `kubectl logs --timestamps` wrote to a file.
enum StampedLines {
  /// A longer line is read in pieces.
  private static let maxLineBytes = 4 << 20

  /// Calls `take` with the time and the text of each line, and returns the message of kubectl or the kubelet, if any.
  ///
  /// With `spilo`, the lines are the output of its script.
  static func read(_ file: FileDescriptor, spilo: SpiloLog?, take: (Int64, String) throws(StoreError) -> Void)
    throws(StoreError) -> String?
  {
    var message: String?
    var spilo = spilo
    var block: [UInt8] = []
    var isAtEnd = false
    while !isAtEnd {
      let more = (try? file.read(upTo: 1 << 20)) ?? []
      isAtEnd = more.isEmpty
      block += more
      var end = (block.lastIndex(of: UInt8(ascii: "\n")) ?? -1) + 1
      if isAtEnd || end == 0 && block.count > maxLineBytes { end = block.count }
      for line in block[..<end].split(separator: UInt8(ascii: "\n")) {
        if spilo != nil {
          if let time = spilo?.time(of: line) { try take(time, String(decoding: line, as: UTF8.self)) }
          continue
        }
        let stamp = line.prefix(40).prefix { $0 != UInt8(ascii: " ") }
        // Lines without a timestamp are kubectl's own messages.
        guard let time = Instant.nanoseconds(String(decoding: stamp, as: UTF8.self)) else {
          message = message ?? String(decoding: line.prefix(200), as: UTF8.self)
          continue
        }
        try take(time, String(decoding: line.dropFirst(stamp.count + 1), as: UTF8.self))
      }
      block.removeFirst(end)
    }
    return message ?? spilo?.problem
  }
}
