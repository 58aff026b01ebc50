import Postgres
package import Platform
package import Model

/// Runs the monitor: writes, reads, and prints a line for each.
///
/// The main thread waits for the client and for signals, never for a server.
package struct MonitorRun: ~Copyable {
  private let client: MonitorClient
  private let interval: Double
  private let clock: () -> Instant
  private let write: (MonitorLine) throws -> Void
  private let waker: Waker
  /// Marks the rows of this run, since several monitors may share a table.
  private let name = UInt64.random(in: .min ... .max).digits(16, radix: 16)
  private var ledger = Ledger()
  private var isStopped = false

  package init(
    client: MonitorClient,
    interval: Double,
    waker: Waker,
    clock: @escaping () -> Instant,
    write: @escaping (MonitorLine) throws -> Void
  ) {
    self.client = client
    self.interval = interval
    self.waker = waker
    self.clock = clock
    self.write = write
  }

  /// Writes and reads until a limit or a signal stops it, then prints a summary.
  package mutating func run(duration: Double?, count: Int?) throws {
    let end = duration.map { System.uptime + $0 } ?? .infinity
    var due = System.uptime
    while !isStopped, System.uptime < end, ledger.entries.count < count ?? .max {
      try round()
      due = max(due + interval, System.uptime)
      pause(until: min(due, end))
    }
    try write(MonitorLine(ledger, at: clock()))
  }

  private mutating func round() throws {
    let (client, row) = (client, ledger.nextRow(of: name))
    let (outcome, times) = try timed { () throws(PostgresError) in try await client.write(row) }
    let failures = ledger.note(outcome)
    try write(MonitorLine(row, outcome, times))
    guard !isStopped else { return }
    let (answer, readTimes) = try timed { () throws(PostgresError) in try await client.read() }
    try write(MonitorLine(answer, readTimes))
    if let failures { try write(MonitorLine(restoredAfter: failures, at: readTimes.ended)) }
    ledger.note(answer)
  }

  // MARK: - Verification

  /// Compares the table with what the server confirmed.
  ///
  /// Throws `Failure` if the table cannot be read, `ExitStatus.thresholdMet` if they differ.
  package mutating func verify(within seconds: Double) throws {
    isStopped = false
    let stored = try storedRows(until: System.uptime + seconds)
    let verification = Verification(ledger, with: stored)
    for line in MonitorLine.lines(verification, ledger, at: clock()) { try write(line) }
    guard verification.isClean else { throw ExitStatus.thresholdMet }
  }

  private mutating func storedRows(until end: Double) throws -> StoredRows {
    let (client, name) = (client, name)
    var reason = ""
    repeat {
      switch try timed({ () throws(PostgresError) in try await client.storedRows(of: name) }).outcome {
      case .success(let stored) where !stored.isFromStandby: return stored
      case .success: reason = "only a standby answers, which may lag behind"
      case .failure(let error): reason = error.reason
      }
      pause(until: min(end, System.uptime + max(0.2, interval)))
    } while System.uptime < end && !isStopped
    throw Failure("--verify could not read the table back: \(reason).")
  }

  // MARK: - Waiting

  /// Waits for asynchronous work, and measures how long it takes.
  ///
  /// The first Ctrl-C lets the operation finish or time out; the second one exits at once.
  private mutating func timed<Value: Sendable>(
    _ work: @escaping @Sendable () async throws(PostgresError) -> Value
  ) throws -> (outcome: Result<Value, PostgresError>, times: OperationTimes) {
    let (started, uptime) = (clock(), System.uptime)
    let (slot, waker) = (Slot<Result<Value, PostgresError>>(), waker)
    Task {
      do throws(PostgresError) {
        slot.fill(.success(try await work()))
      } catch {
        slot.fill(.failure(error))
      }
      waker.wake()
    }
    while true {
      if let value = slot.take() {
        let latency = (System.uptime - uptime) * 1000
        return (value, OperationTimes(started: started, ended: clock(), latency: latency))
      }
      let wasStopped = isStopped
      if handleSignals(), wasStopped { throw ExitStatus.notAnalyzed }
      _ = System.wait(for: [waker.descriptor, SignalQueue.descriptor], seconds: 60)
      waker.drain()
    }
  }

  private mutating func pause(until time: Double) {
    while !isStopped, System.uptime < time {
      _ = System.wait(for: [SignalQueue.descriptor], seconds: time - System.uptime)
      _ = handleSignals()
    }
  }

  /// Handles pending signals; true if one asks the program to end.
  private mutating func handleSignals() -> Bool {
    let signals = SignalQueue.take(isReady: true)
    for signal in signals where signal == .suspend { SignalQueue.suspend() }
    let isEnd = signals.contains(.end)
    isStopped = isStopped || isEnd
    return isEnd
  }
}
