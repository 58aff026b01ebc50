/// The 512 bytes before each file in a tar archive.
public struct TarHeader {
  public var name: String
  public var size: Int
  public var type: UInt8
  /// The id of its user, and seconds since 1970; both are read, but not written.
  public var owner = 0, changedAt = 0

  /// The type of a header whose content describes the next file.
  public static let extendedType = UInt8(ascii: "x")

  package init(name: String, size: Int, type: UInt8 = UInt8(ascii: "0")) {
    (self.name, self.size, self.type) = (name, size, type)
  }

  public var isRegularFile: Bool { [0, UInt8(ascii: "0")].contains(type) }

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

  /// The sum of all bytes, with the checksum field counted as spaces.
  package static func checksum(of block: [UInt8]) -> Int {
    block.enumerated().reduce(0) { $0 + ((148..<156).contains($1.offset) ? 0x20 : Int($1.element)) }
  }

  private static func number(_ field: ArraySlice<UInt8>) -> Int? {
    let digits = field.drop { $0 == 0x20 }.prefix { (0x30...0x37).contains($0) }
    return digits.isEmpty || digits.count > 12 ? nil : digits.reduce(0) { $0 << 3 | Int($1 - 0x30) }
  }

  private static func text(_ field: ArraySlice<UInt8>) -> String {
    String(decoding: field.prefix { $0 != 0 }, as: UTF8.self)
  }
}

extension TarHeader {
  /// Nil if it is damaged.
  public init?(block: ArraySlice<UInt8>) {
    let bytes = Array(block)
    guard bytes[257..<262].elementsEqual("ustar".utf8) else { return nil }
    guard Self.number(bytes[148..<156]) == Self.checksum(of: bytes) else { return nil }
    guard let size = Self.number(bytes[124..<136]) else { return nil }
    let (prefix, rest) = (Self.text(bytes[345..<500]), Self.text(bytes[0..<100]))
    name = prefix.isEmpty ? rest : "\(prefix)/\(rest)"
    self.size = size
    type = bytes[156]
    (owner, changedAt) = (Self.number(bytes[108..<116]) ?? 0, Self.number(bytes[136..<148]) ?? 0)
  }
}
