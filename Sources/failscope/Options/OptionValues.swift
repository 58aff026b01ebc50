import ArgumentParser
import Diagnosis
import Model

/// What the user says of a source that is no part of the cluster.
struct NamedPlace: Hashable {
  var name: String
  var place: GivenPlace
}

/// Parses option values; each error shows an example of a correct one.
enum OptionValues {
  static func time(_ text: String) throws -> TimeBound {
    guard let time = TimeBound(text) else {
      throw ValidationError("Write a time as 21:57, yesterday, 1h, '10 min ago' or '2026-11-23 01:54'")
    }
    return time
  }

  static func zone(_ text: String) throws -> SourceZone {
    guard let zone = SourceZone(text) else {
      throw ValidationError(
        "Write a time zone as pg1=Europe/Berlin, pg1=+02:00 or UTC, with a name from this machine's time zone database"
      )
    }
    return zone
  }

  static func place(_ text: String) throws -> NamedPlace {
    let equals = text.lastIndex(of: "=")
    let name = String(text[..<(equals ?? text.endIndex)])
    let word = equals.map { String(text[text.index(after: $0)...]) } ?? GivenPlace.writes.rawValue
    guard !name.isEmpty, let place = word == PartPlacement.foreign.rawValue ? .foreign : GivenPlace(rawValue: word)
    else {
      throw ValidationError("Write a place as NAME=own, NAME=foreign, NAME=writes or NAME=reads")
    }
    return NamedPlace(name: name, place: place)
  }

  static let year = number(in: 1990...9999, "Write a year with four digits, such as 2026")
  static let threads = number(in: 1...64, "Write a number from 1 to 64")
  static let width = number(in: 40...10_000, "Write a number of at least 40")

  /// Parses a whole number; `help` is the error for anything else.
  static func number(in range: ClosedRange<Int>, _ help: String) -> @Sendable (String) throws -> Int {
    { text in
      guard let number = Int(text), range.contains(number) else { throw ValidationError(help) }
      return number
    }
  }

  static func seconds(_ text: String) throws -> Double {
    guard let seconds = Double(text), seconds >= 0, seconds <= 1e9 else {
      throw ValidationError("Write seconds as a number, such as 30")
    }
    return seconds
  }

  /// Parses settings such as `patroni.ttl=15,haproxy.inter=1s`.
  static func hypotheses(_ text: String) throws -> [HypotheticalSetting] {
    do {
      return try HypotheticalSetting.list(text)
    } catch {
      throw ValidationError(error.message)
    }
  }
}
