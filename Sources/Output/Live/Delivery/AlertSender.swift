import Synchronization

/// Sends alerts to one receiver in the background, one at a time.
///
/// Failed attempts are retried with backoff while the incident lasts, and for a day after its end.
public final class AlertSender: Sendable {
  /// The result of an attempt; the text says why it did not succeed.
  public enum Outcome: Sendable, Hashable {
    case delivered
    /// Another attempt may succeed.
    case failed(String)
    /// Further attempts would fail, too.
    case refused(String)
  }

  /// The number of alerts by result.
  public struct Tally: Sendable, Hashable {
    public var waiting = 0
    public var delivered = 0
    public var failed = 0
    public var dropped = 0
  }

  public struct Policy: Sendable {
    /// Seconds to delay the alert that resolves an incident, because a problem that recurs is the same incident.
    public var resolveDelay = 0.0
    /// The minimum of that delay after a restart, which leaves time to replay the journal.
    var minimumResolveDelay = 10.0
    /// Whether the receiver expires an alert that is not repeated.
    public var needsReminders = false
    var backoff = Backoff()

    public init() {}
  }

  private struct State {
    var queue: DeliveryQueue
    var tally = Tally()
    var worker: Task<Void, Never>?
    /// Sleeps until the next alert is due; cancel it to wake the worker.
    var timer: Task<Void, Never>?
    var isStopping = false
    var defersResolved = false
    /// Nil after a success.
    var lastError: String?
  }

  private enum Step {
    case deliver(Alert)
    case wait(Task<Void, Never>)
    case end
  }

  /// The receiver's name for messages, without secrets.
  public let name: String
  private let policy: Policy
  private let attempt: @Sendable (Alert) async -> Outcome
  /// Called when deliveries begin to fail, and when they succeed again.
  private let warn: @Sendable (String) -> Void
  /// Called with an incident's id and its queued alerts when they change; it runs under the lock and must not call
  /// back.
  private let persist: @Sendable (String, [Alert]) -> Void
  private let state: Mutex<State>

  /// At shutdown, the worker only waits for alerts that are due within this many seconds.
  private static let shutdownWait = 2.0
  /// Seconds after which the alert that resolves an incident is given up.
  private static let retryPeriod = 86_400.0

  public init(
    name: String,
    policy: Policy = Policy(),
    warn: @escaping @Sendable (String) -> Void,
    persist: @escaping @Sendable (String, [Alert]) -> Void = { _, _ in },
    attempt: @escaping @Sendable (Alert) async -> Outcome
  ) {
    self.name = name
    self.policy = policy
    self.attempt = attempt
    self.warn = warn
    self.persist = persist
    state = Mutex(State(queue: DeliveryQueue(backoff: policy.backoff)))
  }

  public var tally: Tally {
    state.withLock { state in
      var tally = state.tally
      tally.waiting = state.queue.count
      tally.dropped = state.queue.dropped
      return tally
    }
  }

  public var isIdle: Bool { state.withLock { $0.worker == nil } }

  // MARK: - Queueing

  /// Queues an alert; `age` is the seconds since an earlier run created it.
  public func send(_ alert: Alert, age: Double = 0) {
    let resolveDelay = min(policy.resolveDelay, max(policy.minimumResolveDelay, policy.resolveDelay - age))
    // An incident may vanish for a moment, as when a lost member logs its first line, so a withdrawal waits, too.
    add(alert, resolveDelay: alert.isOver ? resolveDelay : 0)
  }

  /// Queues a reminder of an open incident, unless an alert about it is already queued.
  public func remind(_ alert: Alert) {
    guard policy.needsReminders, state.withLock({ $0.queue.notices(about: alert.id).isEmpty }) else { return }
    add(alert, resolveDelay: 0)
  }

  /// Makes queued alerts due for shutdown; `defersResolved` leaves the delayed ones to the next run.
  public func stop(defersResolved: Bool = false) {
    state.withLock { state in
      state.isStopping = true
      state.defersResolved = defersResolved
      if defersResolved { state.queue.cancelBackoff() } else { state.queue.flush() }
      state.timer?.cancel()
    }
  }

  /// Cancels the current attempt, which also stops its program.
  public func cancel() {
    state.withLock { state in
      state.worker?.cancel()
      state.timer?.cancel()
    }
  }

  private func add(_ alert: Alert, resolveDelay: Double) {
    state.withLock { state in
      state.queue.add(alert, due: state.isStopping && !state.defersResolved ? -.infinity : Self.uptime + resolveDelay)
      state.timer?.cancel()
      if state.worker == nil, state.queue.count > 0 { state.worker = Task { await work() } }
      persistAlerts(about: alert, in: state)
    }
  }

  private func persistAlerts(about alert: Alert, in state: State) {
    if !alert.isReminder { persist(alert.id, state.queue.notices(about: alert.id)) }
  }

  // MARK: - Work

  private func work() async {
    while !Task.isCancelled {
      switch nextStep() {
      case .deliver(let alert): await deliver(alert)
      case .wait(let timer): await timer.value
      case .end: return
      }
    }
    state.withLock { $0.worker = nil }
  }

  private func nextStep() -> Step {
    state.withLock { state in
      let now = Self.uptime
      if let alert = state.queue.next(at: now) { return .deliver(alert) }
      guard let due = state.queue.nextDue, !state.defersResolved || due - now < Self.shutdownWait else {
        state.worker = nil
        return .end
      }
      let timer = Task<Void, Never> { _ = try? await Task.sleep(for: .seconds(max(0.001, due - now))) }
      state.timer = timer
      return .wait(timer)
    }
  }

  private func deliver(_ alert: Alert) async {
    let outcome = await attempt(alert)
    guard !Task.isCancelled else { return }
    switch outcome {
    case .delivered:
      finish(alert) { $0.delivered += 1 }
      recover()
    case .refused(let reason):
      finish(alert) { $0.failed += 1 }
      warn("\(name): \(reason); the notice was not delivered.")
    case .failed(let reason):
      // Another reminder will follow.
      if alert.isReminder { finish(alert) { _ in } } else { retry(alert, reason) }
      let lastError = state.withLock { exchange(&$0.lastError, with: reason) }
      if reason != lastError { warn("\(name): \(reason); trying again.") }
    }
  }

  private func finish(_ alert: Alert, count: (inout Tally) -> Void) {
    state.withLock { state in
      count(&state.tally)
      state.queue.finish(alert.id)
      persistAlerts(about: alert, in: state)
    }
  }

  private func retry(_ alert: Alert, _ reason: String) {
    let isExpired = state.withLock { state in
      let now = Self.uptime
      state.queue.retry(alert.id, at: now, longest: state.isStopping ? 1 : .infinity)
      return alert.isOver && now - (state.queue.triedAt(alert.id) ?? now) > Self.retryPeriod
    }
    guard isExpired else { return }
    finish(alert) { $0.failed += 1 }
    warn("\(name): \(reason); a notice was given up after a day.")
  }

  private func recover() {
    let wasFailing = state.withLock { state in
      state.queue.cancelBackoff()
      return state.lastError.take() != nil
    }
    if wasFailing { warn("\(name): notices arrive again.") }
  }

  private static let start = ContinuousClock.now
  private static var uptime: Double { (ContinuousClock.now - start) / .seconds(1) }
}
