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
