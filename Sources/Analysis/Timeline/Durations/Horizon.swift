/// Thresholds for what is worth reporting, in seconds; they are failscope's own choices, not a program's settings.
public enum Horizon {
  /// The shortest delay, or working time between two outages, that is worth reporting.
  public static let delay = 5.0
  /// A start, an election or another task that takes longer is worth reporting.
  public static let task = 8.0
  /// A component that works for this long has recovered.
  public static let calm = 10.0
  /// Trouble that repeats for this long is persistent, and a pause of this length ends it.
  public static let trouble = 30.0
  /// Failures within this time are one series.
  public static let series = 60.0
  /// Trouble of this age still puts a member into doubt.
  public static let recent = 120.0
  /// Older lines say nothing about the present.
  public static let lately = 300.0
  /// Trouble that returns within this time is the same incident.
  public static let recurrence = 900.0 + Slack.report
  /// How far back to search for the loss that caused a leader change which no line shows.
  public static let unseenChange = 1800.0
  /// No search goes back further, which keeps long logs linear.
  public static let memory = 3600.0

  /// How long recurring trouble must stay away to count as over, given its longest pause so far.
  package static func probation(after pause: Double) -> Double { min(recurrence, max(lately, 3 * pause)) }
}
