import Model

/// The settings of HAProxy's health checks, inferred from the times at which servers went UP and DOWN.
///
/// `inter`, `fall` and `rise` are inferred together: they have to explain every transition whose cause the log shows
/// (HAProxy, `src/check.c`). `fastinter` comes from printed checks, else it is assumed to be `inter`, as `downinter`
/// is.
struct ProxySettings: ReadsObservations {
  let observations: Observations
  private let incidents: [IncidentFacts]
  /// A check that could not connect; it ended after `inter` at the latest.
  private let connectTimeout: TimedOut?

  init(observations: Observations, incidents: [IncidentFacts]) {
    self.observations = observations
    self.incidents = incidents
    connectTimeout = Self.timedOut(.checkUnconnected, in: observations.tracks.proxies)
  }

  func settings() -> [ObservedSetting] {
    let shortest = connectTimeout.map { $0.seconds - Slack.echo } ?? 0.1
    let spacing = spacing
    let fit = CheckFit(downs: downs, ups: ups, shortestInter: shortest, fastinter: spacing?.likely)
    let inter = fitted(fit)
    let pauses = [inter.map { pause(.inter, $0) }, spacing.map { pause(.fastinter, $0) }]
    return ([checkTimeout] + pauses).compactMap { $0 } + counts(fit, inter: inter?.likely)
  }

  // MARK: - What the log shows

  /// A check that timed out, with its length in seconds.
  private typealias TimedOut = (seconds: Double, by: Occurrence)

  private static func timedOut(_ stage: Trait, in proxies: ProxyHistory) -> TimedOut? {
    for line in (proxies.transitions.map(\.by) + proxies.checks.map(\.by)).sorted(by: { $0.index < $1.index }) {
      guard line.shows(stage), line.shows(.timedOut),
        let milliseconds = line.seconds(.durationMilliseconds), (50...600_000).contains(milliseconds)
      else { continue }
      return (milliseconds / 1000, line)
    }
    return nil
  }

  /// A check that connected but got no answer ended after `timeout check`, or `inter` if that is not set.
  private var checkTimeout: ObservedSetting? {
    Self.timedOut(.checkAsked, in: tracks.proxies).map { seconds, line in
      observations.inferred(.timeoutCheck, Self.text(seconds), from: seconds - Slack.echo, to: seconds, by: [line])
    }
  }

  /// Stopped containers and when the proxy marked them DOWN: their checks failed from the stop on.
  private var downs: [CheckFit.StateChange] {
    incidents.compactMap { facts in
      guard let old = facts.oldPrimary, let exit = facts.episode(.exit, of: old)?.first,
        let down = tracks.proxies.firstDown(of: old, in: Window(from: exit.at, to: facts.draft.serviceEnd)),
        down.by.reason == .check
      else { return nil }
      let isTimeout = down.by.shows(.timedOut)
      let check = isTimeout ? down.by.checkSeconds : 0
      let doubt = 1 + down.by.uncertainty + exit.uncertainty
      return CheckFit.StateChange(seconds: down.at.seconds(since: exit.at), doubt: doubt, check: check)
    }
  }

  /// New leaders and when the proxy marked them UP: Patroni answered the checks well from the lock on.
  private var ups: [CheckFit.StateChange] {
    incidents.compactMap { facts in
      guard let change = facts.change, change.acquired != nil else { return nil }
      let span = Window(from: change.acquiredAt, to: facts.draft.serviceEnd)
      let up = tracks.proxies.firstUp(of: change.newPrimary, in: span)
      guard let up, up.by.reason == .check else { return nil }
      return CheckFit.StateChange(
        seconds: up.at.seconds(since: change.acquiredAt),
        doubt: Slack.answer + up.by.uncertainty
      )
    }
  }

  private var evidence: [Occurrence] {
    var lines = [connectTimeout?.by]
    if let facts = incidents.first, let change = facts.change {
      let span = Window(from: change.faultAt, to: facts.draft.serviceEnd)
      lines.append(tracks.proxies.firstDown(of: change.oldPrimary, in: span)?.by)
      lines.append(tracks.proxies.firstUp(of: change.newPrimary, in: span)?.by)
    }
    return lines.compactMap { $0 }.distinct
  }

