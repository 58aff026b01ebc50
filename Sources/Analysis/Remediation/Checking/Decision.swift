import Model

struct Decision: Hashable, Sendable {
  var answer: CheckAnswer
  var reasons: [String]
  var wouldTell: String?
  /// Commands that only show the state; a remedy that is still needed keeps its own instead.
  var looks: [String] = []

  static func done(_ reasons: String...) -> Decision { Decision(answer: .alreadyDone, reasons: reasons) }

  static func needed(_ reasons: String...) -> Decision { Decision(answer: .stillNeeded, reasons: reasons) }

  static func dangerous(_ reason: String, look commands: [String] = []) -> Decision {
    Decision(answer: .nowDangerous, reasons: [reason], looks: commands)
  }

  static func unclear(_ reason: String, tell: String, look commands: [String] = []) -> Decision {
    Decision(answer: .cannotTell, reasons: [reason], wouldTell: tell, looks: commands)
  }
}
