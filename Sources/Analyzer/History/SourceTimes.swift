import Correlation
import Model
import Reading

/// Estimates the time of a line from the first line of its source.
struct SourceTimes {
  private let sources: [Source]
  private let beginnings: [Instant?]
  /// From the printed time to the true one, in milliseconds.
  private let shifts: [Int64]
  /// A part of the log may be too short to show that the day was a choice.
  let guessedDates: [ClockWarning]

  init(_ sample: ReportMaterial, options: ClockOptions) {
    let lines = sample.classified
    let whole = chronology(of: lines.events, readings: lines.readings, sources: sample.sources, options: options)
    (sources, beginnings) = (sample.sources, whole.sightings.map(\.first))
    guessedDates = whole.clockWarnings.filter(\.isAboutGuessedDate)
    shifts = zip(beginnings, lines.tallies).map { beginning, tally in
      guard let time = beginning?.milliseconds, let stamp = tally.first?.outer ?? tally.first?.stamp else { return 0 }
      return time - stamp.wallTime(near: time)
    }
  }

  /// An input that only goes on with the sources of another begins with the whole log, which is early enough.
  func beginning(of input: InputIdentity) -> Instant? {
    zip(sources, beginnings).compactMap { $0.input == input.index ? $1 : nil }.min()
      ?? beginnings.compactMap(\.self).min()
  }

  /// A name in a prefix may be that of a source of another file.
  func id(of source: Source, in input: InputIdentity) -> SourceID? {
    let alike = sources.indices.filter {
      sources[$0].isNamedByPrefix == source.isNamedByPrefix
        && (source.isNamedByPrefix ? sources[$0].name == source.name : sources[$0].input == input.index)
    }
    return (alike.count == 1 ? alike.first : alike.first { sources[$0].input == input.index }).map(SourceID.init)
  }

  /// A line without a time gets the given one.
  func time(of stamp: Stamp?, in source: SourceID, near instant: Instant) -> Instant {
    guard let stamp, shifts.indices.contains(source.index) else { return instant }
    let shift = shifts[source.index]
    return Instant(milliseconds: stamp.wallTime(near: instant.milliseconds - shift) + shift)
  }
}
