import Analyzer
import Model
import Reading

/// Joins the events of several inputs as if they had been read one after another.
///
/// The result does not depend on the order in which the inputs delivered their lines.
struct MergedInputs {
  private(set) var material = ReportMaterial(classified: Classified(), sources: [], bytes: 0)
  /// The positions of each input's events in `material`.
  private(set) var ranges: [Range<Int>] = []

  init(_ inputs: [LiveInput]) {
    if inputs.count == 1, let input = inputs.first {
      ranges = [0..<input.events.count]
      material = ReportMaterial(classified: input.classified, sources: input.sources, bytes: input.bytes)
      return
    }
    var arrivals = 0
    for input in inputs {
      add(input, arrivals: arrivals)
      arrivals += input.lines
    }
  }

  private mutating func add(_ input: LiveInput, arrivals: Int) {
    let ids = input.sources.map { id(of: $0) }
    ranges.append(material.classified.events.count..<material.classified.events.count + input.events.count)
    material.bytes += input.bytes
    material.classified.events.reserveCapacity(material.classified.events.count + input.events.count)
    for event in input.events {
      material.classified.events.append(event.placed(in: ids[event.source.index], arrival: event.arrival + arrivals))
    }
    for reading in input.readings {
      var reading = reading
      reading.source = ids[reading.source.index]
      reading.arrival += arrivals
      material.classified.readings.append(reading)
    }
    for (index, tally) in input.tallies.enumerated() {
      let target = ids[index].index
      while material.classified.tallies.count <= target { material.classified.tallies.append(SourceTally()) }
      material.classified.tallies[target].add(tally)
    }
  }

  /// The source with the same name in another input, or a new one.
  ///
  /// Lines without a name belong to their own input.
  private mutating func id(of source: Source) -> SourceID {
    if source.isNamedByPrefix,
      let known = material.sources.firstIndex(where: { $0.isNamedByPrefix && $0.name == source.name })
    {
      return SourceID(known)
    }
    material.sources.append(source)
    return SourceID(material.sources.count - 1)
  }
}

extension SourceTally {
  /// Adds the counts of the same source in another input.
  fileprivate mutating func add(_ other: SourceTally) {
    lines += other.lines
    recognizedLines += other.recognizedLines
    events += other.events
    componentBits |= other.componentBits
    unrecognizedErrors += other.unrecognizedErrors
    samples = Array((samples + other.samples).prefix(Self.maximumSamples))
    first = first ?? other.first
    last = other.last ?? last
  }
}
