import Synchronization

/// Blocks until asynchronous work is done; only for the few things that must happen before the main loop.
package func waitFor<Value: Sendable>(_ work: @escaping @Sendable () async -> Value) -> Value {
  let box = Slot<Value>()
  Task { box.fill(await work()) }
  while true {
    if let value = box.take() { return value }
    System.sleep(milliseconds: 2)
  }
}

/// Holds a value that another task will set.
package final class Slot<Value: Sendable>: Sendable {
  private let content = Mutex<Value?>(nil)

  package init() {}

  package func fill(_ value: Value) { content.withLock { $0 = value } }

  /// Returns the value and empties the slot.
  package func take() -> Value? { content.withLock { $0.take() } }
}
