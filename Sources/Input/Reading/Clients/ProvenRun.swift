import Model

/// The loop for the lines of a service without a parser: it reads those whose shapes are proven to need no rule.
struct ProvenRun {
  let firstArrival: Int
  /// Whether a line that is not indented ends a traceback, and so may be a remark.
  let isInTraceback: Bool
  let words: ClientWords

  /// It stops at another source's line, and behind one that gives events; `lookup` is that of the line at `index`.
  func read(
    _ lines: Span<LineRecord>,
    of bytes: Span<UInt8>,
    from first: Int,
    _ answers: Span<ShapeAnswers>,
    _ shapes: inout ShapeTable,
    into log: inout OutsideLog,
    _ source: inout SourceState,
    _ retention: inout Retention,
    _ finder: inout TraitFinder
  ) -> (index: Int, lookup: ShapeTable.Lookup?) {
    let context = ShapeTable.Context(.client, source.heads, named: -1)
    for index in first..<lines.count {
      let record: LineRecord = lines[index]
      guard record.source == lines[first].source, record.program == lines[first].program, log.released.isEmpty,
        record.length > 0, record.range.upperBound <= bytes.count, !bytes[record.range.upperBound - 1].isBlank,
        !isInTraceback || bytes[record.range.lowerBound].isBlank
      else { return (index, nil) }
      let line: Span<UInt8> = bytes.extracting(record.range)
      let lookup: ShapeTable.Lookup = shapes.find(line, context)
      guard case .known(let shape) = lookup, answers[shape].client.need == .nothing else { return (index, lookup) }
      source.lines += 1
      line.withUnsafeBufferPointer { text in
        let reading = LineReading(record, arrival: firstArrival + index)
        var client = ClientLine(LineText(bytes: text), reading, role: nil, of: answers[shape].client)
        log.read(withoutRules: &client, &source, &retention, words, &finder)
      }
    }
    return (lines.count, nil)
  }
}

extension OutsideLog {
  /// Reads and counts a line that has no literal which any message or rule needs.
  @inline(__always)
  mutating func read(
    withoutRules line: inout ClientLine,
    _ source: inout SourceState,
    _ retention: inout Retention,
    _ words: ClientWords,
    _ finder: inout TraitFinder
  ) {
    read(&line, message: nil, words, &finder)
    // Only a head's time is read as a clock.
    if !source.clock.hasOwnTime { line.reading.own = LineTime() }
    source.clock.add(line.reading, &retention)
    if isClient || source.isRecordRecognized { source.recognizedLines += 1 }
  }
}
