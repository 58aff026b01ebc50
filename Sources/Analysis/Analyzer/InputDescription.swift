import Diagnosis
import Model
import Reading

struct InputDescription {
  let material: ReportMaterial
  let components: [Component]
  let chronology: Chronology
  let observations: Observations

  /// More unrecognised error lines than this are only counted.
  private static let shownErrors = 10
  private static let shownOmissions = 5

  private var tallies: [SourceTally] { material.classified.tallies }

  var sources: [InputSource] { tallies.indices.map(source) }

  /// Without the sources.
  var input: Input {
    Input(
      lines: tallies.reduce(0) { $0 + $1.lines },
      bytes: material.bytes,
      recognisedLines: tallies.reduce(0) { $0 + $1.recognizedLines },
      eventCount: tallies.reduce(0) { $0 + $1.events },
      firstAt: chronology.firstAt,
      lastAt: chronology.lastAt,
      warnings: material.complaints + omissions + chronology.warnings + unrecognizedErrors
    )
  }

  private func source(_ index: Int) -> InputSource {
    let (source, tally) = (material.sources[index], tallies[index])
    let sightings = index < chronology.sightings.count ? chronology.sightings[index] : []
    let clock = index < chronology.clocks.count ? chronology.clocks[index] : nil
    var described = InputSource(
      name: source.name,
      path: source.path,
      framing: source.framing.rawValue,
      components: tally.components.map { components[$0].name },
      member: observations.log.directory.member(lookedForIn: SourceID(index)),
      lines: tally.lines,
      recognisedLines: tally.recognizedLines,
      events: tally.events,
      firstAt: sightings.first,
      lastAt: sightings.last,
      clock: clock ?? SourceClock(zone: "UTC", zoneFrom: .assumed, offsetFrom: .assumed)
    )
    described.client = observations.tracks.client(SourceID(index))
    return described
  }

  /// What was left out to keep the memory bounded.
  private var omissions: [String] {
    let thinned = material.classified.thinned.distinct
    var omissions = thinned.prefix(Self.shownOmissions).map {
      "\($0): most of these lines are only counted, because there are so many"
    }
    if thinned.count > Self.shownOmissions {
      let rest = thinned.count - Self.shownOmissions
      omissions.append("most lines of \(rest) more \(rest == 1 ? "kind" : "kinds") are only counted, too")
    }
    return omissions
  }

  /// Error lines that no parser knows, which must not go unreported.
  private var unrecognizedErrors: [String] {
    let own = tallies.enumerated().filter { !observations.log.leftOutSources.contains(SourceID($0.offset)) }
    let total = own.reduce(0) { $0 + $1.element.unrecognizedErrors }
    guard total > 0 else { return [] }
    let shown = own.flatMap { index, tally in
      tally.samples.map { "\(material.sources[index].name):\($0.line)\(Input.beforeUnknownLine)\($0.text)" }
    }
    let rest = total - min(total, min(shown.count, Self.shownErrors))
    return Array(shown.prefix(Self.shownErrors))
      + (rest > 0 ? ["\(rest) more lines of level error or above are not recognised"] : [])
  }
}
