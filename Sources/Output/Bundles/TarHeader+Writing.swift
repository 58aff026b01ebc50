import Model
import Reading

extension TarHeader {
  func bytes() throws(CaseError) -> [UInt8] {
    guard Self.isSafe(name) else { throw .name(name) }
    guard let (prefix, rest) = split else { return try extendedBytes() }
    var block = [UInt8](repeating: 0, count: TarArchive.blockSize)
    Self.put(rest, at: 0, in: &block)
    Self.put("0000644", at: 100, in: &block)
    Self.put("0000000", at: 108, in: &block)
    Self.put("0000000", at: 116, in: &block)
    Self.put(size.digits(11, radix: 8), at: 124, in: &block)
    Self.put("00000000000", at: 136, in: &block)
    block[156] = type
    Self.put("ustar\u{0}00", at: 257, in: &block)
    Self.put(prefix, at: 345, in: &block)
    Self.put(Self.checksum(of: block).digits(6, radix: 8) + "\u{0} ", at: 148, in: &block)
    return block
  }

  /// A pax record with the name, and then a header without it.
  private func extendedBytes() throws(CaseError) -> [UInt8] {
    let text = " path=\(name)\n".utf8
    // The length counts its own digits.
    let length = text.count + String(text.count + String(text.count).count).count
    let record = Array(String(length).utf8) + text + repeatElement(0, count: TarArchive.padding(after: length))
    return try TarHeader(name: "PaxHeader", size: length, type: Self.extendedType).bytes() + record
      + TarHeader(name: "long-name", size: size).bytes()
  }

  /// Splits a long name at a slash, for the two fields of the header.
  private var split: (prefix: String, rest: String)? {
    if name.utf8.count <= 100 { return ("", name) }
    for index in name.indices where name[index] == "/" {
      let (prefix, rest) = (name[..<index], name[name.index(after: index)...])
      if prefix.utf8.count <= 155, rest.utf8.count <= 100, !rest.isEmpty { return (String(prefix), String(rest)) }
    }
    return nil
  }

  /// Whether a name stays within the folder that the archive is unpacked to.
  static func isSafe(_ name: String) -> Bool {
    let parts = name.split(separator: "/", omittingEmptySubsequences: false)
    return !name.utf8.contains(0) && parts.allSatisfy { !["", ".", ".."].contains($0) }
  }

  private static func put(_ text: String, at start: Int, in block: inout [UInt8]) {
    for (offset, byte) in text.utf8.enumerated() { block[start + offset] = byte }
  }
}