  // MARK: - What follows

  private func pause(_ name: SettingName, _ length: Estimate) -> ObservedSetting {
    observations.inferred(name, Self.text(length.likely), from: length.lower, to: length.upper, by: evidence)
  }

  /// `inter` for the default counts, if they fit; a hanging check shows it directly.
  private func fitted(_ fit: CheckFit) -> Estimate? {
    // These counts are HAProxy's defaults.
    guard !evidence.isEmpty, let all = fit.inter(fall: nil, rise: nil), let usual = fit.inter(fall: 3, rise: 2)
    else { return nil }
    let hung = connectTimeout.flatMap { usual.contains($0.seconds) ? $0.seconds : nil }
    guard hung != nil || usual.upperBound - usual.lowerBound <= 1.5 else { return nil }
    let likely = hung ?? (usual.lowerBound + usual.upperBound) / 2
    return Estimate(lower: all.lowerBound, likely: likely, upper: all.upperBound)
  }

  /// The time between checks that `option log-health-checks` prints while a server changes: `fastinter`.
  private var spacing: Estimate? {
    let checks = tracks.proxies.checks.filter(\.by.hasOwnTime)
    var last: [String: (hasPassed: Bool, at: Instant)] = [:]
    var pauses: [Double] = []
    for (hasPassed, line) in checks {
      let server = "\(line[.backend] ?? "")/\(line[.server] ?? "")"
      if let before = last[server], before.hasPassed == hasPassed {
        let pause = line.at.seconds(since: before.at) - line.checkSeconds
        if (0.1...60).contains(pause) { pauses.append(pause) }
      }
      last[server] = (hasPassed, line.at)
    }
    guard pauses.count >= 3, let usual = pauses.median else { return nil }
    let doubt = checks.map(\.by.uncertainty).max() ?? 0
    return Estimate(lower: max(0.1, usual - doubt - 0.2), likely: usual, upper: usual + doubt + 0.2)
  }

  private func counts(_ fit: CheckFit, inter: Double?) -> [ObservedSetting] {
    let fall = inter.flatMap { fit.falls(inter: $0) }
    let rise = inter.flatMap { fit.rises(inter: $0) }
    return [
      printed(.fall, whileServerIs: .serverUp) ?? inferred(.fall, fall, among: fit.falls),
      printed(.rise, whileServerIs: .serverDown) ?? inferred(.rise, rise, among: fit.rises),
    ].compactMap { $0 }
  }

  /// A printed check ends with `status: 2/3 UP`: the maximum is `fall` while the server is up, else `rise`.
  private func printed(_ name: SettingName, whileServerIs state: StatedState) -> ObservedSetting? {
    for (_, line) in tracks.proxies.checks where line.state == state {
      guard let most = line[.value]?.split(separator: "/").last.flatMap({ Int($0) }), (1...100).contains(most)
      else { continue }
      return observations.logged(name, exactly: most, by: line)
    }
    return nil
  }

  /// The count that fits if there is only one, with the bounds of all that are possible.
  private func inferred(_ name: SettingName, _ fitting: ClosedRange<Int>?, among all: ClosedRange<Int>?)
    -> ObservedSetting?
  {
    guard let fitting, fitting.count == 1, let all else { return nil }
    let (lower, upper) = (Double(all.lowerBound), Double(all.upperBound))
    return observations.inferred(name, String(fitting.lowerBound), from: lower, to: upper, by: evidence)
  }

  /// A time as HAProxy's configuration writes it: `3s`, `0.5s`.
  private static func text(_ seconds: Double) -> String {
    let whole = seconds.rounded()
    return abs(seconds - whole) < 0.15 && whole >= 1
      ? "\(Int(whole))s" : tenthsText(seconds).replacing(" ", with: "")
  }
}
