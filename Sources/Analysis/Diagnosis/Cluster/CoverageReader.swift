import Model

/// Lists which logs there are, where they are silent or cut, and what a missing one could change.
struct CoverageReader: ReadsObservations {
  let observations: Observations
  let hasStoreLog: Bool
  /// Members whose logs began in an earlier part.
  let heardEarlier: Set<String>
  /// Those of the incidents.
  let periods: [Window]
  let incidents: [Incident]
  let access: LogAccess

  var missingLogs: [Coverage] { missingMembers + logsInFiles + missingHalves + missingStoreAndClients }

  // MARK: - What is there

  func present(_ summary: SourceSummary) -> [Coverage] {
    summary.components.map { component in
      let sightings = tracks.coverage.times(of: summary.source)
      // Only the silence of a component that logs regularly means something; a proxy or a server may be idle.
      let silences =
        [.agent, .client].contains(component.role) ? tracks.coverage.silences(of: summary.source) : []
      let gaps = silences.map { Gap(from: $0.lowerBound, to: $0.upperBound, duration: $0.seconds) }
      let isOfMember = [.agent, .server].contains(component.role)
      var coverage = Coverage(
        member: isOfMember ? log.directory.member(ofSource: summary.source) : nil,
        component: component.name,
        source: log.sources[summary.source]?.name,
        firstAt: sightings.first,
        lastAt: sightings.last,
        lines: summary.lines,
        unrecognisedLines: summary.unrecognisedLines,
        gaps: gaps,
        wouldChange: isOfMember ? shortcomings(of: summary.source, component, gaps: gaps) : nil
      )
      if isOfMember || component.role == .client, let part = missingPart(of: summary.source) {
        coverage.lacks = part
        let isGone = part == .beginning && beginsWithStart(summary.source)
        coverage.command = isGone ? nil : access.wholeCommand(for: summary.source, component: component.name)
      }
      return coverage
    }
  }

  /// A container or pod that was created anew has no earlier lines that a command could fetch.
  private func beginsWithStart(_ source: SourceID) -> Bool {
    guard let place = log.sources[source], place.isOfCompose || [.kubectl, .stern].contains(place.framing),
      let member = log.directory.member(ofSource: source),
      let first = tracks.coverage.times(of: source).first, let start = tracks.agents[member]?.starts.first
    else { return false }
    return start.at < first + Horizon.calm
  }

  private func missingPart(of source: SourceID) -> MissingPart? {
    let hasBegun = log.directory.member(ofSource: source).map(heardEarlier.contains) ?? !heardEarlier.isEmpty
    return silences.missingPart(of: source, incidents: periods).flatMap { $0 == .beginning && hasBegun ? nil : $0 }
  }

  /// The questions that a silent, cut or mixed log leaves open.
  private func shortcomings(of source: SourceID, _ component: Component, gaps: [Gap]) -> String? {
    let mixed = log.directory.members(sharing: source)
    if let first = mixed.first {
      return
        "The lines of \(mixed.joined(separator: ", ")) are mixed in one stream without names, so most lines of "
        + "PostgreSQL cannot be assigned to a member. One log per member would show more: "
        + access.command(for: first, component: component.name)
    }
    guard let member = log.directory.member(ofSource: source) else { return nil }
    let times = tracks.coverage.times(of: source)
    let open =
      switch missingPart(of: source) {
      case .beginning:
        times.prefix(1).map { "what \(member) did before \($0.timeOfDay)" }
      case .end: times.suffix(1).map { "what \(member) did after \($0.timeOfDay)" }
      case .routine: ["whether \(member) was running between its lines"]
      case .file, nil: gaps.compactMap { question($0, about: member) }
      }
    guard !open.isEmpty else { return nil }
    let gain: String = "More of \(member)'s log would show \(open.prefix(3).joined(separator: "; "))"
    if missingPart(of: source) == .beginning, beginsWithStart(source) {
      return gain + ". If it was created anew, only a log store has those lines."
    }
    return gain + ": " + access.command(for: member, component: component.name)
  }

  /// A silence matters only during an incident.
  private func question(_ gap: Gap, about member: String) -> String? {
    let window = Window(from: gap.from, to: gap.to)
    guard periods.contains(where: window.overlaps) else { return nil }
    return "what \(tracks.agentName) on \(member) did between \(gap.from.timeOfDay) and \(gap.to.timeOfDay)"
  }

