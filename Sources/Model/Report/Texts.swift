/// Where a text of a report comes from.
public enum TextOrigin: Hashable, Sendable {
  /// A whole line of the log.
  case line
  /// A name or a part of a line.
  case log
  /// A sentence that failscope wrote.
  case sentence
  /// A rule's advice, or a condition or a check of a remedy: it quotes only names.
  case step
  case command
}

extension Report {
  /// Passes every text but codes to `change`, which may replace it.
  public mutating func changeTexts(_ change: (inout String, TextOrigin) -> Void) {
    withoutActuallyEscaping(change) { TextChange(body: $0).change(&self) }
  }
}

/// Visits the texts in each part of a report; a test checks that none is missed.
private struct TextChange {
  let body: (inout String, TextOrigin) -> Void

  func change(_ text: inout String, _ origin: TextOrigin = .log) { body(&text, origin) }

  func change(_ text: inout String?, _ origin: TextOrigin = .log) {
    guard var known = text else { return }
    body(&known, origin)
    text = known
  }

  func change(_ texts: inout [String], _ origin: TextOrigin = .log) {
    for index in texts.indices { body(&texts[index], origin) }
  }

  func each<Part>(_ parts: inout [Part], _ change: (inout Part) -> Void) {
    for index in parts.indices { change(&parts[index]) }
  }

  func ifPresent<Part>(_ part: inout Part?, _ change: (inout Part) -> Void) {
    guard var known = part else { return }
    change(&known)
    part = known
  }

  // MARK: The report and its input

  func change(_ report: inout Report) {
    change(&report.generator.name)
    change(&report.generator.version)
    each(&report.input.sources, change)
    change(&report.input.warnings, .sentence)
    change(&report.cluster)
    ifPresent(&report.timelineOutsideIncidents) { each(&$0, change) }
    each(&report.findings, change)
    each(&report.remediation, change)
    if var plan = report.plan {
      each(&plan, change)
      report.plan = plan
    }
    each(&report.notable, change)
    each(&report.coverage, change)
    each(&report.settingsObserved, change)
    change(&report.verdict.headline, .sentence)
    change(&report.verdict.state, .sentence)
    change(&report.verdict.presumption, .sentence)
    if var clusters = report.verdict.clusters {
      each(&clusters) { cluster in
        change(&cluster.name)
        change(&cluster.headline, .sentence)
      }
      report.verdict.clusters = clusters
    }
    if var parts = report.verdict.parts {
      change(&parts.title, .sentence)
      change(&parts.lack, .sentence)
      change(&parts.service, .sentence)
      change(&parts.doubts, .sentence)
      each(&parts.evidence, change)
      report.verdict.parts = parts
    }
    each(&report.incidents, change)
  }

  func change(_ source: inout InputSource) {
    change(&source.name)
    change(&source.path)
    change(&source.framing)
    change(&source.components)
    change(&source.member)
    change(&source.clock.zone)
    guard var client = source.client else { return }
    change(&client.evidence)
    source.client = client
  }

  func change(_ cluster: inout Cluster) {
    change(&cluster.name)
    change(&cluster.systemIdentifier)
    change(&cluster.dcs)
    each(&cluster.members) { member in
      change(&member.name)
      change(&member.aliases)
    }
    change(&cluster.primaryAtStart)
    change(&cluster.primaryAtEnd)
    guard var parts = cluster.parts else { return }
    each(&parts) { part in
      change(&part.name)
      change(&part.source)
      change(&part.proxy)
      change(&part.leadsTo)
    }
    cluster.parts = parts
  }

  func change(_ notable: inout Notable) {
    change(&notable.evidence)
    change(&notable.member)
    change(&notable.detail, .line)
    change(&notable.meaning, .sentence)
    change(&notable.advice, .step)
  }

  func change(_ coverage: inout Coverage) {
    change(&coverage.member)
    change(&coverage.component)
    change(&coverage.source)
    change(&coverage.wouldChange, .sentence)
    change(&coverage.command, .command)
  }

  func change(_ setting: inout ObservedSetting) {
    change(&setting.component)
    change(&setting.setting)
    change(&setting.value)
    each(&setting.evidence, change)
    change(&setting.problem, .sentence)
  }

  // MARK: Incidents

