import Model

/// Commands that fetch a missing log, for the environment that the other logs come from.
///
/// A class, so that it remembers what is the same for each of thousands of files.
final class LogAccess: ReadsObservations {
  let observations: Observations
  private let from: Instant
  private let to: Instant
  private var fileOfComponent: [String: String?] = [:]

  init(observations: Observations, incidents: [IncidentFacts]) {
    self.observations = observations
    from = incidents.map(\.start).min() ?? observations.log.firstAt
    to = incidents.map { $0.end ?? observations.log.lastAt }.max() ?? observations.log.lastAt
  }

  /// The command for a component's log; `name` is its member, or the node, container or service it runs on.
  ///
  /// It covers the incidents, or the whole log if there are none, and five minutes on either side.
  func command(for name: String?, component: String) -> String {
    let found = tracks.place(of: name ?? "")
    let place = name.map { placeName($0, found) } ?? "NAME"
    let since = log.firstAt.hasDay ? seconds(from - Horizon.lately) : "SINCE"
    let until = log.firstAt.hasDay ? seconds(to + Horizon.lately) : "UNTIL"
    if let container = log.knownContainer(of: name ?? component)?.name
      ?? name.flatMap(log.numberedContainer), Self.isPlainWord(container)
    {
      return "docker logs --timestamps --since \(since) --until \(until) \(container)"
    }
    switch found.framing ?? log.sources.first?.framing ?? .plain {
    case .compose, .composeTimestamps:
      // Compose prints the names of containers, but takes those of services.
      let service = place == name || found.isService ? place : MemberPlace.service(place)
      let isService = found.isService || service != place || place == name || place == "NAME"
      return
        "\(isService ? log.origin.compose : "docker") logs --timestamps --since \(since) --until \(until) \(service)"
    case .dockerTimestamps, .dockerJSON:
      return "docker logs --timestamps --since \(since) --until \(until) \(place)"
    case .kubectl, .stern, .cri:
      return "kubectl logs --timestamps --all-containers --tail=-1 --since-time=\(since) \(place)"
        + log.origin.kubectlOptions
    case .svlogd:
      return "cat /var/log/gitlab/\(component)/@* /var/log/gitlab/\(component)/current  # on \(place)"
    case .plain, .journaldShort, .journaldISO, .journaldJSON, .journaldExport, .syslogRFC3164, .syslogRFC5424:
      return "journalctl --unit \(component) --output short-iso-precise --since '\(readable(since))'"
        + " --until '\(readable(until))'  # on \(place)" + (file(like: component).map { ", or \($0)" } ?? "")
    }
  }

  /// The same, if nothing has to be filled in.
  func readyCommand(for name: String, component: String) -> String? {
    let isDated = log.firstAt.hasDay && !seconds(from).hasPrefix("YEAR")
    return isDated && placeName(name, tracks.place(of: name)) != "NAME"
      ? command(for: name, component: component) : nil
  }

  /// What fetches a cut log again; one command does that for all services of Compose.
  func wholeCommand(for source: SourceID, component: String) -> String? {
    if [.compose, .composeTimestamps].contains(log.sources[source]?.framing) {
      return "\(log.origin.compose) logs --timestamps | failscope"
    }
    return log.directory.member(ofSource: source).flatMap { readyCommand(for: $0, component: component) }
  }

  /// The name of the member's container or pod if it differs from the member's.
  private func placeName(_ name: String, _ place: MemberPlace) -> String {
    guard log.directory.canonical(name) != nil else { return Self.isPlainWord(name) ? name : "NAME" }
    let source = log.directory.source(of: name).flatMap { log.sources[$0] }
    let isFile = source?.isNamedByPrefix == false && source?.viewer == nil
    let printed = place.pod ?? (isFile ? name : place.name)
    return Self.isPlainWord(printed) ? printed : "NAME"
  }

  /// The path of the same component's log on another node, if it is in /var/log.
  private func file(like component: String) -> String? {
    if let known = fileOfComponent[component] { return known }
    let path = log.sources.first { source in
      source.path.hasPrefix("/var/log/") && source.path.contains(component)
        && source.path.split(separator: "/").allSatisfy { Self.isPlainWord(String($0)) }
    }?.path
    fileOfComponent[component] = .some(path)
    return path
  }

  /// Names come from logs, so only those without special meaning for a shell are printed.
  private static func isPlainWord(_ word: String) -> Bool {
    !word.isEmpty && word.first != "-" && word.utf8.count <= 128
      && word.utf8.allSatisfy { byte in
        byte &- 0x30 < 10 || (byte | 0x20) &- 0x61 < 26 || byte == 0x2D || byte == 0x2E || byte == 0x5F
      }
  }

  /// RFC 3339 in whole seconds; `YEAR` stands for a year that the log does not show.
  private func seconds(_ instant: Instant) -> String {
    let text = instant.rfc3339.prefix(19) + "Z"
    return text.hasPrefix("1970-") ? "YEAR-" + text.dropFirst(5) : String(text)
  }

  /// The time in journalctl's format.
  private func readable(_ time: String) -> String {
    time.hasSuffix("Z") ? time.dropLast().replacing("T", with: " ") + " UTC" : time
  }
}
