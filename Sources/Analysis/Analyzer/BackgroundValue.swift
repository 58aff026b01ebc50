import Dispatch
import Synchronization

/// A value that is computed at once, or on a background thread.
final class BackgroundValue<Value: Sendable>: Sendable {
  private let result = Mutex<Value?>(nil)
  private let isReady = DispatchSemaphore(value: 0)

  init(inBackground: Bool, _ make: @escaping @Sendable () -> Value) {
    guard inBackground else {
      store(make())
      return
    }
    DispatchQueue.global(qos: .userInitiated).async { [self] in store(make()) }
  }

  /// Blocks until it is computed.
  var value: Value {
    isReady.wait()
    isReady.signal()
    guard let value = result.withLock({ $0 }) else { preconditionFailure("the value is stored before the signal") }
    return value
  }

  private func store(_ value: Value) {
    result.withLock { $0 = value }
    isReady.signal()
  }
}
