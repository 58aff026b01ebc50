import Model

/// One line of an incident's summary.
struct Answer {
  enum Topic: String {
    case cause = "Cause:"
    case clients = "Clients:"
    case now = "Now:"
    case loss = "Data lost?"
    case lossReason = "Why lost:"
    case waits = "Why so long:"
    case soon = "Follow-up:"
    case advice = "Advice:"
    case known = "Known:"
    case trouble = "Problem:"
    case detail = "Detail:"
    case line = "Line:"
    case also = "Also:"
    case missing = "Missing:"
    case leftOut = "Left out:"
    case position = "WAL:"
  }

  let topic: Topic
  let text: String
  let style: Style
  /// The log line that it quotes.
  var line: Evidence?
  /// Whether it tells of something that is over, and that the timeline has, too.
  var isPast = false
  /// A shorter text for a screen that is too long.
  let gist: String?

  init(_ topic: Topic, _ text: String, style: Style = .plain, gist: String? = nil) {
    self.topic = topic
    self.text = text
    self.style = style
    self.gist = gist
  }

  func past(if isPast: Bool) -> Answer {
    var answer = self
    answer.isPast = isPast
    return answer
  }

  var label: String { topic.rawValue }

  /// For a place without the label.
  var sentence: String {
    switch topic {
    case .line: "The line is \(text)".withFullStop
    case .detail: "The log adds: \(text)".withFullStop
    default: text
    }
  }
}

extension String {
  var withFullStop: String { hasSuffix(".") ? self : self + "." }
}
