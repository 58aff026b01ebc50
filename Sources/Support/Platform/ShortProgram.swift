/// Runs a program to its end, with a time limit.
public enum ShortProgram {
  public struct End: Sendable, Hashable {
    public var isSuccess: Bool
    /// Its standard output, or the reason if it failed.
    public var output: String
  }

  public static func run(_ program: String, _ arguments: [String], seconds: Int) -> End {
    guard let child = ChildProcess(program: program, arguments: arguments) else {
      return End(isSuccess: false, output: "too many files are open")
    }
    defer { child.stop() }
    child.wait(seconds: seconds)
    switch child.end {
    case .exited(0):
      return End(isSuccess: true, output: String(decoding: child.output.read(upTo: 4096) ?? [], as: UTF8.self))
    case let end?: return End(isSuccess: false, output: end.reason(child.errors.read(upTo: 4096) ?? []))
    case nil: return End(isSuccess: false, output: "it ran for more than \(seconds) s and was stopped")
    }
  }
}
