import Diagnosis
public import Model

extension Incident {
  /// How long after an outage its consequences may still show, in seconds.
  private static let aftermath = 900.0

  /// The periods without writes, or without a server in the proxy, in no order.
  var outages: [Window] {
    let writes = impact.writeOutages
    let routing = phases.filter { phase in
      guard phase.name == .routingOutage, let end = phase.to else { return false }
      return !writes.contains { $0.from <= phase.from && end <= $0.to ?? end }
    }
    return writes.map { Window(from: $0.from, to: $0.to) } + routing.map { Window(from: $0.from, to: $0.to) }
  }

  /// Whether both incidents, and all their outages, begin and end at the same times.
  ///
  /// A lasting trouble must also keep the finding that it returns, which decides when it ends.
  func hasTimes(of other: Incident) -> Bool {
    id == other.id && status == other.status && endedAt == other.endedAt && outages == other.outages
      && (risk == nil || findings.count == other.findings.count)
  }

  /// The periods whose lines concern the incident; the last one has no end if writes still fail.
  ///
  /// Other incidents may happen while a member stays away for hours, so that time is left out.
  var busyTimes: [(from: Instant, to: Instant?)] {
    guard risk == nil else { return [] }
    guard status != .ongoing, let endedAt else { return [(startedAt, nil)] }
    guard endedAt.seconds(since: startedAt) > Self.aftermath else { return [(startedAt, endedAt)] }
    let times = [Window(from: startedAt, to: startedAt)] + outages
    return times.map { ($0.from, $0.to?.advanced(bySeconds: Self.aftermath)) } + [(endedAt, endedAt)]
  }

  /// The instants at which something began or ended.
  var moments: [Instant] {
    let times = [Window(from: startedAt, to: endedAt)] + outages + phases.map { Window(from: $0.from, to: $0.to) }
    return times.flatMap { [$0.from, $0.to] }.compactMap(\.self)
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
}

extension [Window] {
  /// The latest instant, up to a given one, outside all of them.
  ///
  /// Between two of them it is at most the middle, so that lines on both sides of it show that all is well.
  func lull(before instant: Instant) -> Instant {
    var (working, back) = (Window.always.from, Window.always.from)
    for (index, outage) in sorted(by: { $0.from < $1.from }).enumerated() {
      if index > 0, back < outage.from {
        working = Swift.min(instant, back.advanced(bySeconds: outage.from.seconds(since: back) / 2))
      }
      guard let end = outage.to, end < instant else { return working }
      back = Swift.max(back, end)
    }
    return instant
  }
}
