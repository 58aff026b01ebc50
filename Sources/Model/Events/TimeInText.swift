/// The time of day with which a line begins, found without knowing its program.
public struct TimeInText: Hashable, Sendable {
  /// Since midnight, and the value of the last digit.
  public private(set) var nanoseconds: Int64, resolution: Int64

  public init?(in line: String) {
    // A time further back belongs to the message.
    let head = Array(line.utf8.prefix(line.utf8.first == UInt8(ascii: "{") ? 80 : 48))
    func digit(_ place: Int) -> Int64? {
      place < head.count && (0x30...0x39).contains(head[place]) ? Int64(head[place] - 0x30) : nil
    }
    func pair(_ place: Int) -> Int64? { digit(place).flatMap { tens in digit(place + 1).map { tens * 10 + $0 } } }
    for start in head.indices.dropLast(7).prefix(head.first == UInt8(ascii: "{") ? 60 : 20)
    where head[start + 2] == 0x3A && head[start + 5] == 0x3A {
      guard let hours = pair(start), let minutes = pair(start + 3), let seconds = pair(start + 6),
        head.dropFirst(start + 8).first != 0x3A || pair(start + 9) == nil
      else { continue }
      (nanoseconds, resolution) = (((hours * 60 + minutes) * 60 + seconds) * 1_000_000_000, 1_000_000_000)
      guard [0x2C, 0x2E].contains(head.dropFirst(start + 8).first) else { return }
      for place in start + 9..<start + 18 {
        guard let value = digit(place) else { break }
        resolution /= 10
        nanoseconds += value * resolution
      }
      return
    }
    return nil
  }

  /// How far it lies after a time in nanoseconds, by the shorter way around a period.
  public func distance(from time: Int64, period: Int64) -> Int64 {
    ((nanoseconds - time % period + period / 2) % period + period) % period - period / 2
  }
}
