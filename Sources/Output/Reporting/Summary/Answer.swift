import Model

/// One line of an incident's summary.
struct Answer {
  enum Topic: String {
    case cause = "Cause:"
    case clients = "Clients:"
    case now = "Now:"
    case loss = "Data lost?"
    case waits = "Why so long:"
    case soon = "Soon:"
    case advice = "Advice:"
    case witness = "Client log:"
    case known = "Known:"
    case trouble = "Trouble:"
    case detail = "Detail:"
    case line = "Line:"
    case also = "Also:"
    case noise = "Noise:"
    case missing = "Not shown:"
  }

  let topic: Topic
  let text: String
  let style: Style
  /// The log line that it quotes.
  var line: Evidence?

  init(_ topic: Topic, _ text: String, style: Style = .plain) {
    self.topic = topic
    self.text = text
    self.style = style
  }

  var label: String { topic.rawValue }
}
