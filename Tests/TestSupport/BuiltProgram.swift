public import Foundation

/// Runs the `failscope` that was built together with the tests.
public struct BuiltProgram: Sendable {
  /// What came of a run.
  public struct Outcome: Sendable {
    public var status: Int32
    public var output: String
    public var errors: String
  }

  /// What a run reads on standard input.
  public enum Input: Sendable {
    case nothing
    case text(String)
    /// A text that fits into a pipe's buffer.
    case pipe(String)
    case file(String)
  }

  public var arguments: [String]
  public var input = Input.nothing
  /// Variables in addition to a bare environment in which nothing is configured.
  public var environment: [String: String] = [:]
  public var directory = Repository.root

  public init(_ arguments: [String], input: Input = .nothing, environment: [String: String] = [:]) {
    self.arguments = arguments
    self.input = input
    self.environment = environment
  }

  /// The products directory: the test program is in it.
  public static let products = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent()

  /// `FAILSCOPE_BINARY` names another one, such as the release.
  public static let executable =
    ProcessInfo.processInfo.environment["FAILSCOPE_BINARY"].map { URL(fileURLWithPath: $0) }
    ?? products.appendingPathComponent("failscope")

  /// Runs the program to its end.
  public func run() throws -> Outcome {
    let scratch = try ScratchDirectory()
    let output = try scratch.write("", to: "output")
    let errors = try scratch.write("", to: "errors")
    let process = try process(scratch: scratch.url)
    process.standardOutput = try FileHandle(forWritingTo: URL(fileURLWithPath: output))
    process.standardError = try FileHandle(forWritingTo: URL(fileURLWithPath: errors))
    try process.run()
    process.waitUntilExit()
    return Outcome(
      status: process.terminationReason == .exit ? process.terminationStatus : -process.terminationStatus,
      output: try Self.text(of: output),
      errors: try Self.text(of: errors)
    )
  }

  /// A process that is not yet started, with its input and environment; `scratch` is its home.
  public func process(scratch: URL) throws -> Process {
    let process = Process()
    process.executableURL = Self.executable
    process.arguments = arguments
    process.currentDirectoryURL = directory
    process.environment = ["HOME": scratch.path, "PATH": "/usr/bin:/bin"].merging(environment) { $1 }
    switch input {
    case .nothing: process.standardInput = FileHandle.nullDevice
    case .file(let path): process.standardInput = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
    case .pipe(let text):
      let pipe = Pipe()
      try pipe.fileHandleForWriting.write(contentsOf: Data(text.utf8))
      try pipe.fileHandleForWriting.close()
      process.standardInput = pipe.fileHandleForReading
    case .text(let text):
      let file = scratch.appendingPathComponent("input")
      try Data(text.utf8).write(to: file)
      process.standardInput = try FileHandle(forReadingFrom: file)
    }
    return process
  }

  private static func text(of path: String) throws -> String {
    String(decoding: try Data(contentsOf: URL(fileURLWithPath: path)), as: UTF8.self)
  }
}
