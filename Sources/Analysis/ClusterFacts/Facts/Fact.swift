/// The sources of facts, most reliable first.
package enum FactSource: String, CaseIterable, Hashable, Sendable, Comparable {
  case postgresql
  /// The member's own Patroni.
  case patroni
  /// Patroni's record in the DCS, which may be as old as `ttl`.
  case dcs
  /// The saved output of patronictl.
  case file

  package static func < (left: FactSource, right: FactSource) -> Bool { left.rank < right.rank }

  private var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}

package struct Fact<Value: Hashable & Sendable>: Hashable, Sendable {
  package var value: Value
  package var source: FactSource

  package init(_ value: Value, _ source: FactSource) {
    self.value = value
    self.source = source
  }
}

extension Optional {
  /// Replaces the value if the new source is more reliable.
  mutating func improve<Value>(_ value: Value?, from source: FactSource) where Wrapped == Fact<Value> {
    guard let value else { return }
    if let known = self, known.source <= source { return }
    self = Fact(value, source)
  }
}

public enum AskingFailure: Hashable, Sendable {
  /// The port is closed, so nothing is running there.
  case refused
  /// The host did not answer in time, or cannot be reached.
  case silent
  /// It refused the request: a failed login, or a server that is starting up.
  case unwilling
}

/// Why a source did not answer, without passwords.
public struct Unanswered: Error, Hashable {
  public var failure: AskingFailure
  public var words: String

  public init(_ failure: AskingFailure, _ words: String) {
    self.failure = failure
    self.words = words
  }
}

public struct Place: Hashable, Sendable {
  public var host: String
  public var port: Int

  public init(host: String, port: Int) {
    self.host = host
    self.port = port
  }

  /// `pg2:5432`, or `[::1]:5432` for IPv6.
  public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}
