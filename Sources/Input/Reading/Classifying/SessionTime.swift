import Model

extension LineContext {
  /// When HAProxy logged a session, by its start and length; nil if a collector has dated the line.
  ///
  /// The format `raw` prints no other time.
  func endOfSession(with fields: Fields) -> Stamp? {
    let bytes = text.bytes
    guard Stamp(reading.outer) == nil,
      let length = fields.integer(.durationMilliseconds).flatMap(UInt32.init(exactly:)),
      let end = bytes.firstIndex(of: UInt8(ascii: "]")), let start = bytes[..<end].lastIndex(of: UInt8(ascii: "["))
    else { return nil }
    // 10/Aug/2025:21:57:58.721
    let parts = String(decoding: bytes[start + 1..<end], as: UTF8.self).split(maxSplits: 3) { $0 == "/" || $0 == ":" }
    guard parts.count == 4 else { return nil }
    let usual = Array("\(parts[1]) \(parts[0]), \(parts[2]) \(parts[3])".utf8)
    var reader = StampReader()
    var stamp = reader.read(usual.span, usual.indices)
    stamp?.milliseconds += Int64(length)
    return stamp
  }
}
