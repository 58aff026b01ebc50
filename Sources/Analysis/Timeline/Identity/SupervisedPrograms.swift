import Model

/// Tells the cluster's programs from the others that supervisord runs, such as cron or an application.
enum SupervisedPrograms {
  private static let known: Set<Substring> = ["patroni", "etcd", "haproxy", "pgbouncer"]

  /// Keeps the lines about a program that is named after a part of the cluster, or after a member.
  static func removeOthers(from events: inout [TimedEvent]) {
    let lines = events.of([.runtimeExited, .runtimeStateChanged]).filter { $0.shows(.supervised) }
    var others = Set(lines.compactMap { $0[.name] }).filter { !isKnown($0) }
    guard !others.isEmpty else { return }
    others.subtract(events.lazy.compactMap(\.agentName))
    events.removeAll { $0.event.shows(.supervised) && $0.event[.name].map(others.contains) == true }
  }

  /// A known name may be followed by a number, as in `etcd-2`.
  private static func isKnown(_ name: String) -> Bool {
    let program = name.prefix(while: \.isLetter)
    return known.contains(program) && !name[program.endIndex...].contains(where: \.isLetter)
  }
}