  // MARK: - What is missing

  private var questions: OpenQuestions { OpenQuestions(incidents: incidents) }

  /// Members that other logs mention, but whose own log is missing.
  private var missingMembers: [Coverage] {
    log.directory.members.filter { !log.isHeard($0) }.map { member in
      missing(member, tracks.manager.component, questions.agent(of: member), of: "\(member)'s own log")
    }
  }

  /// The logs that the members write into files, which no command of Compose prints.
  private var logsInFiles: [Coverage] {
    let inFiles = tracks.coverage.inFiles
    let command = "failscope --compose" + (log.origin.composeOptions.isEmpty ? "" : " --" + log.origin.composeOptions)
    func missing(_ member: String, _ component: String, _ program: String) -> Coverage {
      let gain = "\(program) on \(member) logs into a file, which `\(command)` reads."
      var missing = Coverage(member: member, component: component, wouldChange: gain)
      (missing.lacks, missing.command) = (.file, command)
      return missing
    }
    return inFiles.agents.map { missing($0, tracks.manager.component, tracks.agentName) }
      + inFiles.servers.map { missing($0, "postgresql", "PostgreSQL") }
  }

  /// Members for which only Patroni's or only PostgreSQL's log is present.
  private var missingHalves: [Coverage] {
    let isManaged = tracks.agents.values.contains(where: \.isHeard)
    return observations.log.directory.members.filter { observations.log.directory.source(of: $0) != nil }.compactMap {
      member in
      let inFiles = tracks.coverage.inFiles
      guard !inFiles.agents.contains(member), !inFiles.servers.contains(member) else { return nil }
      let hasServerLog = tracks.servers[member]?.hasServerLog ?? false
      let hasAgentLog = tracks.agents[member]?.isHeard == true
      if hasAgentLog, !hasServerLog {
        let isPresumed = incidents.isEmpty && observations.isReplicationPresumed(member)
        let open = isPresumed ? ["whether \(member) replicates"] : questions.server(of: member)
        return open.isEmpty ? nil : missing(member, "postgresql", open, of: "\(member)'s PostgreSQL log")
      }
      guard hasServerLog, !hasAgentLog, isManaged || !incidents.isEmpty else { return nil }
      let log = "\(member)'s \(tracks.agentName) log, if it has one,"
      return missing(member, tracks.manager.component, questions.agent(of: member), of: log)
    }
  }

  /// The DCS and the clients, if a conclusion depends on what others say about them.
  private var missingStoreAndClients: [Coverage] {
    var result: [Coverage] = []
    let store = Array(questions.store().prefix(3)).list(separator: "; ")
    if !hasStoreLog, !store.isEmpty {
      // Only these have a log of their own.
      let name: String? = ["etcd", "consul", "zookeeper", "kubernetes"].first { $0 == tracks.store.nameByAgents }
      let command = name.map { ": " + access.command(for: nil, component: $0) } ?? "."
      result.append(Coverage(component: name ?? "dcs", wouldChange: "The log of the DCS would show \(store)\(command)"))
    }
    let client = Array(questions.client().prefix(3)).list(separator: "; ")
    if !tracks.clients.isObserved, !client.isEmpty {
      let gain = "The log of an application or of a pooler would show \(client)."
      result.append(Coverage(component: "client", wouldChange: gain))
    }
    return result
  }

  private func missing(_ member: String, _ component: String, _ open: [String], of log: String) -> Coverage {
    let asked = open.isEmpty ? "more" : open.prefix(4).joined(separator: "; ")
    let command = access.command(for: member, component: component)
    var missing = Coverage(member: member, component: component, wouldChange: "\(log) would show \(asked): \(command)")
    // A container's output is there already if one of its two logs is.
    if !observations.log.isHeard(member) { missing.command = access.readyCommand(for: member, component: component) }
    return missing
  }
}

extension Observations {
  /// Patroni logs that it follows a leader whether or not any WAL arrives.
  fileprivate func isReplicationPresumed(_ member: String) -> Bool {
    let end = conditions.end(of: member)
    return end.isNamed && end.part == .follower && !end.isReplicationShown
  }
}
