import Diagnosis
public import Model

extension Incident {
  private static let shortTimeline = 8
  /// How long after an outage its consequences may still show, in seconds.
  private static let aftermath = 900.0

  /// For the oldest of very many incidents: one line of evidence for each claim, and no commands.
  var shortened: Incident {
    var short = self
    short.rootCause.evidence = Array(rootCause.evidence.prefix(1))
    short.impact.lostWrites.evidence = Array(impact.lostWrites.evidence.prefix(1))
    for index in phases.indices { short.phases[index].evidence = Array(phases[index].evidence.prefix(1)) }
    for index in findings.indices { short.findings[index].evidence = Array(findings[index].evidence.prefix(1)) }
    for index in remediation.indices {
      short.remediation[index].commands = []
      short.remediation[index].preconditions = []
      short.remediation[index].verify = []
    }
    if timeline.count > Self.shortTimeline, let last = timeline.last {
      short.timeline = timeline.prefix(Self.shortTimeline - 1) + [last]
    }
    return short
  }

  /// The members that were lost and have not returned.
  var losses: [(member: String, at: Instant)] {
    guard status == .degraded else { return [] }
    return phases.filter { $0.name == .redundancyLost && $0.to == nil }.compactMap { phase in
      phase.member.map { ($0, phase.from) }
    }
  }

  /// Whether it lost no members except these.
  func isOnly(about members: Set<String>) -> Bool {
    let lost = phases.filter { $0.name == .redundancyLost }.compactMap(\.member)
    return !lost.isEmpty && members.isSuperset(of: lost)
  }

  /// The periods without writes, or without a server in the proxy, in no order.
  fileprivate var outages: [(from: Instant, to: Instant?)] {
    let writes = impact.writeOutages
    let routing = phases.filter { phase in
      guard phase.name == .routingOutage, let end = phase.to else { return false }
      return !writes.contains { $0.from <= phase.from && end <= $0.to ?? end }
    }
    return writes.map { ($0.from, $0.to) } + routing.map { ($0.from, $0.to) }
  }

  /// Whether both incidents, and all their outages, begin and end at the same times.
  func hasTimes(of other: Incident) -> Bool {
    startedAt == other.startedAt && endedAt == other.endedAt && outages.elementsEqual(other.outages) { $0 == $1 }
  }

  /// The periods whose lines concern the incident; the last one has no end if writes still fail.
  ///
  /// Other incidents may happen while a member stays away for hours, so that time is left out.
  var busyTimes: [(from: Instant, to: Instant?)] {
    guard status != .ongoing, let endedAt else { return [(startedAt, nil)] }
    guard endedAt.seconds(since: startedAt) > Self.aftermath else { return [(startedAt, endedAt)] }
    return ([(startedAt, startedAt)] + outages).map { ($0, $1?.advanced(bySeconds: Self.aftermath)) }
      + [(endedAt, endedAt)]
  }

