import Model

/// Distinguishes a restart of HAProxy, which ends all sessions, from a reload; both log `New worker (864) forked`.
enum ProxyStarts {
  /// The maximum distance between the lines of one reload, in lines.
  private static let reach = 50

  /// Since HAProxy 3.1, a worker is announced before its configuration is read.
  ///
  /// If that fails, the old worker goes on.
  static func removeFailed(from events: inout [TimedEvent]) {
    guard events.contains(where: { $0.event.kind == .faultConfiguration && $0.event.shows(.workerNotLoaded) }) else {
      return
    }
    let lines = events.lazy.map(\.event).filter { $0.role == .proxy }.sorted { $0.arrival < $1.arrival }
    var lastStarts: [SourceID: Event] = [:]
    var failed: Set<Int> = []
    for line in lines {
      if line.kind == .proxyStarting { lastStarts[line.source] = line }
      guard let worker = line.traits[.workerNotLoaded], let start = lastStarts[line.source], start[.pid] == worker
      else {
        continue
      }
      failed.insert(start.arrival)
    }
    events.removeAll { $0.event.kind == .proxyStarting && failed.contains($0.event.arrival) }
  }

  /// `lines` are those of one proxy, in the order in which it wrote them.
  ///
  /// A reload gives the worker a higher process ID, while a container that starts again uses the same one.
  static func restarts(among lines: [Event]) -> [Event] {
    var restarts: [Event] = []
    var lastWorker: Int?
    var hasExited = false
    var hasWorked = false
    for (place, line) in lines.enumerated() {
      if line.endsProxy { hasExited = true }
      guard line.kind == .proxyStarting else {
        hasWorked = hasWorked || line.kind == .proxyConnected
        continue
      }
      let worker = line.fields.integer(.pid)
      let reusesProcessID = worker.flatMap { worker in lastWorker.map { worker <= $0 } } ?? false
      // Without the earlier start, only the old worker's "Proxy … stopped" would show a reload.
      let near = lines[max(0, place - reach)..<min(lines.count, place + reach)]
      let lacksEarlierStart = worker != nil && lastWorker == nil && hasWorked
      let lacksReload = lacksEarlierStart && !near.contains { $0.kind == .proxyStopping }
      if hasExited || reusesProcessID || lacksReload { restarts.append(line) }
      lastWorker = hasExited ? worker : worker ?? lastWorker
      hasExited = false
    }
    return restarts
  }
}

extension Event {
  /// Whether the whole proxy ends; a reload stops only the listeners of the old worker.
  fileprivate var endsProxy: Bool { (kind == .proxyStopping || kind == .proxyWorkerDied) && self[.frontend] == nil }
}

extension ProxyHistory {
  /// Whether all that a proxy has logged of a backend before a line is a first round of checks, which no server passed.
  func followsFailedFirstRound(_ line: Occurrence) -> Bool {
    let backend: String? = line[.backend]
    let earlier = transitions.lazy.prefix { $0.by.index < line.index }.filter { $0.backend == backend }
    guard !earlier.contains(where: \.isUp), let first = earlier.first, let last = earlier.last else { return false }
    let tookSeveralForUp = (first.by.integer(.active) ?? 0) > 0
    let isOneRound = !last.by.hasTime || last.at <= first.at + Slack.report
    return tookSeveralForUp && last.by.integer(.active) == 0 && isOneRound
  }
}
