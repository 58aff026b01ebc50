import Model

/// A remedy while it is being planned; `StepWriter` turns it into text.
///
/// Decisions read the code, the member, the purpose, the conditions and the effects of commands, but never a sentence.
struct Step: Hashable, Sendable {
  enum Purpose: Sendable {
    case needed
    /// Harmless, but no line shows that it helps.
    case attempt
    /// It asks what is wrong with the whole cluster, which a known cause makes needless.
    case search
    /// It finds the name of the member that a later step repairs.
    case identification
  }

  /// An alternative, a later command or a change of a file, which only the full report shows.
  struct Sequel: Hashable, Sendable {
    /// When or where it applies.
    let lead: String
    /// Lines for a configuration file.
    let settings: [String]
    let commands: [Command]

    init(_ lead: String, settings: [String] = [], _ commands: [Command] = []) {
      (self.lead, self.settings, self.commands) = (lead, settings, commands)
    }
  }

  var code: RemedyCode
  var urgency: Urgency
  var member: String?
  var summary: String
  /// For the first screen: the summary without its reason and full stop, if the title already gives the reason.
  var action: String?
  var commands: [Command] = []
  var sequels: [Sequel] = []
  /// What the user must know before running the commands.
  var risk: String?
  /// The rest of the risk, which only the full report shows.
  var sideEffect: String?
  var conditions: [Condition] = []
  /// Further things to check first, which only the full report shows.
  var preconditions: [String] = []
  var verify: [String] = []
  var answers: [FindingCode] = []
  var purpose = Purpose.needed
  /// The advice from a parser file or a rule for settings that the summary passes on.
  var ruleAdvice: String?

  var acts: Bool { commands.contains { $0.effect == .acts } }

  var waitsForPerson: Bool { conditions.contains { $0.awaited != nil } }

  var mends: Bool { code.isCure || code == .fixNetwork }
}

extension [String?] {
  /// Nil if there is none.
  var sentences: String? {
    let given = compactMap(\.self)
    return given.isEmpty ? nil : given.joined(separator: " ")
  }
}
