import Model

/// What `docker compose logs --timestamps` and `kubectl logs --timestamps` print before each line.
struct ComposePrefix {
  /// The container's name.
  let name: [UInt8]
  /// In nanoseconds since 1970.
  let time: Int64

  /// Parses `pg1-1  | TIME text` or kubectl's `[pod/pg1-0/patroni] TIME text`; nil if the line has no time.
  init?(_ line: ArraySlice<UInt8>) {
    let mark = line.first == UInt8(ascii: "[") ? UInt8(ascii: "]") : UInt8(ascii: "|")
    guard let bar = line.firstIndex(of: mark), bar - line.startIndex <= 512 else { return nil }
    let stamp = line[(bar + 1)...].drop { $0 == UInt8(ascii: " ") }.prefix { $0 != UInt8(ascii: " ") }
    guard let time = Instant.nanoseconds(String(decoding: stamp, as: UTF8.self)) else { return nil }
    var name = line[..<bar]
    while name.last == UInt8(ascii: " ") { name.removeLast() }
    self.name = Array(name)
    self.time = time
  }
}
