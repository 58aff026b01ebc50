extension Array {
  /// The elements in the order of a number; those with the same one keep their order.
  ///
  /// Long lists are sorted digit by digit, which takes a fraction of the time of comparing their elements.
  func sorted(byNumber number: (Element) -> Int64) -> [Element] {
    guard count > 200 else { return sorted { number($0) < number($1) } }
    let (least, most) = reduce((Int64.max, Int64.min)) { (Swift.min($0.0, number($1)), Swift.max($0.1, number($1))) }
    let bits = Swift.max(1, 64 - UInt64(bitPattern: most &- least).leadingZeroBitCount)
    let passes = (bits + 10) / 11
    let width = (bits + passes - 1) / passes
    var source = self
    for shift in stride(from: 0, to: bits, by: width) {
      func digit(_ element: Element) -> Int {
        Int(truncatingIfNeeded: UInt64(bitPattern: number(element) &- least) &>> shift) & (1 &<< width &- 1)
      }
      var places = [Int](repeating: 0, count: 1 << width + 1)
      source = Array(unsafeUninitializedCapacity: count) { [source] target, filled in
        places.withUnsafeMutableBufferPointer { places in
          for element in source { places[digit(element) &+ 1] &+= 1 }
          for digit in 1..<1 << width { places[digit] &+= places[digit - 1] }
          for element in source {
            let digit = digit(element)
            target.initializeElement(at: places[digit], to: element)
            places[digit] &+= 1
          }
        }
        filled = count
      }
    }
    return source
  }
}
