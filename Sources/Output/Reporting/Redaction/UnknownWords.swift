import Synchronization

/// Replaces each word that the parser files do not have by `word1`, `word2` and so on, as nothing shows that it is safe.
final class UnknownWords: Sendable {
  private let known: Set<String>
  private let numbers = Mutex([String: Int]())

  /// What collectors, calendars and pseudonyms add to the programs' own words.
  private static let common = """
    jan feb mar apr may jun jul aug sep oct nov dec mon tue wed thu fri sat sun utc gmt cet cest eet eest bst msk ist jst kst \
    est edt cst cdt mst mdt pst pdt stdout stderr stream realtime monotonic timestamp hostname syslog identifier comm cursor \
    labels attrs namespace project resource context written shipped hidden word number address example invalid ms kb mb gb
    """

  init(vocabulary: String) {
    // An escape such as `\b` in a pattern is no part of the next word.
    let words = Array((vocabulary + " " + Self.common).lowercased().utf8).split {
      !Self.isLetter($0) && $0 != .backslash
    }
    known = Set(
      words.flatMap {
        $0.split(separator: .backslash, omittingEmptySubsequences: false).enumerated().map {
          String(decoding: $1.dropFirst($0 > 0 ? 1 : 0), as: UTF8.self)
        }
      }
    )
  }

  /// Without `isLog`, the text is a sentence of ours, in which only the words that lines had are hidden.
  func hidden(in text: String, isLog: Bool) -> String {
    var (rest, result) = (Array(text.utf8)[...], [UInt8]())
    while let first = rest.first {
      let word = rest.prefix { Self.isLetter($0) || ByteText.isDigit($0) }
      let escape =
        first == .backslash && rest.dropFirst().first.map("ntr\\".utf8.contains) == true
        ? 2 : rest.starts(with: #"\u00"#.utf8) ? 6 : 0
      // Colours end in a letter that touches the next word.
      let colour =
        first == UInt8(ascii: "[")
        ? rest.dropFirst().prefix(16).drop { ByteText.isDigit($0) || $0 == UInt8(ascii: ";") } : []
      let isColour = colour.first == UInt8(ascii: "m") && colour.startIndex > rest.startIndex + 1
      let piece = rest.prefix(max(1, word.count, escape, isColour ? colour.startIndex + 1 - rest.startIndex : 0))
      rest = rest[piece.endIndex...]
      if !word.isEmpty, !isSafe(word), let number = number(of: String(decoding: word, as: UTF8.self), isNew: isLog) {
        result += "word\(number)".utf8
      } else {
        result += piece
      }
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// For advice, whose paths come from logs and configurations while its other words are ours.
  func hidden(inPathsOf text: String) -> String {
    text.split(separator: " ", omittingEmptySubsequences: false).map { word in
      guard let slash = word.firstIndex(of: "/"), word[..<slash].last.map("='\"`(".contains) ?? true else {
        return String(word)
      }
      return word[..<slash] + hidden(in: String(word[slash...]), isLog: true)
    }.joined(separator: " ")
  }

  private func number(of word: String, isNew: Bool) -> Int? {
    numbers.withLock { numbers in
      // Further words share a number, so that memory is bounded.
      if isNew, numbers[word] == nil, numbers.count < 200_000 { numbers[word] = numbers.count + 1 }
      return numbers[word] ?? (isNew ? 0 : nil)
    }
  }

  /// Numbers up to the length of a WAL segment's name, and known words with numbers, such as `pg1` or `1m30s`.
  private func isSafe(_ word: ArraySlice<UInt8>) -> Bool {
    if word.count <= 24, word.dropFirst(word.starts(with: "0x".utf8) ? 2 : 0).allSatisfy(ByteText.isHexadecimal) {
      return true
    }
    let parts = word.split(whereSeparator: ByteText.isDigit).map { String(decoding: $0, as: UTF8.self).lowercased() }
    return (parts.count == 1 || parts.count <= 3 && word.first.map(ByteText.isDigit) == true) && word.count < 64
      && parts.allSatisfy { $0.count == 1 || known.contains($0) || GenericWords.contains($0) }
  }

  private static func isLetter(_ byte: UInt8) -> Bool { (byte | 0x20) &- 0x61 < 26 || byte >= 0x80 }
}
