import Model

/// The series of one source, with their lines that have not become events yet.
///
/// A line that says that something worked always has a series. Any other line may be a success only if it repeats at a
/// steady pace, as a probe's does, so an application's requests cost no memory and displace nothing.
struct SeriesTable {
  /// A line without words of success whose template has been seen once.
  private struct Single {
    var key: UInt64 = 0
    var line: OutsideLog.Line?
    var template: LineTemplate?
    var text: [UInt8] = []
  }

  private var series: [UInt64: LineSeries] = [:]
  /// The series that keep no pace, of which only the first lines were kept.
  private(set) var dropped: Set<UInt64> = []
  /// Some of them by six of their bits, which is faster than hashing a key again.
  private var recentlyDropped = InlineArray<64, UInt64?>(repeating: nil)
  private var singles: [Single] = []
  /// The series that are steady, or have been.
  private var paced: [LineSeries] = []
  /// The series that have lines to release.
  private var holding: [LineSeries] = []

  /// Limits the memory, together with the lines that each series holds.
  private static let mostSeries = 1024
  private static let mostPaced = 64
  private static let placesOfSingles = 509
  /// A success is short, and the words that decide stand at its beginning.
  private static let longestLine = 2048

  var hasHeldLines: Bool { !holding.isEmpty }
  var hasSteadySeries: Bool { paced.contains(where: \.isSteady) }

  func isAnyOverdue(at time: Int64) -> Bool { paced.contains { $0.isOverdue(at: time) } }

  /// Whether a series has taken the place of one of successes.
  func isReplacement(_ own: LineSeries, at time: Int64) -> Bool { paced.contains { own.replaces($0, at: time) } }

  /// The series of a line; nil if it was dropped, or if the line is the first of its template, which is then remembered.
  mutating func find(
    _ key: UInt64,
    isWorded: Bool,
    for line: OutsideLog.Line,
    _ text: LineText,
    _ template: LineTemplate
  )
    -> LineSeries?
  {
    if !isWorded, isDropped(key) { return nil }
    if let known = series[key] { return known }
    if isWorded {
      series[key] = LineSeries(isWorded: true)
      return series[key]
    }
    guard series.count + dropped.count < Self.mostSeries else { return nil }
    if singles.isEmpty { singles = Array(repeating: Single(), count: Self.placesOfSingles) }
    let place = Int(key % UInt64(Self.placesOfSingles))
    guard singles[place].key == key, var first = singles[place].line, let firstTemplate = singles[place].template else {
      (singles[place].key, singles[place].line, singles[place].template) = (key, line, template)
      singles[place].text.removeAll(keepingCapacity: true)
      singles[place].text += text.bytes.prefix(Self.longestLine)
      return nil
    }
    let own = LineSeries(isWorded: false)
    series[key] = own
    first.text = OwnedText(singles[place].text)
    add(first, text, firstTemplate, to: own, isNeeded: false)
    return own
  }

  private mutating func isDropped(_ key: UInt64) -> Bool {
    let place = Int(key >> 32) % recentlyDropped.count
    guard recentlyDropped[place] == key || dropped.contains(key) else { return false }
    recentlyDropped[place] = key
    return true
  }

  /// `isNeeded` keeps a line that follows the one before too closely.
  mutating func add(
    _ line: OutsideLog.Line,
    _ text: LineText,
    _ template: LineTemplate,
    to own: LineSeries,
    isNeeded: Bool
  ) {
    own.ends = (own.ends?.first ?? template, template)
    let isSpaced: Bool = own.add(at: line.reading.time)
    if !own.isWorded, own.keepsNoPace, let key = line.series { return drop(key) }
    if own.isSteady, !own.isPaced, own.isWorded || paced.count < Self.mostPaced {
      own.isPaced = true
      paced.append(own)
    }
    // Of a fast client's excerpt, thinning would leave too few lines to show a series.
    guard isSpaced && line.reading.time != nil || isNeeded || own.count <= OutsideLog.proof * 2 else {
      if line.reading.time != nil { own.skipped += 1 }
      return
    }
    var line = line
    line.reading.skipped = UInt16(clamping: exchange(&own.skipped, with: 0))
    line.text = line.text ?? OwnedText(text.bytes.prefix(Self.longestLine))
    if own.held.isEmpty { holding.append(own) }
    own.held.append(line)
    let room: Int = own.isWorded || own.isPaced ? OutsideLog.mostHeld : LineSeries.trial
    if own.held.count > room { own.held.removeFirst() }
  }

  mutating func drop(_ key: UInt64) {
    guard let own = series.removeValue(forKey: key) else { return }
    dropped.insert(key)
    paced.removeAll { $0 === own }
    holding.removeAll { $0 === own }
  }

  mutating func release() -> [OutsideLog.Line] {
    defer { holding.removeAll(keepingCapacity: true) }
    return holding.flatMap { exchange(&$0.held, with: []) }
  }
}
