import Diagnosis
import Model
import Reading

/// Estimates the time of a line from the first line of its source.
struct SourceTimes {
  private let sources: [Source]
  private let sourcesOfInput: [Int: [Int]]
  /// Of the sources that are named by a prefix.
  private let sourcesOfName: [String: [Int]]
  private let beginnings: [Instant?]
  private let earliest: Instant?
  /// From the printed time to the true one, in milliseconds.
  private let shifts: [Int64]
  /// A part of the log may be too short to show that the day was a choice.
  let guessedDates: [ClockWarning]

  init(_ sample: ReportMaterial, options: ClockOptions) {
    let lines = sample.classified
    let whole = chronology(of: lines.events, readings: lines.readings, sources: sample.sources, options: options)
    (sources, beginnings) = (sample.sources, whole.sightings.map(\.first))
    sourcesOfInput = Dictionary(grouping: sources.indices) { sample.sources[$0].input }
    let named = sources.indices.filter { sample.sources[$0].isNamedByPrefix }
    sourcesOfName = Dictionary(grouping: named) { sample.sources[$0].name }
    earliest = beginnings.compactMap(\.self).min()
    guessedDates = whole.clockWarnings.filter(\.isAboutGuessedDate)
    shifts = zip(beginnings, lines.tallies).map { beginning, tally in
      guard let time = beginning?.milliseconds, let stamp = tally.first?.outer ?? tally.first?.stamp else { return 0 }
      return time - stamp.wallTime(near: time)
    }
  }

  /// An input that only goes on with the sources of another begins with the whole log, which is early enough.
  func beginning(of input: InputIdentity) -> Instant? {
    sourcesOfInput[input.index]?.compactMap { beginnings[$0] }.min() ?? earliest
  }

  /// A name in a prefix may be that of a source of another file.
  func id(of source: Source, in input: InputIdentity) -> SourceID? {
    if source.isNamedByPrefix, let named = sourcesOfName[source.name], named.count == 1 { return SourceID(named[0]) }
    let own = sourcesOfInput[input.index]?.first {
      sources[$0].isNamedByPrefix == source.isNamedByPrefix
        && (!source.isNamedByPrefix || sources[$0].name == source.name)
    }
    return own.map(SourceID.init)
  }

  /// A line without a time gets the given one.
  func time(of stamp: Stamp?, in source: SourceID, near instant: Instant) -> Instant {
    guard let stamp, shifts.indices.contains(source.index) else { return instant }
    let shift = shifts[source.index]
    return Instant(milliseconds: stamp.wallTime(near: instant.milliseconds - shift) + shift)
  }
}
