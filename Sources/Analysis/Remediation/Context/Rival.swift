/// A cluster of another scope that takes writes on the same data, as a promoted standby cluster does beside its source.
package struct Rival: Hashable, Sendable {
  package enum Standing: Hashable, Sendable {
    /// Both have a primary, and one was promoted from the other's standby cluster.
    case splitBrain
    /// Both have a primary, but one may be a deliberate clone.
    case besidePrimary
    /// Only the other one has a primary.
    case writing
    /// Neither has one; `hasTakenOver` says that this one was the standby cluster, and was promoted.
    case stopped(hasTakenOver: Bool)
  }

  /// What is known of it.
  package let clause: String
  package let standing: Standing

  package init(_ clause: String, _ standing: Standing) { (self.clause, self.standing) = (clause, standing) }

  /// A clause that rules out an all-clear.
  package var doubt: String? { standing == .besidePrimary ? "\(clause), which may be a split brain" : nil }
}
