import Synchronization

/// The result of `operation`, or nil if the deadline passes first.
///
/// The operation then continues in the background: some calls cannot be interrupted, such as a DNS lookup.
func result<Value: Sendable>(
  by deadline: ContinuousClock.Instant,
  of operation: @escaping @Sendable () async -> Value
) async -> Value? {
  await withCheckedContinuation { (continuation: CheckedContinuation<Value?, Never>) in
    // Only the first of the two results resumes it.
    let waiting = Mutex(Optional(continuation))
    let resume = { @Sendable (value: Value?) in waiting.withLock { $0.take() }?.resume(returning: value) }
    let timer = Task {
      try? await Task.sleep(until: deadline, clock: .continuous)
      resume(nil)
    }
    Task {
      resume(await operation())
      timer.cancel()
    }
  }
}
