/// Which lines show a trouble, and what to do about it; docs/reference/parsers.md explains each key.
public struct TroubleRule: Hashable, Sendable {
  public enum Rank: String, CaseIterable, Sendable { case cause, symptom, harmless }
  public enum Severity: String, CaseIterable, Sendable { case critical, warning, info }

  /// What does not work while a trouble lasts.
  public enum Part: String, CaseIterable, Sendable { case agent, server, replication, lock, dcs, route, pooler, data }

  public var id: String
  /// Components; empty for all.
  public var programs: [String] = []
  public var messages: [String] = []
  public var events: [EventKind] = []
  /// The values of which each field must have one.
  public var conditions: [Field: [String]] = [:]
  public var signs: [String] = []
  /// The position of the sign whose line is shown.
  public var quoted = 0
  public var times = 1
  public var until = ""
  public var rank = Rank.cause
  public var breaks: Part?
  public var severity: Severity?
  /// Whether it concerns only one session, statement, role or request.
  public var isOfSession = false
  /// The lasting trouble that its lines show.
  public var risk: RiskCode?
  /// The lasting trouble whose repair its lines show.
  public var ends: RiskCode?
  /// Empty if the message's meaning says it.
  public var says = ""
  public var advice = ""
  /// The codes of the remedies that make the advice needless.
  public var remedies: [String] = []
  /// The first version of each of Patroni's branches that has the fix.
  public var fixedIn: [String] = []
  public var since = ""
  /// Whether other causes have the same signs, so that the version must be known.
  public var isWeak = false
  /// Whether it says why any program failed, and not what failed.
  public var isReason = false
  public var isUsers = false

  public init(id: String) { self.id = id }

  /// Whether its texts alone show it, whichever message they stand in.
  public var needsOnlySigns: Bool { messages.isEmpty && events.isEmpty }
  /// Whether it may take several records to show it.
  public var isSequence: Bool { needsOnlySigns && signs.count > 1 || times > 1 }

  /// Fixes go into several branches, and a later branch than all of these has it, too.
  public func affects(_ version: String?) -> Bool {
    guard let version else { return !isWeak }
    func numbers(_ text: String) -> [Int] { text.split(separator: ".").compactMap { Int($0) } }
    let (own, fixes) = (numbers(version), fixedIn.map(numbers))
    if own.lexicographicallyPrecedes(numbers(since)) { return false }
    return (fixes.first { $0.prefix(2) == own.prefix(2) } ?? fixes.last).map(own.lexicographicallyPrecedes) ?? true
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(id) }
}
