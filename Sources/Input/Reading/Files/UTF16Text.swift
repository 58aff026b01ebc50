final class MemorySource: ByteSource {
  private var rest: ArraySlice<UInt8>
  let expansion: Expansion

  init(_ bytes: [UInt8]) { (rest, expansion) = (bytes[...], Expansion(read: bytes.count)) }

  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    let part = rest.prefix(buffer.count)
    buffer.copyBytes(from: part)
    rest = rest.dropFirst(part.count)
    return part.count
  }
}

/// Converts UTF-16, as Windows' editors and shells write it, to UTF-8.
final class UTF16Text: ByteSource {
  private let source: BufferedSource
  private let isLittleEndian: Bool
  private var decoded = MemorySource([])
  var expansion: Expansion { source.expansion }

  /// Nil unless `head` has a UTF-16 byte order mark, or a zero in each code unit.
  init?(_ source: BufferedSource, _ head: UnsafeRawBufferPointer) {
    let zeros = head.indices.prefix(6).filter { head[$0] == 0 }
    isLittleEndian = head.starts(with: [0xFF, 0xFE]) || zeros == [1, 3, 5]
    guard isLittleEndian || head.starts(with: [0xFE, 0xFF]) || zeros == [0, 2, 4] else { return nil }
    self.source = source
    if zeros.count < 3 { source.drop(2) }
  }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(FileError) -> Int {
    let count = decoded.read(into: buffer)
    if count > 0 { return count }
    let bytes = try source.peek(4)
    var units = stride(from: 0, to: bytes.count - 1, by: 2).map { place in
      let (first, second) = (UInt16(bytes[place]), UInt16(bytes[place + 1]))
      return isLittleEndian ? second << 8 | first : first << 8 | second
    }
    // A surrogate pair may be split between two reads.
    if units.count > 1, let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
    source.drop(units.count * 2)
    decoded = MemorySource(Array(String(decoding: units, as: UTF16.self).utf8))
    return decoded.read(into: buffer)
  }
}
