/// A dictionary keyed by a hash of bytes, with a size limit so that hostile input cannot fill the memory.
struct ByteTable<Value: Sendable>: Sendable {
  private let limit: Int
  private var values: [UInt64: Value] = [:]

  init(limit: Int) { self.limit = limit }

  var isFull: Bool { values.count >= limit }

  /// The same name with another `kind` is another key.
  func value(_ bytes: Span<UInt8>, _ range: Range<Int>, kind: UInt64) -> Value? { values[key(bytes, range, kind)] }

  mutating func set(_ value: Value, _ bytes: Span<UInt8>, _ range: Range<Int>, kind: UInt64) {
    let name = key(bytes, range, kind)
    if !isFull || values[name] != nil { values[name] = value }
  }

  private func key(_ bytes: Span<UInt8>, _ range: Range<Int>, _ kind: UInt64) -> UInt64 {
    bytes.hash(range, from: kind &* 0x100_0000_01B3)
  }

  mutating func keep(where isKept: (Value) -> Bool) { values = values.filter { isKept($0.value) } }
}
