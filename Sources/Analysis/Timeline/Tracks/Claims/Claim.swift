/// What one line says about a subject, whatever other lines say.
struct Claim<State: Hashable & Sendable> {
  /// The state from this line on; nil if the line only confirms other states.
  var state: State?
  /// Whether the line reports the change itself, so that the state before it lasted until here.
  var isChange = false
  /// The states that the claim may replace, where a nil element is the unknown state; without a list, all states.
  var overrules: [State?]?
  /// Further states that the line confirms.
  var bearsOut: [State] = []
  /// Whether the line only prolongs evidence that has not expired.
  var onlyProlongs = false
  /// By how many seconds the line may be logged after the fact that it reports.
  var lag = 0.0
  /// A state that follows this line; if it is later found without a line about its beginning, it began here.
  var announces: State?

  static func becomes(_ state: State, from overrules: [State?]? = nil) -> Claim {
    Claim(state: state, isChange: true, overrules: overrules)
  }

  static func found(_ state: State, over overrules: [State?]? = nil, or others: [State] = [], lag: Double = 0) -> Claim
  {
    Claim(state: state, overrules: overrules, bearsOut: others, lag: lag)
  }

  func replaces(_ other: State?) -> Bool { state != nil && !shows(other) && overrules?.contains(other) != false }

  func shows(_ other: State?) -> Bool { other.map { $0 == state || bearsOut.contains($0) } ?? false }
}
