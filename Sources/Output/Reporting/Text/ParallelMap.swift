import Dispatch
import Synchronization

/// Calls `make` for each index in `0..<count` on several threads, and returns the results in order.
func parallelMap<Value: Sendable>(count: Int, threads: Int, _ make: @Sendable (Int) -> Value) -> [Value] {
  guard threads > 1, count > 1 else { return (0..<count).map(make) }
  let made = Mutex([Value?](repeating: nil, count: count))
  DispatchQueue.concurrentPerform(iterations: threads) { thread in
    for position in stride(from: thread, to: count, by: threads) {
      let value = make(position)
      made.withLock { $0[position] = value }
    }
  }
  return made.withLock { $0.compactMap(\.self) }
}
