/// Finds the words with which secrets and statements begin.
///
/// Most texts have none, so a table of three-letter prefixes is checked before any word is compared.
struct KeywordFinder: Sendable {
  static let all = KeywordFinder(SecretMask.keywords + StatementMask.keywords)

  /// The words that share a prefix; the first group is empty.
  private var groups: [[StaticString]] = [[]]
  /// The group for the lower five bits of three letters, which are the same for `p` and `P`.
  private var prefixes = [UInt8](repeating: 0, count: 1 << 15)

  private init(_ words: [StaticString]) {
    for word in words {
      precondition(word.utf8CodeUnitCount >= 3, "a shorter word would not be found")
      let prefix = word.withUTF8Buffer { $0.prefix(3).reduce(0, Self.added) }
      if prefixes[prefix] == 0 {
        prefixes[prefix] = UInt8(groups.count)
        groups.append([])
      }
      groups[Int(prefixes[prefix])].append(word)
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
        let group = Int(prefixes[letters])
        if group != 0, index >= start + 2, groups[group].contains(where: { ByteText.has($0, bytes, at: index - 2) }) {
          return index - 2
        }
        index += 1
      }
      return nil
    }
  }
}
