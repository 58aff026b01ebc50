import Model

/// The sentences of a verdict, which have no say in its status.
struct Wording {
  let headline: String
  let state: String
  var parts: Verdict.Parts
  var presumption: String?

  init(headline: String, state: String) {
    (self.headline, self.state, parts) = (headline, state, Verdict.Parts(title: state))
  }

  init(_ sentence: String) { self.init(headline: sentence, state: sentence) }

  init(_ clause: String, because incident: Incident, leaving rest: String = "", then more: String = "") {
    self.init(headline: "\(clause): \(incident.title).\(more)", state: "\(clause)\(rest).\(more)")
  }

  init(after incident: Incident, _ sentence: String) {
    self.init(headline: "\(incident.title). \(sentence)", state: sentence)
  }

  /// The same with a title of its own, which tells those lines.
  func titled(_ title: String? = nil, by evidence: [Evidence] = [], doubts: [String] = []) -> Wording {
    var words = self
    if let title { words.parts.title = title }
    words.parts.evidence = evidence
    words.parts.doubts = doubts
    return words
  }

  /// The same with what stands beside the title of the incident that accounts for it.
  func explained(lack: String? = nil, service: String? = nil, doubts: [String] = []) -> Wording {
    var words = self
    words.parts.explained = true
    words.parts.lack = lack
    words.parts.service = service
    words.parts.doubts = doubts
    return words
  }
}
