/// The most likely cause of an incident, and the alternatives.
public struct RootCause: Codable, Hashable, Sendable {
  public var code: RootCauseCode
  public var member: String?
  public var component: String?
  /// 0…1.
  public var confidence: Double
  public var explanation: String
  /// The first sentence of the explanation; nil if the cause is unknown.
  public var conclusion: String?
  /// True if no line states the cause, so that the conclusion is a guess.
  public var presumed: Bool?
  public var evidence: [Evidence]
  public var contributing: [ContributingCause]
  public var alternatives: [AlternativeCause]

  public init(
    code: RootCauseCode,
    member: String? = nil,
    component: String? = nil,
    confidence: Double,
    explanation: String,
    evidence: [Evidence] = [],
    contributing: [ContributingCause] = [],
    alternatives: [AlternativeCause] = []
  ) {
    self.code = code
    self.member = member
    self.component = component
    self.confidence = confidence
    self.explanation = explanation
    self.evidence = evidence
    self.contributing = contributing
    self.alternatives = alternatives
  }
}

/// The code of something that made an incident worse: another cause, or the condition in a finding.
public enum ContributingCode: RawRepresentable, Codable, CaseIterable, Hashable, Sendable {
  case cause(RootCauseCode)
  case condition(FindingCode)

  public init?(rawValue: String) {
    if let code = RootCauseCode(rawValue: rawValue) {
      self = .cause(code)
    } else if let code = FindingCode(rawValue: rawValue) {
      self = .condition(code)
    } else {
      return nil
    }
  }

  public var rawValue: String {
    switch self {
    case .cause(let code): code.rawValue
    case .condition(let code): code.rawValue
    }
  }

  /// Each code once: a cause takes precedence over a finding with the same name.
  public static var allCases: [ContributingCode] {
    let causes = RootCauseCode.allCases.filter { $0 != .unknown }
    let names = Set(causes.map(\.rawValue))
    return causes.map { .cause($0) }
      + FindingCode.allCases.filter { !names.contains($0.rawValue) }.map { .condition($0) }
  }
}

/// Something that made an incident worse.
public struct ContributingCause: Codable, Hashable, Sendable {
  public var code: ContributingCode
  public var explanation: String

  public init(code: ContributingCode, explanation: String) {
    self.code = code
    self.explanation = explanation
  }
}

public struct AlternativeCause: Codable, Hashable, Sendable {
  public var code: RootCauseCode
  public var confidence: Double
  public var rejectedBecause: String

  public init(code: RootCauseCode, confidence: Double, rejectedBecause: String) {
    self.code = code
    self.confidence = confidence
    self.rejectedBecause = rejectedBecause
  }

  private enum CodingKeys: String, CodingKey {
    case code, confidence
    case rejectedBecause = "rejected_because"
  }
}
