import Model

/// Words the failures of one client that prove no outage.
struct ClientNotes: ReadsObservations {
  let observations: Observations
  let writes: WritesTrack

  /// A clause that can follow "but".
  func question(about failures: [Occurrence]) -> Finding? {
    guard let first = failures.first, let last = failures.last else { return nil }
    let until = tracks.goesOn(failures) ? "the end of the log" : last.at.timeOfDay
    let when = first.at == last.at ? "at" : "from \(first.at.timeOfDay) to"
    let writers = tracks.clients.writesSucceeded.within(Window(from: first.at, to: last.at)).map(\.source)
    let context =
      if tracks.shows(.answeredClient, last) {
        "with an error that the server answered"
      } else if let other = writers.first(where: { $0 != last.source }) {
        "while \(log.name(of: other)) wrote"
      } else {
        "and no line of the cluster explains all of that"
      }
    let clause = "the client \(log.name(of: last.source)) failed \(when) \(until), \(context)"
    return Finding(.openQuestion, by: [tracks.evidence(last)], clause)
  }

  /// The last failures that are over and lie in no incident; they change no status.
  func past(besides incidents: [IncidentFacts]) -> Finding? {
    let abandoned = writes.outages.last?.client?.failures.last
    let run = writes.unexplained.last { run in
      guard let last = run.last, last != abandoned, !writes.isUnended(run) else { return false }
      return !incidents.contains { $0.window.widened(bySeconds: ProxyTime.checks).contains(last.at) }
    }
    guard var note = run.flatMap(question), let day = run?.last?.at else { return nil }
    let isOlder = day.hasDay && log.lastAt.rfc3339.prefix(10) != day.rfc3339.prefix(10)
    note.summary = isOlder ? "On \(day.rfc3339.prefix(10)), \(note.summary)" : note.summary.capitalised
    note.over = true
    return note
  }
}
