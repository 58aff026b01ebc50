enum AddressScanner {
  /// The IP address that begins at `index`; nil also for addresses that every machine has, such as 127.0.0.1.
  static func address(in text: ByteText, at index: Int) -> Range<Int>? {
    guard text.at(index - 1) != .dot, !text.followsWord(index) else { return nil }
    guard let end = endOfIPv4(text, from: index) ?? endOfIPv6(text, from: index) else { return nil }
    return isGeneric(text.text(index..<end)) ? nil : index..<end
  }

  /// Whether the text is an address, with or without a port.
  static func isAddress(_ text: String) -> Bool {
    let bytes = ByteText(text)
    guard let end = endOfIPv4(bytes, from: 0) ?? endOfIPv6(bytes, from: 0) else { return false }
    return end == bytes.count || bytes[end] == .colon
  }

  private static func endOfIPv4(_ text: ByteText, from start: Int) -> Int? {
    var index = start
    for part in 0..<4 {
      var value = 0
      let first = index
      while index < first + 3, ByteText.isDigit(text.at(index)) {
        value = value * 10 + Int(text[index] - 0x30)
        index += 1
      }
      guard index > first, value < 256 else { return nil }
      if part < 3 {
        guard text.at(index) == .dot else { return nil }
        index += 1
      }
    }
    let isLonger = ByteText.isWord(text.at(index)) || text.at(index) == .dot && ByteText.isDigit(text.at(index + 1))
    return isLonger ? nil : index
  }

  /// Eight groups, or fewer with `::` (RFC 4291, 2.2); a time such as 21:57:23 has too few.
  private static func endOfIPv6(_ text: ByteText, from start: Int) -> Int? {
    guard ByteText.isHexadecimal(text.at(start)) || text.at(start) == .colon && text.at(start + 1) == .colon else {
      return nil
    }
    var index = start
    var groups = 0
    var hasGap = false
    while index < text.count {
      if text[index] == .colon, text.at(index + 1) == .colon {
        guard !hasGap else { return nil }
        hasGap = true
        index += 2
      } else if text[index] == .colon, (1..<(hasGap ? 7 : 8)).contains(groups),
        isGroup(text, at: index + 1, hasGap: hasGap)
      {
        index += 1
      } else if ByteText.isHexadecimal(text[index]), index == start || text[index - 1] == .colon {
        let first = index
        while index < first + 4, ByteText.isHexadecimal(text.at(index)) { index += 1 }
        groups += 1
      } else {
        break
      }
    }
    guard !ByteText.isWord(text.at(index)), hasGap ? groups < 8 : groups == 8 else { return nil }
    return index
  }

  /// Whether a group follows, and not a port or an IPv4 address, which PgBouncer and HAProxy append without brackets.
  private static func isGroup(_ text: ByteText, at start: Int, hasGap: Bool) -> Bool {
    var end = start
    while end < start + 5, ByteText.isHexadecimal(text.at(end)) { end += 1 }
    guard (1...4).contains(end - start), endOfIPv4(text, from: start) == nil else { return false }
    let isInside = text.at(end) == UInt8(ascii: "]") || text.at(end) == .colon && ByteText.isWord(text.at(end + 1))
    return !hasGap || isInside || !ports.contains { text.has($0, at: start) }
  }

  /// After `::` a port of four digits looks like a group, so only the usual ones are told apart.
  private static let ports: [StaticString] = ["5432", "5433", "6432", "8008", "2379", "2380", "5000", "5001"]

  private static func isGeneric(_ address: String) -> Bool {
    address.hasPrefix("127.") || ["0.0.0.0", "255.255.255.255", "::", "::1", "::ffff"].contains(address)
  }
}
