extension BundledParsers {
  /// Reads the 64-bit words that the parser compiler has written as a string literal.
  ///
  /// A literal must be valid UTF-8, so every byte has lost its high bit. Each group of seven words is preceded by one
  /// more, whose bytes hold those bits: bit `n` of each byte belongs to word `n` of the group.
  static func words(_ count: Int, in literal: StaticString) -> [UInt64] {
    let highBits: UInt64 = 0x8080_8080_8080_8080
    return [UInt64](unsafeUninitializedCapacity: count + 6) { words, written in
      guard var word = words.baseAddress else { return }
      let end = word + count
      var group = UnsafeRawPointer(literal.utf8Start)
      while word < end {
        let carried = group.loadUnaligned(as: UInt64.self)
        var place = 0
        // A range would be iterated through its protocols in a build without optimisation, at every start.
        while place < 7 {
          let low = group.loadUnaligned(fromByteOffset: 8 &* (place &+ 1), as: UInt64.self)
          word[place] = low | (carried &<< UInt64(7 &- place)) & highBits
          place &+= 1
        }
        word += 7
        group += 64
      }
      written = count
    }
  }
}
