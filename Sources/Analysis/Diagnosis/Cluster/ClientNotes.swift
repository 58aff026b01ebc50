import Model

/// Words the failures of one client that prove no outage.
struct ClientNotes: ReadsObservations {
  let observations: Observations
  let writes: WritesTrack

  /// A clause that can follow "but".
  func question(about failures: [Occurrence]) -> Finding? {
    guard let first = failures.first, let last = failures.last else { return nil }
    let until = tracks.keepsFailing(failures) ? "the end of the log" : last.at.timeOfDay
    let when = first.at == last.at ? "at" : "from \(first.at.timeOfDay) to"
    if let backend = emptyBackend(ofReader: failures) {
      let clause = "the reads of \(log.name(of: last.source)) failed \(when) \(until), while \(backend) had no server"
      return Finding(.openQuestion, by: [tracks.evidence(last)], clause)
    }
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

  /// The backend for reads whose loss explains a reader's failures.
  private func emptyBackend(ofReader failures: [Occurrence]) -> String? {
    guard let last = failures.last, tracks.isReader(last.source) else { return nil }
    return tracks.vacanciesOfReads.last { $0.window.widened(bySeconds: ProxyTime.checks).contains(last.at) }?.backend
  }

  /// What the reader should know of clients, although it changes no status.
  func all(besides incidents: [IncidentFacts]) -> [Finding] {
    silences.silentProbes.prefix(Self.mostProbes).map(silence)
      + [past(besides: incidents), otherHost].compactMap(\.self)
  }

  private static let mostProbes: Int = 3

  /// A probe that hangs logs nothing, and neither does one that was stopped.
  private func silence(of probe: SteadyWriter) -> Finding {
    let name: String = log.name(of: probe.lastWrite.source)
    let summary = "The client \(name) wrote regularly, and has logged nothing since \(time(probe.lastWriteAt))."
    return note(summary + " It hangs or was stopped", by: tracks.lastWrite(of: probe))
  }

  /// The host may be an alias of the cluster, which only the reader knows.
  private var otherHost: Finding? {
    guard let last = writes.elsewhere.last(where: writes.isUnended)?.last,
      let host = writes.elsewhere.last(where: writes.isUnended)?.lazy.compactMap({ $0.value(of: .namesHost) }).last
    else { return nil }
    let name: String = log.name(of: last.source)
    let summary = "The client \(name) cannot reach \(host), which no log shows as a part of this cluster."
    return note(summary + " If it is one, add `--place NAME=writes` for that client", by: tracks.evidence(last))
  }

  private func note(_ summary: String, by line: Evidence) -> Finding {
    var note = Finding(.openQuestion, by: [line], summary)
    (note.severity, note.over) = (.warning, true)
    return note
  }

  private func time(_ instant: Instant) -> String {
    instant.hasDay && log.lastAt.rfc3339.prefix(10) != instant.rfc3339.prefix(10)
      ? instant.dateAndTime : instant.timeOfDay
  }

  /// The last failures that are over and lie in no incident; they change no status.
  private func past(besides incidents: [IncidentFacts]) -> Finding? {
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
