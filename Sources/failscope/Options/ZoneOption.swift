import ArgumentParser
import Diagnosis
import Model
import Platform

struct ZoneOption: ParsableArguments {
  static var help: ArgumentHelp {
    ArgumentHelp(
      "Time zone of the output and of times in options: Europe/Berlin, +02:00 or local. Timestamps in JSON stay "
        + "in UTC. (default: UTC)",
      valueName: "zone"
    )
  }

  @Option(help: help)
  var displayTimezone: String?

  func validate() throws { try Self.apply(displayTimezone) }

  /// Sets the zone for the whole process.
  static func apply(_ displayTimezone: String?) throws {
    guard let displayTimezone else { return }
    let name = displayTimezone == "local" ? Self.localName : displayTimezone
    guard let zone = name.flatMap(DisplayZone.init(named:)) else {
      throw ValidationError(
        "The zone '\(displayTimezone)' is not known on this machine. Write Europe/Berlin or +02:00."
      )
    }
    DisplayZone.current = zone
  }

  private static var localName: String? {
    let setting = String((System.environment("TZ") ?? "/etc/localtime").trimmingPrefix(":"))
    guard setting.hasPrefix("/") else { return setting }
    guard let file = System.realPath(of: setting) else { return "UTC" }
    return file.firstRange(of: "/zoneinfo/").map { String(file[$0.upperBound...]) }
  }
}