  func change(_ incident: inout Incident) {
    change(&incident.id)
    change(&incident.key, .step)
    change(&incident.title, .sentence)
    change(&incident.shortTitle, .sentence)
    change(&incident.summary, .sentence)
    change(&incident.rootCause)
    change(&incident.oldPrimary)
    change(&incident.newPrimary)
    change(&incident.lastReplayedLSN)
    if var leaders = incident.interimLeaders {
      each(&leaders) { change(&$0.member) }
      incident.interimLeaders = leaders
    }
    each(&incident.impact.errors) { change(&$0.text) }
    change(&incident.impact.lostWrites)
    each(&incident.phases, change)
    each(&incident.downtime, change)
    if var others = incident.otherOutages {
      each(&others) { other in
        change(&other.cause)
        each(&other.downtime, change)
      }
      incident.otherOutages = others
    }
    if var whatIf = incident.whatIf {
      change(&whatIf)
      incident.whatIf = whatIf
    }
    each(&incident.timeline, change)
    each(&incident.findings, change)
    each(&incident.remediation, change)
  }

  func change(_ lost: inout LostWrites) {
    change(&lost.explanation, .sentence)
    each(&lost.evidence, change)
    ifPresent(&lost.ofLoggedClients) { logged in
      each(&logged.clients) { client in
        change(&client.name)
        ifPresent(&client.first, change)
        ifPresent(&client.last, change)
      }
    }
    ifPresent(&lost.why) { why in
      change(&why.text, .sentence)
      each(&why.evidence, change)
    }
    ifPresent(&lost.wal) { wal in
      change(&wal.member)
      change(&wal.reason, .sentence)
      each(&wal.tables) { table in
        change(&table.database)
        change(&table.name)
      }
    }
  }

  func change(_ cause: inout RootCause) {
    change(&cause.member)
    change(&cause.component)
    change(&cause.explanation, .sentence)
    change(&cause.conclusion, .sentence)
    each(&cause.evidence, change)
    each(&cause.contributing) { change(&$0.explanation, .sentence) }
    each(&cause.alternatives) { change(&$0.rejectedBecause, .sentence) }
  }

  func change(_ phase: inout Phase) {
    change(&phase.member)
    change(&phase.explanation, .sentence)
    each(&phase.evidence, change)
  }

  func change(_ segment: inout DowntimeSegment) {
    change(&segment.waitingFor, .sentence)
    change(&segment.explanation, .sentence)
    each(&segment.settings) { advice in
      change(&advice.component)
      change(&advice.setting)
      change(&advice.observed)
      change(&advice.suggested)
    }
  }

  func change(_ whatIf: inout WhatIf) {
    each(&whatIf.settings) { setting in
      change(&setting.component)
      change(&setting.setting)
      change(&setting.value)
      change(&setting.observed)
    }
    each(&whatIf.segments) { segment in
      change(&segment.waitingFor, .sentence)
      change(&segment.explanation, .sentence)
    }
    change(&whatIf.unanswered, .sentence)
    change(&whatIf.violations, .sentence)
  }

  func change(_ entry: inout TimelineEntry) {
    change(&entry.source)
    change(&entry.component)
    change(&entry.member)
    change(&entry.kind)
    change(&entry.summary, .sentence)
    change(&entry.names.hosts)
    change(&entry.names.users)
    change(&entry.names.databases)
    change(&entry.evidence)
  }

  func change(_ finding: inout Finding) {
    change(&finding.member)
    change(&finding.summary, .sentence)
    each(&finding.evidence, change)
  }

  func change(_ remedy: inout Remedy) {
    change(&remedy.member)
    let isOfRule =
      remedy.code == .restartMember || remedy.code == .fixKnownProblem && remedy.answers != [.misconfiguration]
    change(&remedy.summary, isOfRule ? .step : .sentence)
    change(&remedy.commands, .command)
    change(&remedy.risk, .sentence)
    change(&remedy.preconditions, .step)
    change(&remedy.verify, .step)
    guard var brief = remedy.brief else { return }
    change(&brief.text, isOfRule ? .step : .sentence)
    change(&brief.command, .command)
    change(&brief.hints, .step)
    remedy.brief = brief
  }

  func change(_ evidence: inout Evidence) {
    change(&evidence.source)
    change(&evidence.path)
    change(&evidence.text, .line)
  }
}
