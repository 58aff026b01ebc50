import Algorithms
import Model
import Platform

/// A time zone: a fixed offset, or the changes of one from this machine's time zone database (TZif, RFC 8536).
struct ZoneRules {
  /// Unix times at which the offsets with the same index begin.
  private(set) var transitions: [Int64]
  /// Seconds east of Greenwich.
  private(set) var offsets: [Int64]
  /// Before the first transition.
  private(set) var firstOffset: Int64
  /// After the last transition.
  private(set) var yearly: YearlyZoneRule?
}

extension ZoneRules {
  /// Parses a TZif file; nil for other bytes.
  init?(bytes: [UInt8]) {
    var reader = ZoneFileReader(bytes: bytes)
    guard let (version, rules) = reader.block(wide: false) else { return nil }
    self = rules
    guard version >= 2 else { return }
    guard let (_, wideRules) = reader.block(wide: true) else { return nil }
    self = wideRules
    yearly = YearlyZoneRule(reader.footer())
  }

  /// Milliseconds east of Greenwich.
  func offset(at instant: Int64) -> Int64 {
    let second = instant.floorDivided(by: 1000)
    let next = transitions.partitioningIndex { $0 > second }
    if next == transitions.count, let yearly { return yearly.offset(atSecond: second) * 1000 }
    return (next == 0 ? firstOffset : offsets[next - 1]) * 1000
  }

  /// The zone offset at a local time, in milliseconds.
  ///
  /// When summer time ends, an hour repeats: `previous`, the time of the line before, decides which one it is.
  func offset(atWall wall: Int64, previous: Int64?) -> Int64 {
    if transitions.isEmpty, yearly == nil { return firstOffset * 1000 }
    let day = CivilTime.millisecondsPerDay
    let candidates = [offset(at: wall - day), offset(at: wall), offset(at: wall + day)]
    let fitting = candidates.filter { offset(at: wall - $0) == $0 }.sorted(by: >)
    guard let first = fitting.first else { return candidates[0] }
    guard let previous else { return first }
    return fitting.first { wall - $0 >= previous - 300_000 } ?? fitting.last ?? first
  }

  private static func isPlain(_ name: String) -> Bool {
    (1..<64).contains(name.utf8.count) && !name.hasPrefix("/")
      && name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "+-/_".contains($0)) }
  }

  /// The file of a zone; nil if the database has none.
  static func contents(ofZone name: String) -> [UInt8]? {
    isPlain(name) ? System.beginning(ofFile: "\(System.environment("TZDIR") ?? "/usr/share/zoneinfo")/\(name)") : nil
  }
}

private struct ZoneFileReader {
  var bytes: [UInt8]
  var position = 0

  /// Parses a header and its data; the second block has 64-bit numbers.
  mutating func block(wide: Bool) -> (version: UInt8, rules: ZoneRules)? {
    guard bytes.count >= position + 44, bytes[position...].starts(with: Array("TZif".utf8)) else { return nil }
    let version = bytes[position + 4] == 0 ? 1 : bytes[position + 4] - 48
    position += 20
    let counts = (0..<6).map { _ in Int(number(bytes: 4)) }
    let width = wide ? 8 : 4
    let (isUT, isStandard, leaps, times, types, characters) =
      (counts[0], counts[1], counts[2], counts[3], counts[4], counts[5])
    guard counts.allSatisfy({ (0...10_000).contains($0) }), types > 0,
      bytes.count >= position + times * (width + 1) + types * 6 + characters + leaps * (width + 4) + isUT + isStandard
    else { return nil }
    let transitions = (0..<times).map { _ in number(bytes: width) }
    let indices = (0..<times).map { _ in Int(number(bytes: 1) & 0xFF) }
    let typeOffsets = (0..<types).map { _ in
      let offset = number(bytes: 4)
      position += 2
      return offset
    }
    position += characters + leaps * (width + 4) + isUT + isStandard
    guard indices.allSatisfy({ $0 < types }) else { return nil }
    let offsets = indices.map { typeOffsets[$0] }
    return (version, ZoneRules(transitions: transitions, offsets: offsets, firstOffset: typeOffsets[0]))
  }

  /// The yearly rule at the end of the file.
  func footer() -> String {
    String(decoding: bytes[min(position, bytes.count)...].filter { $0 != 0x0A }, as: UTF8.self)
  }

  private mutating func number(bytes count: Int) -> Int64 {
    var value: Int64 = count < 8 && bytes[position] & 0x80 != 0 && count > 1 ? -1 : 0
    for _ in 0..<count {
      value = value << 8 | Int64(bytes[position])
      position += 1
    }
    return value
  }
}
