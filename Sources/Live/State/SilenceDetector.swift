/// A source that fell silent.
public struct SilentSource: Hashable, Sendable {
  public var name: String
  /// The time since its last line, or since failscope started, in seconds.
  public var seconds: Double
  /// Whether it has had lines since failscope started.
  public var hasLogged: Bool
}

/// A file that cannot be read.
public struct UnreadableFile: Hashable, Sendable {
  public var path: String
  /// Such as `permission denied`.
  public var reason: String
}

/// Finds sources that fell silent.
///
/// Some logs have a line every second, others one in an hour. A source is silent if it has had no line for much longer than
/// ever before, or none at all since failscope started.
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
    /// Whether any of its lines says something about the cluster: a program that only prepares it has a few, and ends.
    var hasEvents: Bool

    /// After so many seconds without a line, the source is silent.
    var threshold: Double { max(SilenceDetector.shortestSilence, longestPause * SilenceDetector.factor) }
  }

  private static let shortestSilence = 300.0
  private static let factor = 5.0
  private static let startupTime = 10.0
  /// A source has a habit after so many visits.
  private static let minimumUpdates = 10
  /// After so many seconds, a source is taken as gone for good.
  private static let longestSilence = 86_400.0

  private var activities: [SourceKey: Activity] = [:]
  /// When the first lines were found, as uptime.
  private var began = Double.infinity

  /// Takes the number of lines that a source has had so far, and whether any was an event.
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
      // The lines of the first seconds were there before.
      let hasLogged = activity.lastAt - began > Self.startupTime
      let isKnown = activity.updates >= Self.minimumUpdates || !hasLogged && activity.hasEvents
      guard isKnown, silence > activity.threshold, silence < Self.longestSilence else { return nil }
      return SilentSource(name: key.name, seconds: silence, hasLogged: hasLogged)
    }
    .sorted { ($0.name, $0.seconds) < ($1.name, $1.seconds) }
  }
}
