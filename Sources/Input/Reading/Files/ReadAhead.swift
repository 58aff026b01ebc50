import Dispatch
import Synchronization

/// Reads on a background thread, a few batches ahead of the parser.
final class ReadAhead: Sendable {
  /// Enough to bridge a delay on either side, and few enough to stay in the processor's cache.
  private static let depth = 8

  private let queue = Mutex((results: [ReadResult](), spares: [[UInt8]]()))
  private let available = DispatchSemaphore(value: 0)
  private let room = DispatchSemaphore(value: 0)

  init(_ plan: InputPlan) {
    // Dispatch traps if a semaphore is freed with less than its initial value.
    for _ in 0..<Self.depth { room.signal() }
    DispatchQueue.global(qos: .userInitiated).async { [self] in read(plan) }
  }

  func next(reusing spare: consuming [UInt8]) -> ReadResult {
    let bytes = spare
    queue.withLock { $0.spares.append(bytes) }
    available.wait()
    room.signal()
    return queue.withLock { $0.results.removeFirst() }
  }

  private func read(_ plan: InputPlan) {
    let reader = BatchReader(plan)
    var isFinished = false
    while !isFinished {
      room.wait()
      let result = reader.next(reusing: queue.withLock { $0.spares.popLast() } ?? [])
      isFinished = result.batch == nil
      queue.withLock { $0.results.append(result) }
      available.signal()
    }
  }
}
