import Model

/// A possible root cause with the reasons for it and against it.
struct Hypothesis {
  let code: RootCauseCode
  var member: String?
  var component: String?
  /// The earliest instant at which it can have had an effect, if a line shows that.
  var earliest: Instant?
  /// What the reasons suggest, as a clause, if none of them states it.
  var guess: String?
  private(set) var support: [(weight: Double, text: String, by: [Occurrence])] = []
  private(set) var refutation: [(weight: Double, text: String)] = []

  init(_ code: RootCauseCode, member: String? = nil, component: String? = nil) {
    self.code = code
    self.member = member
    self.component = component
  }

  /// Adds a reason for it; `weight` (0…1) is how convincing it is by itself.
  ///
  /// Without a condition, the reason counts if there is a line that shows it.
  mutating func support(_ weight: Double, if holds: Bool? = nil, by lines: [Occurrence?] = [], _ text: () -> String) {
    let lines = lines.compactMap { $0 }
    if holds ?? !lines.isEmpty { support.append((weight, text(), lines)) }
  }

  mutating func support(_ weight: Double, from episode: Episode?, _ text: (Episode) -> String) {
    if let episode { support.append((weight, text(episode), episode.evidence)) }
  }

  /// Adds a reason against it; `weight` (0…1) is the share of the confidence that it takes away.
  mutating func refute(_ weight: Double, if holds: Bool, _ text: () -> String) {
    if holds { refutation.append((weight, text())) }
  }

  /// Independent reasons add up to 1 − Π(1 − weight); each reason against takes away its share of that.
  var confidence: Double {
    let doubt = support.reduce(1.0) { $0 * (1 - $1.weight) }
    let kept = refutation.reduce(1.0) { $0 * (1 - $1.weight) }
    return ((1 - doubt) * kept * 100).rounded() / 100
  }

  /// The earliest line of its strongest reason.
  var firstSign: Occurrence? { support.max { $0.weight < $1.weight }?.by.min { $0.index < $1.index } }

  var evidence: [Occurrence] { support.sorted { $0.weight > $1.weight }.flatMap(\.by).distinct }

  /// The strongest first.
  var reasons: [String] {
    support.sorted { $0.weight > $1.weight }.map(\.text).filter { !$0.isEmpty }.map(Unnamed.capitalised)
  }

  /// The conclusion, then its evidence.
  var sentences: [String] { (guess.map { ["Probably \($0)."] } ?? []) + reasons }

  var explanation: String { sentences.joined(separator: " ") }

  var rejection: String { refutation.max { $0.weight < $1.weight }?.text ?? "Less evidence supports it." }
}

extension RootCauseCode {
  /// Whether no round of the member's agent can end as usual once it has happened.
  var stopsRounds: Bool {
    [
      .containerStopped, .hostLost, .postmasterCrash, .backendCrash, .patroniStalled, .patroniStopped, .postgresStalled,
      .dcsQuorumLost, .dcsUnreachable, .operatorSwitchover, .operatorFailover, .operatorRestart,
    ].contains(self)
  }
}
