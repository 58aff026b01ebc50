import HostAccess
import Model
import Analyzer
import ArgumentParser
import Diagnosis
import FailscopeKit

/// The options that `tail` shares with the commands that read saved logs.
///
/// No option group contains another, because each level quadruples ArgumentParser's checks in a debug build.
struct ReadingOptions: ParsableArguments {
  @Option(
    name: .customLong("timezone"),
    help: ArgumentHelp(
      "Time zone of logs that do not print one: Europe/Berlin for all, or pg1=+02:00 for the source pg1. Can be repeated.",
      valueName: "[source=]zone"
    ),
    transform: OptionValues.zone
  )
  var timezones: [SourceZone] = []

  @Option(name: Self.placeNames, help: Self.placeHelp, transform: OptionValues.place)
  var places: [NamedPlace] = []

  @Option(help: ArgumentHelp("Name of the cluster, for tickets and commands.", valueName: "name"))
  var cluster: String?

  @Option(help: ZoneOption.help)
  var displayTimezone: String?

  @Option(name: .customLong("parsers"), help: ParserOptions.help, completion: .directory)
  var parserDirectories: [String] = []

  @Option(
    help: ArgumentHelp(
      "Seconds without symptoms before a recurring problem counts as a new incident. (default: 30)",
      valueName: "seconds"
    ),
    transform: OptionValues.seconds
  )
  var quietPeriod = Self.defaultQuietPeriod

  static let defaultQuietPeriod = 30.0
  static var placeNames: NameSpecification { [.customLong("place"), .customLong("client")] }
  static var placeHelp: ArgumentHelp {
    ArgumentHelp(
      "Count a service or a backend as own, or as one that writes or reads, or leave it out as foreign: lb2=own, app=writes, web=foreign. Can be repeated.",
      valueName: "name=place"
    )
  }

  /// What hosts have reported; no option.
  var hosts: [HostFacts]?

  func validate() throws {
    guard cluster?.isEmpty != true else { throw ValidationError("--cluster is empty.") }
    try ZoneOption.apply(displayTimezone)
    try ParserOptions.require(parserDirectories)
  }

  func analysisOptions(year: Int? = nil, hypotheses: [HypotheticalSetting] = []) -> AnalysisOptions {
    let zones = Dictionary(timezones.map { ($0.source, $0.zone) }, uniquingKeysWith: { _, last in last })
    var options = AnalysisOptions(
      clocks: ClockOptions(zones: zones, year: year),
      correlation: CorrelationOptions(quietPeriod: quietPeriod, hypotheses: hypotheses),
      parserDirectories: ParserDirectories.all(with: parserDirectories),
      version: Version.current
    )
    options.clusterName = cluster
    for given in places { options.places[given.name] = given.place }
    return options
  }
}

extension ReadingOptions {
  /// Takes the hosts' facts, and their zones unless the user has given one.
  mutating func learn(from copies: [HostCopy], areFollowed: Bool = false) {
    hosts = copies.map(\.facts)
    for copy in copies.filter({ areFollowed || !$0.files.isEmpty })
    where copy.zones.last != "+0000" && !timezones.contains(where: { ["*", copy.name].contains($0.source) }) {
      timezones += copy.zones.compactMap { try? OptionValues.zone("\(copy.name)=\($0)") }.prefix(1)
    }
  }
}
