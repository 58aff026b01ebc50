package import Model

/// Holds back the alerts on old incidents until a pipe or a command has caught up with the present.
///
/// A pause proves nothing, since any outage seems to last in half of a backlog. The stream has caught up when no source
/// has gained on the clock for a while, and its lines are either recent or arrive at the pace of their times.
package struct BacklogGate {
  private struct Progress {
    var latest: Instant
    /// The uptime minus the time of a line, as of the source's last gain, in seconds.
    var lag: Double
  }

  private let startedAt: Instant
  private var sources: [String: Progress] = [:]
  /// The uptime at which a source last gained on the clock; nil before the first event.
  private var lastGain: Double?
  /// The uptime of the first line that has kept pace since then.
  private var keptPace: Double?
  private var held: [String: IncidentNotice] = [:]
  private var isOpen = false

  /// Seconds without a gain after which a stream may have caught up.
  private static let settlingTime = 10.0
  /// Seconds by which the lag of a live source varies.
  private static let jitter = 3.0
  /// A line of this age is recent, in seconds.
  private static let recent = 60.0
  /// After this silence, in seconds, the lines of the last day are taken for the last words of a dead cluster.
  private static let longSilence = 120.0
  private static let day = 86_400.0

  package init(startedAt: Instant) { self.startedAt = startedAt }

  /// Takes the messages of a stream; those of files need no gate, because a file has an end.
  package mutating func note(_ messages: [LiveMessage], uptime: Double) {
    guard !isOpen else { return }
    for case .event(let event) in messages where event.at.isDated {
      let known = sources[event.source]
      if let known, event.at <= known.latest { continue }
      let lag = uptime - event.at.seconds(since: startedAt)
      guard let known, lag >= known.lag - Self.jitter else {
        sources[event.source] = Progress(latest: event.at, lag: lag)
        (lastGain, keptPace) = (uptime, nil)
        continue
      }
      sources[event.source]?.latest = event.at
      if isSettled(uptime: uptime), lag <= known.lag + Self.jitter { keptPace = keptPace ?? uptime }
    }
  }

  /// Whether receivers may be told now; otherwise the notice waits for `release`.
  package mutating func admits(_ notice: IncidentNotice) -> Bool {
    let earlier = held[notice.incident.id]
    let isNew = notice.incident.incident.startedAt >= startedAt
    if earlier == nil, isOpen || lastGain == nil || isNew { return true }
    held[notice.incident.id] = notice.following(earlier)
    return false
  }

  /// The waiting notices, once the stream has caught up.
  package mutating func release(now: Instant, uptime: Double) -> [IncidentNotice] {
    guard !isOpen, let lastGain, isSettled(uptime: uptime), let latest = sources.values.map(\.latest).max() else {
      return []
    }
    let age = latest.hasDay ? now.seconds(since: latest) : Self.day
    // The first lines after a pause keep pace, too, but the rest of the backlog follows them at once.
    let isLive = keptPace.map { uptime > $0 + Self.jitter } ?? false
    let hasDied = age <= Self.day && uptime > lastGain + Self.longSilence
    return abs(age) < Self.recent || isLive || hasDied ? releaseAll() : []
  }

  /// The waiting notices in the order of their incidents; call at the end of the stream.
  package mutating func releaseAll() -> [IncidentNotice] {
    (isOpen, sources) = (true, [:])
    return exchange(&held, with: [:]).values.sorted { $0.incident.incident.startedAt < $1.incident.incident.startedAt }
  }

  private func isSettled(uptime: Double) -> Bool { lastGain.map { uptime >= $0 + Self.settlingTime } ?? false }
}

extension IncidentNotice {
  /// The notice that stands for this one and an earlier one that nobody has got.
  package func following(_ earlier: IncidentNotice?) -> IncidentNotice {
    var notice = self
    if earlier?.action == .opened, action == .revised { notice.action = .opened }
    return notice
  }
}
