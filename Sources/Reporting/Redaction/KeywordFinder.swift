/// Finds the words with which secrets and statements begin.
///
/// Most texts have none, so a table of three-letter prefixes is checked before any word is compared.
struct KeywordFinder: Sendable {
  static let all = KeywordFinder(SecretMask.keywords + StatementMask.keywords)

  private let words: [StaticString]
  /// Indexed by the lower five bits of three letters, which are the same for `p` and `P`.
  private var prefixes = [Bool](repeating: false, count: 1 << 15)

  private init(_ words: [StaticString]) {
    self.words = words
    for word in words {
      word.withUTF8Buffer { letters in
        precondition(letters.count >= 3, "a shorter word would not be found")
        prefixes[letters.prefix(3).reduce(0, Self.added)] = true
      }
    }
  }

  private static func added(_ letters: Int, _ next: UInt8) -> Int { (letters << 5 | Int(next & 31)) & 0x7FFF }

  func hasMatch(in text: String) -> Bool {
    text.utf8.withContiguousStorageIfAvailable { firstIndex(in: $0, from: 0) != nil } ?? true
  }

  /// The first index from `start` at which a keyword begins.
  func firstIndex(in text: ByteText, from start: Int) -> Int? {
    text.bytes.withUnsafeBufferPointer { firstIndex(in: $0, from: start) }
  }

  private func firstIndex(in bytes: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
    prefixes.withUnsafeBufferPointer { prefixes in
      var letters = 0
      var index = start
      while index < bytes.count {
        letters = Self.added(letters, bytes[index])
        if prefixes[letters], index >= start + 2, words.contains(where: { ByteText.has($0, bytes, at: index - 2) }) {
          return index - 2
        }
        index += 1
      }
      return nil
    }
  }
}
