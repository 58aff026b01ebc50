/// Finds the values of `inter`, `fall` and `rise` that explain the times of UP and DOWN in a log.
struct CheckFit {
  /// The time until a server was DOWN or UP, from the moment at which its checks changed.
  struct StateChange {
    var seconds: Double
    var doubt: Double
    /// How long one check took, in seconds.
    var check = 0.0
  }

  /// A possible `inter` with the counts that fit it.
  private struct Candidate {
    var inter: Double
    var falls: [Int]
    var rises: [Int]
  }

  private static let counts = Array(1...10)
  /// Possible values of `inter`, from 0.1 to 30 s.
  private static let pauses = (1...300).map { Double($0) / 10 }

  private let candidates: [Candidate]
  private let hasDowns: Bool
  private let hasUps: Bool

  /// Fits the transitions; `shortestInter` is a lower bound for `inter` in seconds, and `fastinter` is `inter` if it is
  /// nil.
  init(downs: [StateChange], ups: [StateChange], shortestInter: Double, fastinter: Double? = nil) {
    hasDowns = !downs.isEmpty
    hasUps = !ups.isEmpty
    let pauses = hasDowns || hasUps ? Self.pauses : []
    candidates = pauses.filter { $0 >= shortestInter }.compactMap { inter in
      let falls = Self.counts(of: downs, inter: inter, fast: fastinter ?? inter)
      let rises = Self.counts(of: ups, inter: inter, fast: fastinter ?? inter)
      return falls.isEmpty || rises.isEmpty ? nil : Candidate(inter: inter, falls: falls, rises: rises)
    }
  }

  /// The numbers of checks that explain all changes.
  private static func counts(of changes: [StateChange], inter: Double, fast: Double) -> [Int] {
    counts.filter { count in
      changes.allSatisfy { change in
        let least = Double(count) * change.check + Double(count - 1) * fast
        return change.seconds + change.doubt >= least && change.seconds - change.doubt <= least + inter
      }
    }
  }

  /// The values of `inter` that fit, for given counts if there are any; nil if none fits or nothing is known.
  func inter(fall: Int?, rise: Int?) -> ClosedRange<Double>? {
    let fitting = candidates.filter { candidate in
      (fall.map { candidate.falls.contains($0) } ?? true) && (rise.map { candidate.rises.contains($0) } ?? true)
    }
    return range(fitting.map(\.inter))
  }

  /// The values of `fall` that fit; nil if no server went down for a known reason.
  func falls(inter: Double) -> ClosedRange<Int>? { hasDowns ? range(nearest(inter)?.falls) : nil }

  /// The values of `rise` that fit; nil if no server came up for a known reason.
  func rises(inter: Double) -> ClosedRange<Int>? { hasUps ? range(nearest(inter)?.rises) : nil }

  var falls: ClosedRange<Int>? { hasDowns ? range(candidates.flatMap(\.falls)) : nil }
  var rises: ClosedRange<Int>? { hasUps ? range(candidates.flatMap(\.rises)) : nil }

  private func nearest(_ inter: Double) -> Candidate? {
    candidates.min { abs($0.inter - inter) < abs($1.inter - inter) }
  }

  private func range<Value: Comparable>(_ values: [Value]?) -> ClosedRange<Value>? {
    guard let least = values?.min(), let most = values?.max() else { return nil }
    return least...most
  }
}
