import Model

extension SourceClient {
  var text: String { "\(evidence.source) \(shows.words) (line \(evidence.line))" }
}

extension ClientUse {
  fileprivate var words: String {
    switch self {
    case .writes: "counts as a writer"
    case .reads: "counts as a reader"
    case .errors: "logs only errors"
    case .unclear: "may only read"
    case .untimed: "logs no times"
    case .unrelated: "is another service"
    }
  }
}
