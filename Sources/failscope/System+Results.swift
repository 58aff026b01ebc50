import Model
import Platform

extension System {
  static var now: Instant { Instant(milliseconds: Int64(secondsSince1970 * 1000)) }

  /// Writes a result atomically; throws `Failure`.
  static func saveResult(_ bytes: [UInt8], to path: String) throws {
    do {
      try replaceFile(path, with: bytes)
    } catch {
      throw Failure("cannot write \(path): \(error). Choose another file.")
    }
  }
}

extension Waker {
  static func make() throws(Failure) -> Waker {
    guard let waker = Waker() else { throw Failure("too many open files. Raise the limit with 'ulimit -n'.") }
    return waker
  }
}
