import Model

/// Distinguishes a restart of HAProxy, which ends all sessions, from a reload; both log `New worker (864) forked`.
enum ProxyStarts {
  /// The maximum distance between the lines of one reload, in lines.
  private static let reach = 50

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
