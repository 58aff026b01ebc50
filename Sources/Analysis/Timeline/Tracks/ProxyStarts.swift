import Model

/// Tells a new start of HAProxy, which ends all its sessions, from a reload; both log `New worker (8) forked`.
enum ProxyStarts {
  /// `lines` are those of one proxy, in the order in which it wrote them.
  ///
  /// A reload gives the worker a higher process ID, while a container that starts again uses the same one.
  static func restarts(among lines: [Event]) -> [Event] {
    var restarts: [Event] = []
    var lastWorker: Int?
    var hasExited = false
    for line in lines {
      if line.endsProxy { hasExited = true }
      guard line.kind == .proxyStarting else { continue }
      let worker = line.fields.integer(.pid)
      let reusesProcessID = worker.flatMap { worker in lastWorker.map { worker <= $0 } } ?? false
      if hasExited || reusesProcessID { restarts.append(line) }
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
