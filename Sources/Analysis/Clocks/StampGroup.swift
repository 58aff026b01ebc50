import Model

/// The times of one source in one format, such as those without a zone.
///
/// A source may have several: in a Patroni container, PostgreSQL prints a zone and Patroni does not.
struct StampGroup {
  let source: Int
  let isOuter: Bool
  /// The stamp of the first mark.
  let first: Stamp
  /// In order of arrival.
  var marks: [Int] = []
  /// How the time zone was found; nil until it is known.
  var origin: ZoneOrigin?
  /// The time zone that the user gave or that a change of summer time shows, if the format has none.
  var option: ZoneRules?
  var isOptionInferred = false
  /// How many lines have which zone offset, in milliseconds east of Greenwich.
  var offsets: [Int64: Int] = [:]
  var isDateGuessed = false
  /// Whether its times of day are of pieces from different days, with pauses of more than half a day.
  var skipsDays = false

  var missing: Stamp.Missing { first.missing }
  var printsZone: Bool { first.zoneOffset != nil }
  /// Whether the zone has to be inferred.
  var isOpen: Bool { !printsZone && option == nil }

  /// The zone offset of the first stamp, in milliseconds; `inferred` if it prints none.
  func firstOffset(or inferred: Int64) -> Int64 { first.zoneOffset.map { Int64($0) * 1000 } ?? inferred }

  /// The most frequent zone offset, in milliseconds east of Greenwich.
  var mainOffset: Int64? {
    offsets.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
  }
}

extension ClockTable {
  /// Groups the times of all sources by format.
  func groups() -> [StampGroup] {
    var groups: [StampGroup] = []
    // The index for each source and format.
    var numbers = [Int](repeating: -1, count: sources.count * Stamp.formCount)
    func add(_ mark: Int, of source: Int, _ stamp: Stamp, isOuter: Bool) {
      let key = source * Stamp.formCount + stamp.form(isOuter: isOuter)
      if numbers[key] < 0 {
        numbers[key] = groups.count
        groups.append(StampGroup(source: source, isOuter: isOuter, first: stamp))
      }
      groups[numbers[key]].marks.append(mark)
    }
    for index in marks.indices {
      let source = marks[index].source
      if let own = marks[index].own { add(index, of: source, own, isOuter: false) }
      if let outer = marks[index].outer { add(index, of: source, outer, isOuter: true) }
    }
    return groups
  }
}

extension Stamp {
  /// The number of values that `form` can have.
  fileprivate static let formCount = 24

  /// A number for the format: who printed the time, what is missing, and whether it has milliseconds.
  fileprivate func form(isOuter: Bool) -> Int {
    Int(missing.rawValue) * 8 + (isOuter ? 4 : 0) + (zoneOffset != nil ? 2 : 0) + (resolution >= 1000 ? 1 : 0)
  }
}
