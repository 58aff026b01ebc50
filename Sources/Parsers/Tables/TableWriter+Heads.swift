import CByteScan
import Model

extension TableWriter {
  /// A head with its place in the catalogue; a record in JSON or columns has no steps.
  private typealias PlacedHead = (component: Int, index: Int, head: CatalogueHead, steps: [LayoutStep])

  /// RFC 3339, its relatives, and seconds since the epoch.
  private static let standardTimes = [
    "{time YYYY-MM-DDThh:mm:ss[.S]}{zone}", "{time YYYY-MM-DD hh:mm:ss[.S]}{zone}",
    "{time YYYY-MM-DD hh:mm:ss[.S]} {zone}", "{time YYYY-MM-DD hh:mm:ss[,S]}", "{time YYYY-MM-DD hh:mm:ss[.S]}",
    "{time YYYY-MM-DDThh:mm:ss[.S]}", "{time YYYY-MM-DDThh:mm:ss[,S]}", "{epoch}",
  ]

  mutating func addHeads(of components: [CatalogueComponent], to lists: inout parser_tables) {
    let heads = Self.inOrder(components)
    let standardTimes = add(Self.standardTimes.map { add(Layout(text: $0).steps) })
    let entries = heads.enumerated().map { number, placed in
      let definition = placed.head.definition
      let fitsAnything =
        !placed.steps.isEmpty && !placed.steps.contains { $0.isTime || $0.is(LAYOUT_EPOCH, LAYOUT_LEVEL) }
      return table_head(
        steps: add(placed.steps),
        times: definition.shape.timeLayout.map { add([add($0.steps)]) } ?? standardTimes,
        rivals: add(Self.rivals(of: placed, among: heads[..<number])),
        component: Int32(placed.component),
        index: Int32(placed.index),
        function: Int32(placed.head.function ?? -1),
        use: !definition.isNamedOnly ? HEAD_ALWAYS : fitsAnything ? HEAD_LAST_RESORT : HEAD_IF_NAMED
      )
    }
    lists.heads = add(entries)
    let beginnings = heads.map { Self.mayBegin($0, components[$0.component].levels) }
    let candidates = (0...UInt8.max).map { byte in add(heads.indices.filter { beginnings[$0](byte) }.map { Int32($0) })
    }
    lists.candidates = add(candidates)
  }

  /// The heads of all components in the order in which they are tried.
  ///
  /// A component's layouts keep their order. From the first one on that takes a message without a level, they wait for
  /// those of the other components: `[TIME] MESSAGE` would take every line of `[TIME] LEVEL: MESSAGE`.
  private static func inOrder(_ components: [CatalogueComponent]) -> [PlacedHead] {
    var ranked: [(rank: Int, placed: PlacedHead)] = []
    for (component, content) in components.enumerated() {
      var waits = false
      for (index, head) in content.heads.enumerated() {
        let steps = head.definition.shape.steps
        waits = waits || !steps.isEmpty && !steps.contains { $0.is(LAYOUT_LEVEL) }
        ranked.append((2 * head.rank + (waits && !steps.isEmpty ? 1 : 0), (component, index, head, steps)))
      }
    }
    return ranked.sorted { $0.rank < $1.rank }.map(\.placed)
  }

  /// Tells whether a line under a head may begin with a byte; true where that is not known.
  private static func mayBegin(_ placed: PlacedHead, _ levels: [LevelWord]) -> (UInt8) -> Bool {
    switch placed.head.definition.shape {
    case .json: return { $0 == UInt8(ascii: "{") || $0.isBlank }
    case .csv(let shape): return { shape.columns.first != "time" || $0.isDigit || $0 == .quote }
    case .layout:
      let first = placed.steps[0]
      if let byte = first.bytes.first { return { $0 == byte } }
      if first.is(LAYOUT_LEVEL) { return levels.compactMap(\.word.utf8.first).contains }
      if first.is(LAYOUT_MONTH_NAME) { return { $0.isLetterByte } }
      if first.is(LAYOUT_LOOSE_DAY) { return { $0.isDigit || $0.isBlank } }
      return first.isTime || first.is(LAYOUT_EPOCH, LAYOUT_PID) ? { $0.isDigit } : { _ in true }
    }
  }

  private static func rivals(of own: PlacedHead, among earlier: ArraySlice<PlacedHead>) -> [table_rival] {
    earlier.enumerated().compactMap { number, rival in
      guard rival.component == own.component, !rival.head.definition.isNamedOnly,
        let index = Array(zip(rival.steps, own.steps)).firstIndex(where: {
          !$0.isAlike($1) || $0.takes_blanks != $1.takes_blanks
        })
      else { return nil }
      let (other, step) = (rival.steps[index], own.steps[index])
      // Where only the other one takes blanks, this one takes them with what follows.
      let goesOn = other.takes_blanks && other.isAlike(step) && index + 1 < own.steps.count
      guard step.takesAnything || goesOn && own.steps[index + 1].takesAnything else { return nil }
      let isLiteral = step.is(LAYOUT_MESSAGE) && other.is(LAYOUT_LITERAL)
      return table_rival(head: Int32(number), length: isLiteral ? other.number : 0, text: other.text)
    }
  }
}

extension HeadDefinition.Shape {
  /// The steps of a layout; none for records in JSON or columns.
  var steps: [LayoutStep] { if case .layout(let layout) = self { layout.steps } else { [] } }

  /// The layout of a record's time, if the head gives one.
  public var timeLayout: Layout? {
    switch self {
    case .layout: nil
    case .json(let shape): shape.timeLayout
    case .csv(let shape): shape.timeLayout
    }
  }
}
