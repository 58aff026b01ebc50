import Vocabulary

extension TableWriter {
  /// A record in JSON or columns has no steps.
  private typealias PlacedHead = (component: Int, index: Int, head: HeadDefinition, steps: [LayoutStep])

  /// RFC 3339, its relatives, and seconds since the epoch.
  private static let standardTimes = [
    "{time YYYY-MM-DDThh:mm:ss[.S]}{zone}", "{time YYYY-MM-DD hh:mm:ss[.S]}{zone}",
    "{time YYYY-MM-DD hh:mm:ss[.S]} {zone}", "{time YYYY-MM-DD hh:mm:ss[,S]}", "{time YYYY-MM-DD hh:mm:ss[.S]}",
    "{time YYYY-MM-DDThh:mm:ss[.S]}", "{time YYYY-MM-DDThh:mm:ss[,S]}", "{epoch}",
  ]

  mutating func addHeads(of components: [CatalogueComponent], to lists: inout TableDirectory) {
    let heads = Self.inOrder(components)
    let standardTimes = add(Self.standardTimes.map { add(LayoutReader.steps(of: $0).withSequels) })
    let entries = heads.enumerated().map { number, placed in
      let fitsAnything =
        !placed.steps.isEmpty && !placed.steps.contains { $0.isTime || $0.is(.epoch, .level) }
      let time = placed.head.record == nil ? nil : placed.head.layout.map(LayoutReader.steps)
      let (record, specific) = (placed.head.record, Self.moreSpecific(than: placed, among: heads[..<number]))
      var head = TableHead()
      head.steps = add(placed.steps.withSequels)
      head.times = time.map { add([add($0.withSequels)]) } ?? standardTimes
      head.places = add(record.map { places(of: $0, components[placed.component].levels) } ?? [])
      head.inside = add((record?.inside ?? []).map { add(Array($0.utf8)) })
      (head.isTable, head.needsTime) = (record?.isTable == true, record?.isTable == true || time != nil)
      head.decidesMessage = specific.allSatisfy { Self.endAlike(placed.steps, heads[Int($0.head)].steps) }
      head.moreSpecific = add(specific)
      (head.component, head.index) = (Int32(placed.component), Int32(placed.index))
      head.use = !placed.head.isNamedOnly ? .always : fitsAnything ? .lastResort : .ifNamed
      return head
    }
    lists.heads = add(entries)
    let beginnings = heads.map { Self.mayBegin($0, components[$0.component].levels) }
    let candidates = (0...UInt8.max).map { byte in add(heads.indices.filter { beginnings[$0](byte) }.map { Int32($0) })
    }
    lists.candidates = add(candidates)
    let words: [[UInt8]] = heads.flatMap(Self.words) + components.flatMap(\.levels).map { Array($0.word.utf8) }
    let stored: [TableList<UInt8>] = Set(words).sorted { $0.lexicographicallyPrecedes($1) }.map { add($0) }
    lists.layoutWords = add(stored)
  }

  /// The texts that a head looks for, apart from its levels.
  private static func words(of placed: PlacedHead) -> [[UInt8]] {
    let keys: [String] = placed.head.record.map { $0.names + $0.requires + $0.inside } ?? []
    var words: [[UInt8]] = keys.map { Array($0.trimmingPrefix("!").utf8) } + [[]]
    for (index, step) in placed.steps.enumerated() {
      words[words.count - 1] += step.bytes
      // Two months have only hexadecimal digits, but are shorter than an identifier.
      let isApart: Bool =
        step.takesBlanks && (index == 0 || !words[words.count - 1].isEmpty || placed.steps[index - 1].takesBlanks)
      if step.is(.monthName), !isApart { words += [Array("feb".utf8), Array("dec".utf8)] }
      if !step.is(.literal) || step.takesBlanks { words.append([]) }
    }
    return words.filter { !$0.isEmpty }
  }

