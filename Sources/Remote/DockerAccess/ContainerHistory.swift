import Model
import Platform

/// When containers ended, were paused or came back, in the words of `docker events`.
struct ContainerHistory {
  private var events: [(event: ContainerEvent, container: Container)] = []
  /// States that have no time, as sentences.
  private(set) var notes: [String] = []

  /// Docker remembers only its last events, so earlier runs and the states add what these lack.
  init(of containers: [Container], project: String) {
    let question =
      ["events", "--since=1", "--until=\(Int(System.secondsSince1970))", "--format={{json .}}"]
      + ["--filter=label=com.docker.compose.project=\(project)"] + ContainerEvent.actions.map { "--filter=event=\($0)" }
    // A daemon whose clock is behind waits for the end of the period, which must not cost the other answers.
    let answer = (try? Docker(patience: 5).text(question)) ?? ""
    let told = answer.split(separator: "\n").compactMap { JSONValue(parsing: $0.utf8) }
    let memory = EventMemory()
    for container in containers {
      let fresh = told.filter { $0["Actor"]?["ID"]?.string == container.id }.compactMap(ContainerEvent.init)
      let remembered = memory.events(of: container)
      var own = remembered.filter { old in !fresh.contains(where: old.isSame) }
      // A pause whose end nobody saw would seem to last.
      if own.last?.action == "pause", fresh.first.map({ $0.action != "unpause" }) ?? (container.facts.state != "paused")
      {
        own.removeLast()
      }
      own += fresh
      own += state(of: container, after: own)
      own = Array(own.sorted { $0.time < $1.time }.drop { $0.action == "start" })
      if own != remembered { memory.keep(own, of: container) }
      events += own.map { ($0, container) }
    }
  }

  var text: String {
    events.sorted { $0.event.time < $1.event.time }.map { event, container in
      "\(Instant.text(nanoseconds: event.time)) container \(event.action) \(container.id.prefix(12)) "
        + "(\(event.exitCode.map { "exitCode=\($0), " } ?? "")name=\(container.facts.source))\n"
    }.joined()
  }

  /// A sentence if the container has been stopped since before a period, whose lines then do not show it.
  func note(on container: Container, stoppedBefore start: Instant) -> String? {
    guard let last = events.last(where: { $0.container.id == container.id })?.event, let code = last.exitCode,
      !container.isRunning, case let end = Instant(milliseconds: last.time / 1_000_000), end < start
    else { return nil }
    return "The container \(container.facts.name) ended before this period, at \(end.rfc3339), with exit code \(code)."
  }

  /// Its last start and its end, unless they are known.
  private mutating func state(of container: Container, after known: [ContainerEvent]) -> [ContainerEvent] {
    let (state, name) = (container.inspection["State"], container.facts.name)
    let start = state?["StartedAt"]?.string.flatMap(Instant.nanoseconds) ?? 0
    let sinceStart = known.filter { $0.time >= start }.map(\.action)
    var added = start > 0 && !sinceStart.contains("start") ? [ContainerEvent(time: start, action: "start")] : []
    added.removeAll { known.contains(where: $0.isSame) }
    let isOutOfMemory = state?["OOMKilled"]?.boolean == true && !sinceStart.contains("oom")
    switch container.facts.state {
    case "exited", "dead", "restarting":
      guard let end = state?["FinishedAt"]?.string.flatMap(Instant.nanoseconds) else { break }
      if isOutOfMemory { added.append(ContainerEvent(time: end - 1, action: "oom")) }
      guard sinceStart.last != "die" else { break }
      added.append(ContainerEvent(time: end, action: "die", exitCode: state?["ExitCode"]?.integer))
    case "paused": notes.append("The container \(name) is paused.")
    case "created": notes.append("The container \(name) has never been started.")
    default: if isOutOfMemory { notes.append("A process in the container \(name) was killed for lack of memory.") }
    }
    return added
  }
}

extension ContainerEvent {
  fileprivate init?(_ json: JSONValue) {
    guard let action = json["Action"]?.string, Self.actions.contains(action), let time = json["timeNano"]?.integer,
      time > 0
    else { return nil }
    let code = json["Actor"]?["Attributes"]?["exitCode"]?.string.flatMap { Int($0) }
    self.init(time: Int64(time), action: action, exitCode: code)
  }

  /// A state is dated a little before its event.
  fileprivate func isSame(as other: Self) -> Bool {
    action == other.action && abs(time / 1_000_000 - other.time / 1_000_000) < 1000
  }
}
