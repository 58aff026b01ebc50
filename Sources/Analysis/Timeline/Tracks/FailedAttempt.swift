import Algorithms
public import Model

/// An attempt of a pooler to connect to its server that failed.
public struct FailedAttempt: Hashable, Sendable, Timed {
  public var began: Instant
  /// The line that shows the failure.
  public var by: Occurrence
  /// When it failed.
  public var at: Instant { by.at }
  public var seconds: Double { at.seconds(since: began) }

  /// PgBouncer itself ends a login after `server_connect_timeout`, by default 15 s, so an older connection had worked.
  var hadLoggedIn: Bool { by.reason == .crashed && seconds > 15 + Slack.stamp }

  /// A pooler identifies its connections by a pointer.
  private struct Connection: Hashable {
    var source: SourceID
    var pointer: String?
  }

  /// The failed attempts of all pools in time order; `lines` are those of opened and closed connections.
  public static func failures(in lines: [Occurrence]) -> [FailedAttempt] {
    var connected: [Connection: Instant] = [:]
    var failures: [FailedAttempt] = []
    for line in lines {
      let pointer = Connection(source: line.source, pointer: line[.pointer])
      guard line.kind == .poolerServerClosed else {
        connected[pointer] = line.at
        continue
      }
      let loggedStart = connected.removeValue(forKey: pointer)
      guard [.crashed, .connectFailed, .connectTimeout, .dns, .loginFailed].contains(line.reason) else { continue }
      // The attempt's own line is more precise than the printed age, which is in whole seconds.
      let age = line.seconds(.ageSeconds) ?? 0
      let opened = loggedStart.flatMap { abs(line.at.seconds(since: $0) - age) < Slack.printedAge ? $0 : nil }
      failures.append(FailedAttempt(began: opened ?? line.at - age, by: line))
    }
    return failures
  }
}
