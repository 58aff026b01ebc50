/// Finds a kind of text to hide.
protocol Mask {
  /// Hides what begins at a keyword, and returns where it ends; nil if there is nothing.
  mutating func mask(_ text: ByteText, at keyword: Int, into replacements: inout [Replacement]) -> Int?
  /// The replacements for a field that is to be hidden even without a keyword; nil for other fields.
  mutating func replacements(inWhole field: QuotedField, of text: ByteText) -> [Replacement]?
  /// Whether a field may be only the name of what is to be hidden after it.
  func readsBeyond(_ field: QuotedField, of text: ByteText) -> Bool
}

extension Mask {
  func readsBeyond(_ field: QuotedField, of text: ByteText) -> Bool { false }

  /// Goes from keyword to keyword; one within a field is looked at in the field's decoded text.
  ///
  /// `depth` limits how many layers of quoting are decoded.
  mutating func replacements(in text: ByteText, openColumn: Int? = nil, depth: Int = 4) -> [Replacement] {
    var replacements: [Replacement] = []
    var fields = depth > 0 ? QuotedField.all(in: text, openColumn: openColumn)[...] : []
    var keyword = KeywordFinder.all.firstIndex(in: text, from: 0)
    var index = 0
    while keyword != nil || !fields.isEmpty {
      if let found = keyword, found < fields.first?.range.lowerBound ?? .max {
        index = max(found + 1, mask(text, at: found, into: &replacements) ?? 0)
      } else if let field = fields.popFirst(), field.range.lowerBound >= index, !readsBeyond(field, of: text) {
        if let whole = self.replacements(inWhole: field, of: text) {
          replacements += whole
        } else if field.range.contains(keyword ?? -1) {
          replacements += field.replacements(in: text) { self.replacements(in: $0, depth: depth - 1) }
        }
        index = field.range.upperBound
      }
      if keyword ?? .max < index { keyword = KeywordFinder.all.firstIndex(in: text, from: index) }
    }
    return replacements
  }
}
