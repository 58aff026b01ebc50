public import Model
import Reading

extension ReportMaterial {
  /// Adds an input that was read on its own, as if it had come after `lines` others.
  public mutating func append(_ input: ReportMaterial, after lines: Int, isSame: (Source, Source) -> Bool) {
    let earlier = sources.count
    let files = (input.sources.first?.files ?? []).map {
      FileStart(arrival: $0.arrival + lines, input: $0.input, path: $0.path)
    }
    let allFiles = (sources.first?.files ?? []) + files
    defer { for index in sources.indices { sources[index].files = allFiles } }
    let ids = input.sources.map { source in
      // Lines without a name belong to their own input.
      if source.isNamedByPrefix,
        let known = sources[..<earlier].firstIndex(where: { $0.isNamedByPrefix && isSame($0, source) })
      {
        return SourceID(known)
      }
      sources.append(source)
      return SourceID(sources.count - 1)
    }
    func placed(_ reading: ClockReading) -> ClockReading {
      var reading = reading
      (reading.source, reading.arrival) = (ids[reading.source.index], reading.arrival + lines)
      return reading
    }
    (bytes, complaints, unread) = (bytes + input.bytes, complaints + input.complaints, unread + input.unread)
    classified.events += input.classified.events.lazy.map {
      $0.placed(in: ids[$0.source.index], arrival: $0.arrival + lines)
    }
    classified.readings += input.classified.readings.map(placed)
    classified.thinned = (classified.thinned + input.classified.thinned).distinct
    for (id, var tally) in zip(ids, input.classified.tallies) {
      (tally.first, tally.last) = (tally.first.map(placed), tally.last.map(placed))
      while classified.tallies.count <= id.index { classified.tallies.append(SourceTally()) }
      classified.tallies[id.index].add(tally)
    }
  }
}

extension SourceTally {
  /// Adds the counts of the same source in another input.
  fileprivate mutating func add(_ other: SourceTally) {
    if lines == 0 || shape != nil && other.shape?.isClient != false { shape = other.shape }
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
