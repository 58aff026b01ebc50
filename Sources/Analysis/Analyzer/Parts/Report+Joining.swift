import Diagnosis
import Model

extension Report {
  /// This report with the cluster and findings of an earlier part merged in, but not its incidents and sources.
  func joined(to earlier: Report) -> Report {
    var report = self
    report.input.firstAt = earlier.input.firstAt ?? input.firstAt
    report.input.lastAt = input.lastAt ?? earlier.input.lastAt
    report.cluster = cluster.joined(to: earlier.cluster)
    let shown = earlier.findings.filter { old in
      !Self.onWholeLog.contains(old.code) && !findings.contains { $0.code == old.code && $0.member == old.member }
    }
    report.findings = shown + findings
    let left = earlier.remediation.filter { old in
      !remediation.contains { $0.code == old.code }
        && old.answers.contains { code in shown.contains { $0.code == code } }
    }
    report.remediation = left + remediation
    let reported = earlier.notable.filter { old in
      !notable.contains { $0.meaning == old.meaning && $0.member == old.member }
    }
    report.notable = Array(
      (reported + notable).sorted {
        ($0.deciding == true ? 0 : 1, $0.severity.rank) < ($1.deciding == true ? 0 : 1, $1.severity.rank)
      }.prefix(NotableLines.most)
    )
    // The later part may hold some of the earlier lines again, and has counted their repetitions further.
    let rows = ((timelineOutsideIncidents ?? []) + (earlier.timelineOutsideIncidents ?? [])).inOneOrder
    report.timelineOutsideIncidents = rows.isEmpty ? nil : rows.thinned(to: Self.mostRowsOutsideIncidents)
    report.settingsObserved = settingsObserved.joined(to: earlier.settingsObserved)
    return report
  }

  private static let mostRowsOutsideIncidents = 240

  /// Only the last part can judge these.
  private static let onWholeLog: [FindingCode] = [.missingSource, .truncatedLog] + FindingCode.reservations
}

extension Cluster {
  fileprivate func joined(to earlier: Cluster) -> Cluster {
    var cluster = self
    cluster.name = name ?? earlier.name
    cluster.systemIdentifier = systemIdentifier ?? earlier.systemIdentifier
    cluster.dcs = dcs ?? earlier.dcs
    cluster.primaryAtStart = earlier.primaryAtStart
    cluster.timelineAtStart = earlier.timelineAtStart
    cluster.timelineAtEnd = timelineAtEnd ?? earlier.timelineAtEnd
    // Lines that say nothing about any primary leave the earlier one in place.
    let state = members.first { $0.name == earlier.primaryAtEnd }?.stateAtEnd ?? .unknown
    if primaryAtStart == nil, [.running, .unknown].contains(state) {
      cluster.primaryAtEnd = primaryAtEnd ?? earlier.primaryAtEnd
    }
    for old in earlier.members {
      if let index = members.firstIndex(where: { $0.name == old.name }) {
        cluster.members[index].roleAtStart = old.roleAtStart
        cluster.members[index].timelineAtEnd = cluster.members[index].timelineAtEnd ?? old.timelineAtEnd
        // An address that has moved to another member is no longer an alias of the first.
        for alias in old.aliases where !cluster.members.contains(where: { $0.aliases.contains(alias) }) {
          cluster.members[index].aliases.append(alias)
        }
      } else {
        cluster.members.append(old)
      }
    }
    if parts != nil || earlier.parts != nil { cluster.parts = (parts ?? []).joined(to: earlier.parts ?? []) }
    return cluster
  }
}

extension [SitePart] {
  /// The later lines decide, unless they show nothing of a part or only repeat its placement.
  fileprivate func joined(to earlier: [SitePart]) -> [SitePart] {
    let kept: [SitePart] = earlier.suffix(Self.mostParts).map { old in
      guard var part = first(where: old.isSame) else { return old }
      guard part.placement == old.placement else { return part.tie == .none && !old.tie.isGuess ? old : part }
      if !old.tie.isGuess { (part.tie, part.source, part.line) = (old.tie, old.source, old.line) }
      (part.use, part.leadsTo) = (part.use ?? old.use, (old.leadsTo + part.leadsTo).distinct)
      return part
    }
    return kept + filter { part in !kept.contains(where: part.isSame) }
  }

  /// Limits the memory of a `tail` that sees ever new names.
  private static var mostParts: Int { 512 }
}

extension [ObservedSetting] {
  fileprivate func joined(to earlier: [ObservedSetting]) -> [ObservedSetting] {
    // A value from a line is more exact than bounds inferred from intervals.
    let left = filter { new in
      new.value != nil || !earlier.contains { Self.isSame($0, new) && $0.value != nil }
    }
    return left + earlier.filter { old in !left.contains { Self.isSame($0, old) } }
  }

  private static func isSame(_ left: ObservedSetting, _ right: ObservedSetting) -> Bool {
    left.component == right.component && left.setting == right.setting
  }
}

extension Input {
  /// Merges the counts of other sources.
  mutating func add(_ other: Input) {
    lines += other.lines
    recognisedLines += other.recognisedLines
    eventCount += other.eventCount
    firstAt = [firstAt, other.firstAt].compactMap { $0 }.min()
    lastAt = [lastAt, other.lastAt].compactMap { $0 }.max()
  }
}

extension VerdictStatus {
  /// 0 for the best.
  var gravity: Int { [Self.healthy, .recovered, .unknown, .degraded, .outage].firstIndex(of: self) ?? 0 }
}
