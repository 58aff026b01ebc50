import Model

/// What every format says first about an incident.
struct IncidentSummary {
  let incident: Incident
  /// Counted from 1.
  let number: Int
  let title: String
  let moments: [Moment]
  let answers: [Answer]
  let store: StoreName

  /// `beforeSteps` says that the plan follows.
  init(at index: Int, in report: Report, beforeSteps: Bool = false) {
    let (incident, store) = (report.incidents[index], report.store)
    (self.incident, self.store, number) = (incident, store, index + 1)
    let stuck = report.cluster.members.first {
      [.startFailed, .diverged].contains($0.stateAtEnd) && $0.name == incident.oldPrimary
    }
    title =
      report.title(at: index) + (incident.status == .degraded ? stuck.map { "; \($0.name) cannot rejoin" } ?? "" : "")
    let found = MomentFinder(incident: incident, report: report).moments.map { moment in
      var named = moment
      named.text = store.sentence(moment.text)
      return named
    }
    // The fault alone is no timeline.
    moments = found.count > 1 || found.first?.phase?.name == .promotion ? found : []
    let all = Answers.all(to: incident, in: report, beforeSteps: beforeSteps)
      .filter { $0.topic != .clients || !incident.impact.isPlain }
    answers = all.filter { $0.topic == .cause } + report.knownAnswers(incident) + all.filter { $0.topic != .cause }
  }

  /// The moments as rows of time, text, phase and length.
  var timeline: Table {
    let rows = moments.enumerated().map { index, moment in
      let isMeasured = moment.time != nil && moment.phase.map { $0.duration ?? $0.minimum ?? 0 > 0 } == true
      return [
        moment.time.map(incident.timeText) ?? (index == 0 ? "first" : "later"), moment.text,
        moment.phase.map { store.label($0.name.label) } ?? "", isMeasured ? moment.phase?.tookText ?? "" : "",
      ]
    }
    return Table(titles: ["Time", "What happened", "Phase", "Took"], rows: rows, right: [3])
  }
}
