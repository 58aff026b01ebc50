import Synchronization

/// The result of `operation`, or nil if the deadline passes first.
///
/// The operation then continues in the background: some calls cannot be interrupted, such as a DNS lookup.
func result<Value: Sendable>(
  by deadline: ContinuousClock.Instant,
  of operation: @escaping @Sendable () async -> Value
) async -> Value? {
  await withCheckedContinuation { continuation in
    let first = FirstResult(continuation)
    let timer = Task {
      try? await Task.sleep(until: deadline, clock: .continuous)
      first.resume(nil)
    }
    Task {
      first.resume(await operation())
      timer.cancel()
    }
  }
}

/// Resumes a continuation with the first of two results.
private final class FirstResult<Value: Sendable>: Sendable {
  private let continuation: Mutex<CheckedContinuation<Value?, Never>?>

  init(_ continuation: CheckedContinuation<Value?, Never>) {
    self.continuation = Mutex(continuation)
  }

  func resume(_ value: Value?) {
    let waiting = continuation.withLock { waiting in
      defer { waiting = nil }
      return waiting
    }
    waiting?.resume(returning: value)
  }
}
