/// For each mark, the nearest known ones of its group, such as those of its source.
struct Neighbours {
  /// The marks on either side, or -1, and the position in the group; small, since there is one for every line.
  private let entries: [(before: Int32, after: Int32, position: Int32)]

  /// `isOfSource`: whether the marks of an input are grouped by their sources, and not all together.
  @inline(__always)
  init(of table: ClockTable, bySource isOfSource: (_ input: Int) -> Bool, isKnown: (Int) -> Bool) {
    let marks = table.marks
    let none = [(mark: Int32, count: Int32)](repeating: (-1, 0), count: table.sources.count + table.inputs.count)
    var (last, next) = (none, none)
    var entries = [(before: Int32, after: Int32, position: Int32)](repeating: (-1, -1, 0), count: marks.count)
    for (input, range) in table.inputs.enumerated() {
      let whole = isOfSource(input) ? nil : table.sources.count + input
      for mark in range {
        let group = whole ?? marks[mark].source
        entries[mark] = (last[group].mark, -1, last[group].count)
        last[group] = (isKnown(mark) ? Int32(mark) : last[group].mark, last[group].count + 1)
      }
      for mark in range.reversed() {
        let group = whole ?? marks[mark].source
        entries[mark].after = next[group].mark
        if isKnown(mark) { next[group].mark = Int32(mark) }
      }
    }
    self.entries = entries
  }

  func before(_ mark: Int) -> Int? { entries[mark].before < 0 ? nil : Int(entries[mark].before) }

  func after(_ mark: Int) -> Int? { entries[mark].after < 0 ? nil : Int(entries[mark].after) }

  /// How many marks of their group two marks are apart.
  func steps(_ one: Int, _ other: Int) -> Int { Int(abs(entries[one].position - entries[other].position)) }
}