  private mutating func places(of shape: RecordShape, _ levels: [LevelWord]) -> [TablePlace] {
    let parts: [RecordShape.Part: TablePlace.Part] = [
      .time: .time, .level: .level, .message: .message, .pid: .pid, .also: .also, .field: .field,
    ]
    let named = shape.names.enumerated().compactMap { column, name -> TablePlace? in
      guard let part = parts[shape.parts[column]] else { return nil }
      let number =
        part == .also ? levels.firstIndex { $0.word == name.uppercased() } : Field(rawValue: name)?.number
      return TablePlace(key: add(Array(name.utf8)), column: column, part: part, number: number ?? -1)
    }
    return named
      + (shape.isTable ? [] : shape.requires).map { name in
        TablePlace(
          key: add(Array(name.trimmingPrefix("!").utf8)),
          column: -1,
          part: name.hasPrefix("!") ? .forbidden : .required,
          number: -1
        )
      }
  }

  /// Whether two layouts are the same from their level on.
  private static func endAlike(_ one: [LayoutStep], _ other: [LayoutStep]) -> Bool {
    let (own, others) = (one.drop { !$0.is(.level) }, other.drop { !$0.is(.level) })
    return !own.isEmpty && own.elementsEqual(others) { $0.isAlike($1) && $0.takesBlanks == $1.takesBlanks }
  }

  /// The order in which heads are tried.
  ///
  /// From its first layout without a level on, a component comes after all others, because `[TIME] MESSAGE` would match
  /// every line of `[TIME] LEVEL: MESSAGE`.
  private static func inOrder(_ components: [CatalogueComponent]) -> [PlacedHead] {
    var ranked: [(rank: Int, placed: PlacedHead)] = []
    for (component, content) in components.enumerated() {
      var waits = false
      for (index, head) in content.heads.enumerated() {
        let steps = head.steps
        waits = waits || !steps.isEmpty && !steps.contains { $0.is(.level) }
        ranked.append((2 * head.rank + (waits && !steps.isEmpty ? 1 : 0), (component, index, head, steps)))
      }
    }
    return ranked.sorted { $0.rank < $1.rank }.map(\.placed)
  }

  /// A test of a line's first byte, which for indented JSON is its brace; true in doubt.
  private static func mayBegin(_ placed: PlacedHead, _ levels: [LevelWord]) -> (UInt8) -> Bool {
    if let record = placed.head.record {
      return record.isTable ? { record.parts[0] != .time || $0.isDigit || $0 == .quote } : { $0 == UInt8(ascii: "{") }
    }
    let first = placed.steps[0]
    if let byte = first.bytes.first { return { $0 == byte } }
    if first.is(.level) { return levels.compactMap(\.word.utf8.first).contains }
    if first.is(.monthName) { return { $0.isLetterByte } }
    if first.is(.looseDay) { return { $0.isDigit || $0.isBlank } }
    return first.isTime || first.is(.epoch, .pid) ? { $0.isDigit } : { _ in true }
  }

  private static func moreSpecific(than own: PlacedHead, among earlier: ArraySlice<PlacedHead>) -> [SpecificHead] {
    earlier.enumerated().compactMap { number, specific in
      guard !specific.head.isNamedOnly,
        let index = Array(zip(specific.steps, own.steps)).firstIndex(where: {
          !$0.isAlike($1) || $0.takesBlanks != $1.takesBlanks
        })
      else { return nil }
      let (other, step) = (specific.steps[index], own.steps[index])
      // Blanks that only the other head has are part of this one's next step.
      let goesOn = other.takesBlanks && other.isAlike(step) && index + 1 < own.steps.count
      guard step.takesAnything || goesOn && own.steps[index + 1].takesAnything else { return nil }
      let isLiteral = step.is(.message) && other.is(.literal)
      // Another program's head is more specific only by the first words of its messages.
      guard isLiteral || specific.component == own.component else { return nil }
      return SpecificHead(head: number, length: isLiteral ? other.number : 0, text: other.text)
    }
  }
}
