import CZstd

/// Data that the build has put into the program: one zstd frame in hexadecimal digits.
public struct PackedLiteral {
  private let frame: [UInt8]

  public init(_ text: String) {
    var text = text
    frame = text.withUTF8 { digits in
      [UInt8](unsafeUninitializedCapacity: digits.count / 2) { bytes, count in
        while count < digits.count / 2 {
          bytes[count] = Self.value(of: digits[2 * count]) << 4 | Self.value(of: digits[2 * count + 1])
          count += 1
        }
      }
    }
  }

  public var bytes: [UInt8] { elements() }
  public var words: [UInt64] { elements() }

  private func elements<Element: FixedWidthInteger>() -> [Element] {
    let size = Int(ZSTD_getFrameContentSize(frame, frame.count))
    return [Element](unsafeUninitializedCapacity: size / MemoryLayout<Element>.size) { elements, count in
      let written = ZSTD_decompress(elements.baseAddress, size, frame, frame.count)
      precondition(written == size, "the embedded data is damaged")
      count = size / MemoryLayout<Element>.size
    }
  }

  private static func value(of digit: UInt8) -> UInt8 {
    digit <= UInt8(ascii: "9") ? digit - UInt8(ascii: "0") : digit - UInt8(ascii: "a") + 10
  }
}
