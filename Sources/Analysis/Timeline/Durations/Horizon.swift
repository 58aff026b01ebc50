/// From when on something is worth telling, and until when it is news, in seconds: our choices, not a program's.
public enum Horizon {
  /// A delay, or a time of work between two outages.
  public static let delay = 5.0
  /// A start, an election or another task that is not over at once.
  public static let task = 8.0
  /// What stays well for so long had recovered.
  public static let calm = 10.0
  /// Repeated trouble that lasts so long does not pass by itself, and is over after so long a pause.
  public static let trouble = 30.0
  /// Failures within this time are one series.
  public static let series = 60.0
  /// Trouble of this age still puts a member into doubt.
  public static let recent = 120.0
  /// Older lines say nothing about the present.
  public static let lately = 300.0
  /// Trouble that returns within this time is the same incident.
  public static let recurrence = 900.0 + Slack.report
  /// How far back the loss is looked for behind a change that nobody saw.
  public static let unseenChange = 1800.0
  /// No search goes back further, which keeps long logs linear.
  public static let memory = 3600.0

  /// For how long trouble that has returned after such a pause must stay away to be over.
  package static func probation(after pause: Double) -> Double { min(recurrence, max(lately, 3 * pause)) }
}
