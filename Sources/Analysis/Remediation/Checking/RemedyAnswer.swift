import Model

struct RemedyAnswer: Hashable, Sendable {
  var answer: CheckAnswer
  var reasons: [String]
  var wouldTell: String?
  /// Commands that only show the state; a remedy that is still needed keeps its own instead.
  var looks: [String] = []

  static func done(_ reasons: String...) -> RemedyAnswer { RemedyAnswer(answer: .alreadyDone, reasons: reasons) }

  static func needed(_ reasons: String...) -> RemedyAnswer { RemedyAnswer(answer: .stillNeeded, reasons: reasons) }

  static func dangerous(_ reason: String, look commands: [String] = []) -> RemedyAnswer {
    RemedyAnswer(answer: .nowDangerous, reasons: [reason], looks: commands)
  }

  static func unclear(_ reason: String, tell: String, look commands: [String] = []) -> RemedyAnswer {
    RemedyAnswer(answer: .cannotTell, reasons: [reason], wouldTell: tell, looks: commands)
  }
}
