import Model

/// The 512 bytes before each file in a tar archive.
public struct TarHeader {
  public var name: String
  public var size: Int
  public var type = UInt8(ascii: "0")
  /// The id of its user, and seconds since 1970; both are read, but not written.
  public var owner = 0, changedAt = 0

  /// The type of a header whose content describes the next file.
  public static let extendedType = UInt8(ascii: "x")

  public var isRegularFile: Bool { [0, UInt8(ascii: "0")].contains(type) }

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

  /// The name in pax records, each of which is `LENGTH KEY=VALUE` and a line feed.
  public static func path(inRecords records: ArraySlice<UInt8>) -> String? {
    var rest = records
    while case let digits = rest.prefix(20).prefix(while: { $0 != 0x20 }), let length = Int(text(digits)),
      length > digits.count
    {
      let pair = rest.prefix(length).dropFirst(digits.count + 1).dropLast()
      if pair.starts(with: "path=".utf8) { return String(decoding: pair.dropFirst(5), as: UTF8.self) }
      rest = rest.dropFirst(length)
    }
    return nil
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

  /// The sum of all bytes, with the checksum field counted as spaces.
  private static func checksum(of block: [UInt8]) -> Int {
    block.enumerated().reduce(0) { $0 + ((148..<156).contains($1.offset) ? 0x20 : Int($1.element)) }
  }

  private static func number(_ field: ArraySlice<UInt8>) -> Int? {
    let digits = field.drop { $0 == 0x20 }.prefix { (0x30...0x37).contains($0) }
    return digits.isEmpty || digits.count > 12 ? nil : digits.reduce(0) { $0 << 3 | Int($1 - 0x30) }
  }

  private static func text(_ field: ArraySlice<UInt8>) -> String {
    String(decoding: field.prefix { $0 != 0 }, as: UTF8.self)
  }

  private static func put(_ text: String, at start: Int, in block: inout [UInt8]) {
    for (offset, byte) in text.utf8.enumerated() { block[start + offset] = byte }
  }
}

extension TarHeader {
  public init(block: ArraySlice<UInt8>) throws(CaseError) {
    let bytes = Array(block)
    guard bytes[257..<262].elementsEqual("ustar".utf8) else { throw .damaged }
    guard Self.number(bytes[148..<156]) == Self.checksum(of: bytes) else { throw .damaged }
    guard let size = Self.number(bytes[124..<136]) else { throw .damaged }
    let (prefix, rest) = (Self.text(bytes[345..<500]), Self.text(bytes[0..<100]))
    name = prefix.isEmpty ? rest : "\(prefix)/\(rest)"
    self.size = size
    type = bytes[156]
    (owner, changedAt) = (Self.number(bytes[108..<116]) ?? 0, Self.number(bytes[136..<148]) ?? 0)
  }
}
