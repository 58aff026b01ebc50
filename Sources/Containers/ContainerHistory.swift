import Model
import Platform

/// When containers ended, were paused or came back, in the words of `docker events`.
struct ContainerHistory {
  private struct Event {
    /// Nanoseconds since 1970.
    let time: Int64
    let action: String
    let container: Container
    var exitCode: Int?

    var line: String {
      "\(Instant.text(nanoseconds: time)) container \(action) \(container.id.prefix(12)) "
        + "(\(exitCode.map { "exitCode=\($0), " } ?? "")name=\(container.facts.source))\n"
    }
  }

  private var events: [Event] = []
  /// States that have no time, as sentences.
  private(set) var notes: [String] = []

  private static let actions = ["oom", "die", "start", "pause", "unpause"]

  /// Docker remembers only its last events, so the states add what these lack.
  init(of containers: [Container], project: String) {
    let question =
      ["events", "--since=1", "--until=\(Int(System.secondsSince1970))", "--format={{json .}}"]
      + ["--filter=label=com.docker.compose.project=\(project)"] + Self.actions.map { "--filter=event=\($0)" }
    // A daemon whose clock is behind waits for the end of the period, which must not cost the other answers.
    let answer = (try? Docker(patience: 5).text(question)) ?? ""
    let told = answer.split(separator: "\n").compactMap { JSONValue(parsing: $0.utf8) }
    for container in containers {
      let own = told.filter { $0["Actor"]?["ID"]?.string == container.id }.compactMap { json -> Event? in
        guard let action = json["Action"]?.string, Self.actions.contains(action), let time = json["timeNano"]?.integer
        else { return nil }
        let code = json["Actor"]?["Attributes"]?["exitCode"]?.string.flatMap { Int($0) }
        return Event(time: Int64(time), action: action, container: container, exitCode: code)
      }
      events += own.drop { $0.action == "start" }
      addState(of: container, after: own)
    }
  }

  var text: String { events.sorted { $0.time < $1.time }.map(\.line).joined() }

  /// A sentence if the container has been stopped since before a period, whose lines then do not show it.
  func note(on container: Container, stoppedBefore start: Instant) -> String? {
    guard let last = events.last(where: { $0.container.id == container.id }), let code = last.exitCode,
      !container.isRunning, case let end = Instant(milliseconds: last.time / 1_000_000), end < start
    else { return nil }
    return "The container \(container.facts.name) ended before this period, at \(end.rfc3339), with exit code \(code)."
  }

  private mutating func addState(of container: Container, after told: [Event]) {
    let (state, name) = (container.inspection["State"], container.facts.name)
    let isOutOfMemory = state?["OOMKilled"]?.boolean == true && !told.contains { $0.action == "oom" }
    switch container.facts.state {
    case "exited", "dead", "restarting":
      guard let end = state?["FinishedAt"]?.string.flatMap(Instant.nanoseconds) else { return }
      if isOutOfMemory { events.append(Event(time: end - 1, action: "oom", container: container)) }
      guard told.last?.action != "die" else { return }
      events.append(Event(time: end, action: "die", container: container, exitCode: state?["ExitCode"]?.integer))
    case "paused": notes.append("The container \(name) is paused.")
    case "created": notes.append("The container \(name) has never been started.")
    default: if isOutOfMemory { notes.append("A process in the container \(name) was killed for lack of memory.") }
    }
  }
}
