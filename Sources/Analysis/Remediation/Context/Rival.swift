/// A cluster of another scope that takes writes on the same data, as a promoted standby cluster does beside its source.
package struct Rival: Hashable, Sendable {
  /// What is known of it.
  package let clause: String
  /// Whether both clusters have a primary.
  package let isBesidePrimary: Bool

  package init(_ clause: String, isBesidePrimary: Bool) {
    (self.clause, self.isBesidePrimary) = (clause, isBesidePrimary)
  }

  /// A clause that rules out an all-clear; one of the two may be a deliberate clone.
  package var doubt: String? { isBesidePrimary ? "\(clause), which may be a split brain" : nil }
}
