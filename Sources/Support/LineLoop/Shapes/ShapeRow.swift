/// Sixteen bytes of a shape or a framing; a byte fits if XOR with `text` gives at most `most`.
public struct ShapeRow: Hashable, Sendable {
  private var text = SIMD16<UInt8>(repeating: .max)
  private var most = SIMD16<UInt8>(repeating: .max)

  /// Anything fits it.
  public init() {}

  public mutating func expect(_ byte: UInt8, at place: Int) { (text[place], most[place]) = (byte, 0) }

  public mutating func expectDigit(at place: Int) { (text[place], most[place]) = (0x30, 9) }

  /// A byte that fits there.
  func byte(at place: Int) -> UInt8 { text[place] }

  @inline(__always)
  func fits(_ bytes: SIMD16<UInt8>) -> Bool { bytes.bits(near: text, within: most) == 0xFFFF }
}