  /// Extends or ends an open incident by later lines; `first` is their start if a silence came before them.
  ///
  /// `rest` is the end of the incident that continues this one after a cut.
  mutating func end(by later: AnalysisResult, since first: Instant? = nil, rest: Instant? = nil) {
    guard let now = later.report.input.lastAt, now >= startedAt else { return }
    switch status {
    case .resolved: return
    case .degraded:
      let lost = losses.map(\.member)
      for index in phases.indices where phases[index].name == .redundancyLost && phases[index].to == nil {
        let back = phases[index].member.flatMap { later.returns[$0] }
        if let back, back >= phases[index].from { phases[index].end(at: back) }
      }
      let back = phases.filter { $0.name == .redundancyLost }.compactMap(\.to).max()
      guard !lost.isEmpty, losses.isEmpty, let back else { return last(until: now) }
      end(at: back)
      summary += " \(lost.joined(separator: ", ")) came back at \(back.dateAndTime)."
    case .ongoing:
      // Of an outage whose beginning was discarded, only a healthy cluster proves the end.
      let well = later.report.cluster.members.filter { [.running, .streaming].contains($0.stateAtEnd) }.map(\.name)
      let concerned = phases.filter { $0.to == nil }.compactMap(\.member) + [oldPrimary].compactMap { $0 }
      let verdict = later.report.verdict
      if verdict.status != .outage, impact.writeOutage?.to == nil { title = shortTitle ?? title }
      // After a silence, a member that is missing belongs to the incidents of the later lines.
      let isServing =
        first != nil && verdict.status == .degraded && later.grounds.end?.doWritesWork == true
        && later.report.incidents.allSatisfy { $0.status != .ongoing }
      guard isServing || [.healthy, .recovered].contains(verdict.status), Set(well).isSuperset(of: concerned) else {
        return last(until: now)
      }
      end(at: first ?? rest ?? now)
      guard let first else { return }
      summary += " It was over when the log went on at \(first.dateAndTime)."
      guard var outage = impact.writeOutage, outage.to == nil else { return }
      // The silence is part of no outage; it only bounds the length.
      let heard = max(outage.from.advanced(bySeconds: outage.minimum ?? 0), downtime.last?.from ?? outage.from)
      outage.to = heard
      outage.duration = heard.seconds(since: outage.from)
      outage.maximum = first.seconds(since: outage.from)
      impact.writeOutage = outage
      if let last = downtime.indices.last {
        downtime[last].to = heard
        downtime[last].duration = heard.seconds(since: downtime[last].from)
      }
      // Then the explanation warns of promoting another member, which may have happened in the silence.
      guard impact.lostWrites.verdict == .unknown, impact.lostWrites.lower != nil else { return }
      impact.lostWrites.lower = nil
      impact.lostWrites.explanation = "The log does not show whether another member took over."
    }
  }

  /// The repair of a lost member names the leader, which may have changed since.
  mutating func renewRepairs(by later: Report) {
    guard status == .degraded, kind == .replicaOutage || newPrimary != later.cluster.primaryAtEnd else { return }
    let repairs = later.incidents.flatMap(\.remediation).filter { [.reinitMember, .rewindMember].contains($0.code) }
    remediation = remediation.map { old in repairs.last { $0.code == old.code && $0.member == old.member } ?? old }
  }

  private mutating func end(at instant: Instant) {
    for index in phases.indices where phases[index].to == nil { phases[index].end(at: instant) }
    status = .resolved
    endedAt = instant
    duration = instant.seconds(since: startedAt)
    remediation.removeAll { $0.urgency == .now }
  }

  private mutating func last(until now: Instant) {
    for index in phases.indices where phases[index].to == nil {
      phases[index].minimum = now.seconds(since: phases[index].from)
    }
    // Nothing but the member's return ends the outage of a replica.
    guard kind == .replicaOutage else { return }
    endedAt = now
    duration = now.seconds(since: startedAt)
  }
}

extension [Incident] {
  /// The latest instant, up to a given one, outside all incidents and the minute before each.
  public func quietInstant(before instant: Instant) -> Instant {
    var quiet = instant
    for time in flatMap(\.busyTimes).sorted(by: { $0.from > $1.from }) {
      let start = time.from.advanced(bySeconds: -60)
      let isOver = time.to.map { $0.advanced(bySeconds: 2) < quiet } ?? false
      if start < quiet, !isOver { quiet = start }
    }
    return quiet
  }

  /// The latest instant, up to a given one, outside all outages.
  ///
  /// Between two of them it is at most the middle, so that lines on both sides of it show that writes work.
  func workingInstant(before instant: Instant) -> Instant {
    var (working, back) = (Window.always.from, Window.always.from)
    for (index, outage) in flatMap(\.outages).sorted(by: { $0.from < $1.from }).enumerated() {
      if index > 0, back < outage.from {
        working = Swift.min(instant, back.advanced(bySeconds: outage.from.seconds(since: back) / 2))
      }
      guard let end = outage.to, end < instant else { return working }
      back = Swift.max(back, end)
    }
    return instant
  }
}

extension Phase {
  fileprivate mutating func end(at instant: Instant) {
    to = instant
    duration = instant.seconds(since: from)
    minimum = nil
  }
}
