import Platform

/// Ctrl-C while logs are fetched.
enum Interruption {
  static var isRequested: Bool { System.isInterrupted }

  /// Throws `stopped` after Ctrl-C.
  static func check() throws(StoreError) {
    if isRequested { throw .stopped }
  }
}
