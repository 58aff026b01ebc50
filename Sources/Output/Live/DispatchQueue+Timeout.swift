public import Dispatch

extension DispatchQueue {
  /// Runs `work` after what is already queued, and waits for it; false if that takes longer, as on a disk that hangs.
  @discardableResult
  public func wait(seconds: Double, for work: @escaping @Sendable () -> Void) -> Bool {
    let item = DispatchWorkItem(block: work)
    async(execute: item)
    return item.wait(timeout: .now() + seconds) == .success
  }
}
