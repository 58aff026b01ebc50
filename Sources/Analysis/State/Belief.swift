package import Model

/// The value of a track from an instant to the end of the log.
package struct Belief<Value: Hashable & Sendable>: Hashable, Sendable {
  package var value: Value
  package var basis: Basis
  package var since: Instant
  package var evidence: [Evidence]

  package init(_ value: Value, _ basis: Basis, since: Instant, evidence: [Evidence] = []) {
    self.value = value
    self.basis = basis
    self.since = since
    self.evidence = evidence
  }

  /// Nil if the lines that would bear it out are missing.
  package var current: Value? { basis == .presumed(.outdated) ? nil : value }
}

package enum Writes: String, Sendable {
  case work, fail
}
