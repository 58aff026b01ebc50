import Algorithms
import Model

/// Which lines show a trouble or a step.
struct Sign {
  let kinds: [EventKind]
  /// The lines of the same member that show the end; without any, trouble is over when it stops repeating.
  let ends: [EventKind]
  let condition: ((Occurrence) -> Bool)?

  init(_ kinds: EventKind..., until ends: [EventKind] = [], if condition: ((Occurrence) -> Bool)? = nil) {
    (self.kinds, self.ends, self.condition) = (kinds, ends, condition)
  }

  func fits(_ line: Occurrence) -> Bool { kinds.contains(line.kind) && condition?(line) != false }
}
