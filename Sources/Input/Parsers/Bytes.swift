extension UInt8 {
  @inlinable public static var blank: UInt8 { UInt8(ascii: " ") }
  @inlinable public static var tab: UInt8 { UInt8(ascii: "\t") }
  @inlinable public static var colon: UInt8 { UInt8(ascii: ":") }
  @inlinable public static var quote: UInt8 { UInt8(ascii: "\"") }
  @inlinable public static var backslash: UInt8 { UInt8(ascii: "\\") }

  @inlinable public var isDigit: Bool { self &- 0x30 < 10 }
  @inlinable public var isCapital: Bool { self &- 0x41 < 26 }
  @inlinable public var isLetter: Bool { (self | 0x20) &- 0x61 < 26 }
  @inlinable public var isBlank: Bool { self == .blank || self == .tab }

  @inlinable public var isLetterByte: Bool { isLetter || self == 0x5F }

  /// The bytes of names of containers, hosts and programs.
  @inlinable public var isNameByte: Bool { isLetterByte || isDigit || self == 0x2D || self == 0x2E }

  /// Much faster than a search in a string's `utf8`.
  @inlinable public func isOne(of bytes: StaticString) -> Bool { bytes.withUTF8Buffer { $0.contains(self) } }
}

extension [UInt8] {
  /// Up to eight bytes as a little-endian number.
  func word(from place: Int) -> UInt64 { dropFirst(place).prefix(8).reversed().reduce(0) { $0 << 8 | UInt64($1) } }
}
