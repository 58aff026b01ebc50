extension BinaryInteger {
  /// The number with zeros before it, up to `width` digits.
  public func digits(_ width: Int, radix: Int = 10) -> String {
    let digits = String(self, radix: radix)
    return String(repeating: "0", count: max(0, width - digits.count)) + digits
  }
}

/// A hash of a text as 16 hexadecimal digits (FNV-1a), which is the same in every run.
///
/// It is never all zeros, which mean "none" in a trace.
public func stableDigest(_ text: String) -> String {
  let hash = text.utf8.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
  return max(1, hash).digits(16, radix: 16)
}
