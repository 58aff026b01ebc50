public import Model
import Secrets

extension Redactor {
  /// Collects the names in a report and in `texts`, in addition to `names`.
  public init(plan: RedactionPlan, for report: Report, texts: [String] = [], names known: NameCollector = .init()) {
    var names = known
    if !plan.hidden.isEmpty {
      names.take(report)
      var report = report
      report.changeTexts { text, _ in names.take(text) }
      for text in texts { names.take(text) }
    }
    self.init(plan: plan, names: names)
  }

  /// Redacts all texts of the report; without names, its incidents get other ids.
  public func redacted(_ report: Report) -> Report {
    var (cache, lines) = (RedactionCache(), RedactionCache())
    var redacted = report
    if hidesNames {
      // Files that were not read may be named after servers and people that no log line reveals.
      redacted.input.warnings.removeAll(where: OtherFilesNote.isPart)
    }
    for (index, setting) in report.settingsObserved.enumerated() where setting.problem != nil {
      if isSecret(setting.value, of: setting.setting) { redacted.settingsObserved[index].value = SecretRule.mark }
    }
    redacted.changeTexts { text, origin in
      switch origin {
      case .line: text = lines.text(for: text, self.redactedLine)
      case .command, .step: if mayChange(text) { text = self.redactedAdvice(text) }
      case .log, .sentence: if mayChange(text) { text = cache.text(for: text, self.redacted) }
      }
    }
    if let unknownWords {
      for (index, warning) in redacted.input.warnings.enumerated() {
        guard let start = warning.firstRange(of: Input.beforeUnknownLine)?.upperBound else { continue }
        redacted.input.warnings[index] =
          warning[..<start] + unknownWords.hidden(in: String(warning[start...]), isLog: true)
      }
      redacted.changeTexts { text, origin in if origin == .line { text = unknownWords.hidden(in: text, isLog: true) } }
      redacted.changeTexts { text, origin in
        if origin == .log || origin == .sentence { text = unknownWords.hidden(in: text, isLog: false) }
      }
      redacted.changeTexts { text, origin in
        if origin == .command || origin == .step { text = unknownWords.hidden(inPathsOf: text) }
      }
    }
    // An id that was derived from a name would let a reader test guesses of it.
    let sources: [String] = report.input.sources.map(\.name)
    for (index, incident) in report.incidents.enumerated() where hidesNamesOfServers {
      func id(in cluster: String?) -> String {
        Incident.identifier(cluster: cluster, kind: incident.kind, startedAt: incident.startedAt)
      }
      if incident.id == id(in: nil) { continue }
      redacted.incidents[index].id =
        incident.identifier(among: sources, renamedBy: self.redacted) ?? id(in: redacted.cluster.name)
    }
    return redacted
  }

  /// The value of a parameter stands in a field of its own, where nothing shows that it is secret.
  public func redacted(_ event: Event) -> Event {
    let secrets = [event.fields[.value], event.fields[.oldValue]].filter { isSecret($0, of: event.fields[.setting]) }
    return event.changingTexts {
      secrets.contains($0)
        ? SecretRule.mark : $0 == event.text && event.kind.routine == .never ? redactedLine($0) : redacted($0)
    }
  }

  private func isSecret(_ value: String?, of parameter: String?) -> Bool {
    guard hidesSecrets, let value, let parameter else { return false }
    return SecretRule.isSecret(value, ofParameter: parameter)
  }

  /// The lines must be in the order of their input.
  public func redacted(_ events: [PageEvent]) -> [PageEvent] {
    var logs: [String: LogRedactor] = [:]
    return events.map { event in
      var hidden = event
      (hidden.source, hidden.component, hidden.member) = (
        redacted(event.source), redacted(event.component), event.member.map(redacted)
      )
      for line in event.omitted { _ = logs[event.source, default: LogRedactor(self)].changed(ArraySlice(line.utf8)) }
      hidden.text = logs[event.source, default: LogRedactor(self)].redacted(event.text)
      return hidden
    }
  }

  /// `paths` has the path of each log as the redacted report names it.
  public func redacted(_ timeline: ClusterTimeline, paths: [String: String]) -> ClusterTimeline {
    let lanes = timeline.lanes.map { lane in
      var spans = lane.spans
      for index in spans.indices {
        spans[index].value = spans[index].value.map(redacted)
        for (place, line) in spans[index].evidence.enumerated() {
          spans[index].evidence[place].source = redacted(line.source)
          spans[index].evidence[place].path = paths[line.path] ?? redacted(line.path)
        }
      }
      return ClusterTimeline.Lane(lane.subject, of: lane.member.map(redacted), spans)
    }
    return ClusterTimeline(name: timeline.name.map(redacted), lanes: lanes)
  }
}

/// Caches redacted texts, since many lines and names occur repeatedly.
private struct RedactionCache {
  private var known: [String: String] = [:]

  /// Limits for the number of cached texts and the length of each.
  private static let maxEntries = 4_096
  private static let maxTextBytes = 512

  mutating func text(for text: String, _ redacted: (String) -> String) -> String {
    if let known = known[text] { return known }
    let result = redacted(text)
    guard text.utf8.count <= Self.maxTextBytes else { return result }
    if known.count >= Self.maxEntries { known.removeAll(keepingCapacity: true) }
    known[text] = result
    return result
  }
}
