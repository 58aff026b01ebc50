import Model

/// A warning about clocks or time zones, which several parts of a long log may give in their own variants.
public struct ClockWarning: Sendable {
  /// Equal for the variants of one warning.
  private let topic: String
  private var sources: [String] = []
  /// The words before and after the sources.
  private let words: (String, String)

  init(_ text: String, topic: String? = nil) {
    self.topic = topic ?? text
    words = (text, "")
  }

  /// Nil without sources.
  init?(_ before: String, _ sources: [String], _ after: String) {
    guard !sources.isEmpty else { return nil }
    (topic, self.sources, words) = (after, sources, (before, after))
  }

  static let guessedDate = " have no date; the day that fits the other logs best is used."

  public var isAboutGuessedDate: Bool { topic == Self.guessedDate }

  public var text: String {
    let names =
      sources.count > 5 ? Array(sources.prefix(4)).list() + " and \(sources.count - 4) others" : sources.list()
    return words.0 + (sources.isEmpty ? "" : names) + words.1
  }

  /// Each warning once, in its latest words and with the sources of all its variants.
  public static func merged(_ warnings: [ClockWarning]) -> [ClockWarning] {
    let variants = Dictionary(grouping: warnings, by: \.topic)
    return warnings.map(\.topic).distinct.compactMap { topic in
      var latest = variants[topic]?.last
      latest?.sources = variants[topic, default: []].flatMap(\.sources).distinct
      return latest
    }
  }
}
