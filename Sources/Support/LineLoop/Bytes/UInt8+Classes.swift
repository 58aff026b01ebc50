extension UInt8 {
  @inlinable public static var blank: UInt8 { 0x20 }
  @inlinable public static var tab: UInt8 { 0x09 }
  @inlinable public static var lineFeed: UInt8 { 0x0A }
  @inlinable public static var carriageReturn: UInt8 { 0x0D }
  @inlinable public static var colon: UInt8 { UInt8(ascii: ":") }
  @inlinable public static var quote: UInt8 { UInt8(ascii: "\"") }
  @inlinable public static var backslash: UInt8 { UInt8(ascii: "\\") }

  @inlinable public var isDigit: Bool { self &- 0x30 < 10 }
  /// Only small letters count, as most programs print identifiers.
  @inlinable public var isHexDigit: Bool { isDigit || self &- 0x61 < 6 }
  @inlinable public var isCapital: Bool { self &- 0x41 < 26 }
  @inlinable public var isLetter: Bool { (self | 0x20) &- 0x61 < 26 }
  @inlinable public var isBlank: Bool { self == .blank || self == .tab }

  @inlinable public var isLetterByte: Bool { isLetter || self == 0x5F }

  /// The bytes of names of containers, hosts and programs.
  @inlinable public var isNameByte: Bool { isLetterByte || isDigit || self == 0x2D || self == 0x2E }

  var isWordByte: Bool { isLetterByte || isDigit }
  var isSpace: Bool { isBlank || self == .lineFeed || self == .carriageReturn }

  /// Much faster than a search in a string's `utf8`.
  @inlinable public func isOne(of bytes: StaticString) -> Bool { bytes.withUTF8Buffer { $0.contains(self) } }

  @inline(__always)
  func `is`(_ character: Unicode.Scalar) -> Bool { UInt32(self) == character.value }
}
