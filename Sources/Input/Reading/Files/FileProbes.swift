import Model

/// The hours of a plain file at even distances, which show whether it is in the order of time.
struct FileProbes {
  /// Each at the beginning of a line.
  private var probes: [(offset: Int, hour: (number: Int, isUTC: Bool))] = []

  /// A jump over fewer of them is not worth the numbers of the lines.
  private static let shortestJump = 128
  private static let (distance, length) = (4 << 20, 16 << 10)

  /// Nil if the file is small, its time steps back, or a place has no line with a date.
  init?(_ path: String) {
    guard let size = try? FileStatus(path).size, size > Self.distance * Self.shortestJump,
      let file = try? OpenFile(path)
    else { return nil }

    var bytes = [UInt8](repeating: 0, count: Self.length)
    for offset in Array(stride(from: 0, to: size - Self.length, by: Self.distance)) + [size - Self.length] {
      guard file.seek(to: Int64(offset), from: 0) != nil,
        bytes.withUnsafeMutableBytes({ try? file.read(into: $0) }) == Self.length,
        let line = bytes.lines.dropFirst().first(where: { ChosenPeriod.hour(of: $0, bytes.span) != nil }),
        let hour = ChosenPeriod.hour(of: line, bytes.span), hour.number >= probes.last?.hour.number ?? 0
      else { return nil }
      probes.append((offset + line.lowerBound, hour))
    }
  }

  /// The long stretches before and after a period, without the file's beginning, which shows its members and clocks.
  func stretches(outside period: ChosenPeriod) -> [(bytes: Range<Int>, isBefore: Bool)] {
    // Patroni's lines name no zone, so a file that has some gets the wide margin throughout.
    let isUTC = probes.allSatisfy(\.hour.isUTC)
    return [-1, 1].compactMap { side in
      let offsets = probes.dropFirst().filter { period.side(of: ($0.hour.number, isUTC)) == side }.map(\.offset)
      return offsets.count > Self.shortestJump ? (offsets[0]..<offsets[offsets.count - 1], side < 0) : nil
    }
  }

  /// The file does not end before this instant, whatever its zone is.
  var earliestEnd: Instant? {
    probes.last.map { _, hour in
      var time = CivilTime(
        year: hour.number / 1_000_000,
        month: hour.number / 10_000 % 100,
        day: hour.number / 100 % 100
      )
      time.hour = hour.number % 100
      return Instant(milliseconds: time.isValid ? time.milliseconds - (hour.isUTC ? 0 : ChosenPeriod.margin) : 0)
    }
  }
}
