import Model

/// A shipper of files stamps a line when it reads it, seconds late, so the store's time only tells the day and the zone.
struct ShippingDelay {
  private var latest: [Origin: (shipped: Int64, written: Int64)] = [:]
  /// For each source, positive if many of its lines were stamped late or coarsely.
  private var lateness: [Origin: Int] = [:]
  /// All zones differ by multiples of this.
  private static let zoneStep = 15 * Int64.nanosecondsPerMinute
  /// Lines that were stamped within this time were read together.
  private static let batch: Int64 = 20_000_000

  /// Whether the times of a source have turned out to be those of writing; one without times goes by the others.
  func isPunctual(_ origin: Origin) -> Bool { lateness[origin.source] ?? lateness.values.max() ?? 0 < 0 }

  mutating func removed(from line: StoredLine) -> StoredLine {
    var written = line
    if let own = TimeInText(in: line.text) {
      let start = line.time + own.distance(from: line.time, period: Self.zoneStep)
      let isCoarse = line.time.isMultiple(of: 1_000_000_000)
      written.time = min(line.time + (isCoarse ? 999_999_999 : 0), start + own.resolution - 1)
      lateness[line.stream.origin.source, default: 0] += isCoarse || line.time - written.time > 300_000_000 ? 2 : -1
      latest[line.stream.origin] = (line.time, written.time)
    } else if let last = latest[line.stream.origin], line.time - last.shipped < Self.batch {
      // The rest of a record stays with its first line.
      written.time = last.written
    }
    return written
  }
}

extension Origin {
  /// The same for all units of a host.
  var source: Origin {
    var source = self
    source[.unit] = nil
    return source
  }
}
