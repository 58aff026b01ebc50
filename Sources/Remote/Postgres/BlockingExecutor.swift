import Dispatch

/// Runs an actor on its own thread, which may block.
///
/// Swift's shared threads must never block.
final class BlockingExecutor: SerialExecutor {
  private let queue = DispatchQueue(label: "connection to PostgreSQL")

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    queue.async { job.runSynchronously(on: self.asUnownedSerialExecutor()) }
  }
}
