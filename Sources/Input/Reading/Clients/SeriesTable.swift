import Model

/// The series of one source, with their lines that have not become events yet.
///
/// A line that says that something worked always has a series. Any other line may be a success only if it repeats at a
/// steady pace, as a probe's does, so an application's requests cost no memory and displace nothing.
struct SeriesTable {
  /// A line without words of success whose template has been seen once.
  private struct Single {
    var key: UInt64 = 0
    var line: OutsideLog.Attempt?
    var template: LineTemplate?
    var text: [UInt8] = []
  }

  /// Nil for one that was dropped.
  private var series = HashedValues<LineSeries?>()
  /// The series that keep no pace, of which only the first lines were kept.
  private(set) var dropped: Set<UInt64> = []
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

  @inline(__always)
  func isAnyOverdue(at time: Int64) -> Bool { !paced.isEmpty && paced.contains { $0.isOverdue(at: time) } }

  /// Whether a series has taken the place of one of successes.
  func isReplacement(_ own: LineSeries, at time: Int64) -> Bool { paced.contains { own.replaces($0, at: time) } }

  /// Whether a line without words of success has no series, and can get none.
  @inline(__always)
  func isClosed(to key: UInt64) -> Bool {
    series.index(of: key).map { series[$0] == nil } ?? (series.count >= Self.mostSeries)
  }

  /// The series of a line; nil if it was dropped, or if the line is the first of its template, which is then remembered.
  mutating func find(
    _ key: UInt64,
    isWorded: Bool,
    for line: OutsideLog.Attempt,
    _ text: LineText,
    _ template: LineTemplate
  )
    -> LineSeries?
  {
    if let known = series.index(of: key) { return series[known] }
    if isWorded { return series[series.add(LineSeries(isWorded: true), for: key)] }
    guard series.count < Self.mostSeries else { return nil }
    if singles.isEmpty { singles = Array(repeating: Single(), count: Self.placesOfSingles) }
    let place = Int(key % UInt64(Self.placesOfSingles))
    guard singles[place].key == key, let first = singles[place].line, let firstTemplate = singles[place].template else {
      (singles[place].key, singles[place].line, singles[place].template) = (key, line, template)
      singles[place].text.removeAll(keepingCapacity: true)
      singles[place].text += text.bytes.prefix(Self.longestLine)
      return nil
    }
    let own = LineSeries(isWorded: false)
    series.add(own, for: key)
    let firstText: [UInt8] = singles[place].text
    firstText.withLine { add(first, $0, firstTemplate, to: own, isNeeded: false) }
    return own
  }

  /// `isNeeded` keeps a line that follows the one before too closely.
  mutating func add(
    _ line: OutsideLog.Attempt,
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
    if own.held.isEmpty { holding.append(own) }
    own.held.append(OutsideLog.Line(line, OwnedText(text.bytes.prefix(Self.longestLine))))
    let room: Int = own.isWorded || own.isPaced ? OutsideLog.mostHeld : LineSeries.trial
    if own.held.count > room { own.held.removeFirst() }
  }

  mutating func drop(_ key: UInt64) {
    guard let known = series.index(of: key), let own = series[known].take() else { return }
    dropped.insert(key)
    paced.removeAll { $0 === own }
    holding.removeAll { $0 === own }
  }

  mutating func release() -> [OutsideLog.Line] {
    defer { holding.removeAll(keepingCapacity: true) }
    return holding.flatMap { exchange(&$0.held, with: []) }
  }
}
