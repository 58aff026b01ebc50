public import Vocabulary

/// Parses a layout into the steps of `HeadMatcher`.
struct LayoutReader {
  private(set) var steps: [LayoutStep] = []

  private static let maximumSkips = 3
  private static let parts: [String: LayoutStep.Kind] = [
    "epoch": .epoch, "zone": .zone, "level": .level, "pid": .pid, "skip": .skip,
    "message": .message,
  ]
  /// A longer part comes before its own prefixes.
  private static let timeParts: [(text: String, kind: LayoutStep.Kind)] = [
    ("YYYY", .year), ("Mon", .monthName), ("MM", .month), ("DD", .day),
    ("D", .looseDay), ("hh:mm:ss", .clock), ("hh", .hour), ("mm", .minute),
    ("ss", .second), ("S", .fraction),
  ]

  /// Empty for a faulty layout.
  static func steps(of text: String) -> [LayoutStep] { (try? LayoutReader(text).steps) ?? [] }

  init(line text: String) throws(Mistake) {
    try self.init(text)
    guard steps.last?.is(.message) == true else {
      throw Mistake(reason: "the layout does not end in {message}")
    }
  }

  init(time text: String) throws(Mistake) {
    try self.init(text)
    guard !steps.isEmpty, !steps.contains(where: { $0.is(.level, .pid) || $0.takesAnything }) else {
      throw Mistake(reason: "a time value has only {time …}, {epoch}, {zone} and literal text")
    }
  }

  init(_ text: String) throws(Mistake) {
    var rest = Array(text.utf8)[...]
    while let first = rest.first {
      if first == UInt8(ascii: "{") {
        guard let end = rest.firstIndex(of: UInt8(ascii: "}")) else {
          throw Mistake(reason: "an opening brace is never closed")
        }
        try add(partNamed: rest[..<end].dropFirst())
        rest = rest[(end + 1)...]
      } else if first.isBlank {
        addBlanks()
        rest = rest.drop { $0.isBlank }
      } else {
        let literal = rest.prefix(8).prefix { $0 != UInt8(ascii: "{") && !$0.isBlank }
        add(literal: literal)
        rest = rest[literal.endIndex...]
      }
    }
    try check()
  }

  private mutating func add(partNamed name: ArraySlice<UInt8>) throws(Mistake) {
    let text = String(decoding: name, as: UTF8.self)
    if let kind = Self.parts[text] {
      steps.append(LayoutStep(kind))
    } else if text.hasPrefix("time ") {
      try add(time: name.dropFirst(5))
    } else if let field = Field(rawValue: text) {
      steps.append(LayoutStep(.field, field.number))
    } else {
      throw Mistake(reason: "{\(text)} is neither a part of a layout nor a field")
    }
  }

  private mutating func add(literal: ArraySlice<UInt8>) {
    steps.append(LayoutStep(.literal, literal.count, text: Array(literal).word(from: 0)))
  }

  /// `{skip}` needs a step of its own to find its end.
  private mutating func addBlanks() {
    if let last = steps.last, !last.takesBlanks, !last.is(.skip) {
      steps[steps.count - 1].takesBlanks = true
    } else {
      steps.append(LayoutStep(.blanks))
    }
  }

  /// Refuses ambiguous sequences.
  private func check() throws(Mistake) {
    for (step, next) in zip(steps, steps.dropFirst()) {
      if step.is(.message) { throw Mistake(reason: "{message} must come last") }
      if step.takesAnything, !step.takesBlanks, next.takesAnything {
        throw Mistake(reason: "literal text must stand between {skip}, a field and what follows")
      }
    }
    guard steps.count(where: { $0.is(.skip) }) <= Self.maximumSkips else {
      throw Mistake(reason: "a layout has at most \(Self.maximumSkips) {skip}")
    }
  }

  private mutating func add(time text: ArraySlice<UInt8>) throws(Mistake) {
    let start = steps.count
    var rest = text
    if let separators = Self.commonSeparators(text) {
      steps.append(LayoutStep(.dateTime, separators.date, text: UInt64(separators.time)))
      rest = rest.dropFirst(19)
    }
    while let first = rest.first {
      let behind = rest.dropFirst()
      if let part = Self.timeParts.first(where: { rest.starts(with: $0.text.utf8) }) {
        steps.append(LayoutStep(part.kind))
        rest = rest.dropFirst(part.text.utf8.count)
      } else if steps.count > start, first == UInt8(ascii: "["), let mark = behind.first, ".,".utf8.contains(mark),
        behind.dropFirst().starts(with: "S]".utf8)
      {
        (steps[steps.count - 1].fractionMark, steps[steps.count - 1].isFractionOptional) = (mark, true)
        rest = rest.dropFirst(4)
      } else if steps.count > start, first != .blank, behind.first == UInt8(ascii: "S") {
        steps[steps.count - 1].fractionMark = first
        rest = rest.dropFirst(2)
      } else {
        if first == .blank { addBlanks() } else { add(literal: rest.prefix(1)) }
        rest = behind
      }
    }
    try check(time: steps[start...])
  }

  /// The separators of a time that begins `YYYY-MM-DD hh:mm:ss`.
  private static func commonSeparators(_ text: ArraySlice<UInt8>) -> (date: Int, time: UInt8)? {
    var common = Array(text.prefix(19))
    guard common.count == 19, common[4] == common[7] else { return nil }
    let separators = (Int(common[4]), common[10])
    (common[4], common[7], common[10]) = (UInt8(ascii: "-"), UInt8(ascii: "-"), .blank)
    return common.elementsEqual("YYYY-MM-DD hh:mm:ss".utf8) ? separators : nil
  }

  private func check(time steps: ArraySlice<LayoutStep>) throws(Mistake) {
    func has(_ kinds: LayoutStep.Kind...) -> Bool {
      steps.contains { step in step.is(.dateTime) || kinds.contains { step.is($0) } }
    }
    guard has(.hour, .clock), has(.minute, .clock), has(.second, .clock) else {
      throw Mistake(reason: "a time has at least hh, mm and ss")
    }
    let hasMonth = has(.month, .monthName)
    guard hasMonth || !has(.year) else { throw Mistake(reason: "a time with a year needs a month") }
    guard !hasMonth || has(.day, .looseDay) else {
      throw Mistake(reason: "a time with a month needs a day")
    }
  }
}

extension Field {
  public static let inOrder = allCases
}
