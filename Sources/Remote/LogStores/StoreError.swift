/// Why a request to a store failed.
enum StoreError: Error, Hashable {
  /// The user pressed Ctrl-C.
  case stopped
  /// The page size exceeds the store's limit.
  case tooManyLines(limit: Int?)
  /// The time range exceeds the store's limit.
  case rangeTooLong(String)
  /// Not retryable; the text says why and what to do.
  case failed(String)

  var reason: String {
    switch self {
    case .stopped: "stopped with Ctrl-C"
    case .tooManyLines: "its answers are too long or break off, even for a single line"
    case .rangeTooLong(let reason), .failed(let reason): reason
    }
  }
}
