import Model

extension Input {
  /// Which sources were taken for clients, and by which lines; nil if none was.
  var clientsText: String? {
    let all = sources.compactMap(\.client)
    let clients = [ClientUse.writes, .errors, .unclear, .reads].flatMap { use in all.filter { $0.shows == use } }
    guard !clients.isEmpty else { return nil }
    let named = clients.prefix(3).map(\.text)
    let rest = clients.count > named.count ? "; \(clients.count - named.count) more" : ""
    return named.joined(separator: "; ") + rest + "; --client changes that."
  }
}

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
