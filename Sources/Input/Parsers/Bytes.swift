@_exported public import LineLoop

extension [UInt8] {
  /// Up to eight bytes as a little-endian number.
  func word(from place: Int) -> UInt64 { dropFirst(place).prefix(8).reversed().reduce(0) { $0 << 8 | UInt64($1) } }
}
