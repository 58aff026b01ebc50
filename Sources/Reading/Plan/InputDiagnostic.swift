/// A problem with an input, for the report.
public struct InputDiagnostic: Hashable, Sendable {
  public var path: String
  /// A clause without a full stop: `permission denied`.
  public var reason: String
  /// Empty if nothing can be done.
  public var help: String = ""
  /// Whether lines are missing because of it, which forbids an all-clear.
  public var isLoss: Bool = true
}

extension InputDiagnostic {
  init(_ path: String, _ error: FileError) { self.init(path: path, reason: error.reason, help: error.help) }
}
