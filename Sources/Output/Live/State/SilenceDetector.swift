public struct SilentSource: Hashable, Sendable {
  public var name: String
  /// The time since its last line, or since failscope started, in seconds.
  public var seconds: Double
  /// Whether it has logged since failscope started.
  public var hasLogged: Bool
}

public struct UnreadableFile: Hashable, Sendable {
  public var path: String
  /// Such as `permission denied`.
  public var reason: String
}

/// Finds sources that have stopped logging.
///
/// Some sources log every second, others once an hour. A source is silent if its pause is much longer than any before,
/// or if it has not logged since failscope started.
struct SilenceDetector: Sendable {
  private struct SourceKey: Hashable {
    var input: Int
    var name: String
  }

  private struct Activity {
    var lines: Int
    var lastAt: Double
    var longestPause = 0.0
    /// How many times new lines were found.
    var updates = 1
    /// Excludes setup jobs, which log a few unrelated lines and exit.
    var hasEvents: Bool

    /// Seconds without a line after which the source is silent.
    var threshold: Double { max(SilenceDetector.shortestSilence, longestPause * SilenceDetector.factor) }
  }

  private static let shortestSilence = 300.0
  private static let factor = 5.0
  private static let startupTime = 10.0
  /// A source's rhythm is known after this many updates.
  private static let minimumUpdates = 10
  /// After this many seconds, a source counts as removed.
  private static let longestSilence = 86_400.0

  private var activities: [SourceKey: Activity] = [:]
  /// When the first lines were found, as uptime.
  private var began = Double.infinity

  /// `lines` is the source's total so far.
  mutating func note(_ name: String, input: Int, lines: Int, hasEvents: Bool, uptime: Double) {
    began = min(began, uptime)
    let key = SourceKey(input: input, name: name)
    guard var activity = activities[key] else {
      activities[key] = Activity(lines: lines, lastAt: uptime, hasEvents: hasEvents)
      return
    }
    guard activity.lines != lines else { return }
    let pause = uptime - activity.lastAt
    if pause < activity.threshold { activity.longestPause = max(activity.longestPause, pause) }
    activity.lines = lines
    activity.lastAt = uptime
    activity.updates += 1
    activity.hasEvents = hasEvents
    activities[key] = activity
  }

  /// The sources that are silent now, in the order of their names.
  func silent(uptime: Double) -> [SilentSource] {
    activities.compactMap { key, activity in
      let silence = uptime - activity.lastAt
      // Lines read in the first seconds were written before failscope started.
      let hasLogged = activity.lastAt - began > Self.startupTime
      let isKnown = activity.updates >= Self.minimumUpdates || !hasLogged && activity.hasEvents
      guard isKnown, silence > activity.threshold, silence < Self.longestSilence else { return nil }
      return SilentSource(name: key.name, seconds: silence, hasLogged: hasLogged)
    }
    .sorted { ($0.name, $0.seconds) < ($1.name, $1.seconds) }
  }
}
