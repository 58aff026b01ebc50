import Model

/// The pooler's failed connection attempts before the one that reached the primary.
///
/// After a failed attempt, PgBouncer waits `server_login_retry`, counted from the beginning of that attempt; an attempt
/// without an answer hangs for `server_connect_timeout` (`src/objects.c`, `launch_new_connection`).
struct PoolerAttempts: Hashable, Sendable {
  struct Attempt: Hashable, Sendable, Timed {
    var began: Instant
    /// The line that shows the failure.
    var by: Occurrence
    /// When it failed.
    var at: Instant { by.at }
    var seconds: Double { at.seconds(since: began) }
  }

  /// A pooler identifies its connections by a pointer.
  private struct Connection: Hashable {
    var source: SourceID
    var pointer: String?
  }

  /// In time order.
  let failed: [Attempt]
  /// When the attempt that succeeded did.
  let succeeded: Instant

  init(facts: IncidentFacts, until instant: Instant) {
    succeeded = instant
    let span = Window(from: facts.start - 2, to: instant)
    failed = facts.poolers.failedAttempts.within(span).filter { $0.began >= span.from }
  }

  /// The failed attempts of all pools in time order; `lines` are those of opened and closed connections.
  static func failures(in lines: [Occurrence]) -> [Attempt] {
    var connected: [Connection: Instant] = [:]
    var failures: [Attempt] = []
    for line in lines {
      let pointer = Connection(source: line.source, pointer: line[.pointer])
      guard line.kind == .poolerServerClosed else {
        connected[pointer] = line.at
        continue
      }
      let own = connected.removeValue(forKey: pointer)
      guard ["crashed", "connect_failed", "connect_timeout", "dns", "login_failed"].contains(line.reason ?? "")
      else { continue }
      // The attempt's own line is more precise than the printed age, which is in whole seconds.
      let age = line.seconds(.ageSeconds) ?? 0
      let opened = own.flatMap { abs(line.at.seconds(since: $0) - age) < 1.5 ? $0 : nil }
      failures.append(Attempt(began: opened ?? line.at - age, by: line))
    }
    return failures
  }

  /// Whether the log shows a failed attempt.
  var isShown: Bool { !failed.isEmpty }

  /// Whether the connection was opened as soon as a hanging attempt had ended, not after a pause.
  var isHanging: Bool {
    guard let last = failed.last else { return false }
    return last.seconds > 1 && succeeded.seconds(since: last.at) < 1
  }

  /// The longest time for which an attempt hung, in seconds; 0 if all failed at once.
  var longestHang: Double { failed.map(\.seconds).max() ?? 0 }

  /// The time from the beginning of the last failed attempt to the successful one, in seconds.
  var pause: Double? { failed.last.map { succeeded.seconds(since: $0.began) } }

  var explanation: String {
    guard let last = failed.last else { return "The pooler opened its next connection when it needed one." }
    if isHanging { return "The pooler's connection attempt hung until it timed out; the next one reached the primary." }
    return last.seconds > 1
      ? "The pooler waited for a hanging connection attempt and then for its pause after a failed login."
      : "The pooler's last connection attempt had failed at once, and it paused before the next one."
  }
}

extension Occurrence {
  /// The seconds in a field; nil if there are none or if no component can run for so long.
  func seconds(_ field: Field) -> Double? {
    fields[field].flatMap { Double($0) }.flatMap { (0...1e8).contains($0) ? $0 : nil }
  }
}
