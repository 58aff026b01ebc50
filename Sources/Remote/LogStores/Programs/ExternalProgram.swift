import Subprocess
import SystemPackage
import WebClient

/// Runs another program, such as `aws` or `kubectl`, with the user's own configuration.
enum ExternalProgram {
  private static let maxOutputBytes = 256 << 20
  private static let maxErrorBytes = 1 << 20

  static func run(_ name: String, _ arguments: [String]) async throws(StoreError) -> ProgramEnd {
    try await require(name)
    do {
      let result = try await Subprocess.run(
        .name(name),
        arguments: Arguments(arguments),
        output: .string(limit: maxOutputBytes),
        error: .string(limit: maxErrorBytes)
      )
      return ProgramEnd(result.terminationStatus, output: result.standardOutput, errors: result.standardError)
    } catch {
      throw .failed("\(name) printed more than 256 MB, or could not be run")
    }
  }

  /// Runs a program whose output may be of any length, and writes it to a file.
  static func run(_ name: String, _ arguments: [String], writingTo file: FileDescriptor)
    async throws(StoreError) -> ProgramEnd
  {
    try await require(name)
    do {
      let result = try await Subprocess.run(
        .name(name),
        arguments: Arguments(arguments),
        output: .fileDescriptor(file, closeAfterSpawningProcess: false),
        error: .string(limit: maxErrorBytes)
      )
      return ProgramEnd(result.terminationStatus, output: "", errors: result.standardError)
    } catch {
      throw .failed("\(name) could not be run")
    }
  }

  static func require(_ name: String) async throws(StoreError) {
    guard (try? await Executable.name(name).resolveExecutablePath(in: .inherit)) != nil else {
      throw .failed("this needs the program '\(name)', which is not installed")
    }
  }
}

extension ProgramEnd {
  /// The last line of standard error, trimmed to fit into a sentence.
  var errorSummary: String {
    let line = errors.split(whereSeparator: \.isNewline).last { $0.contains { !$0.isWhitespace } }
    var words = (line ?? "its exit status is \(status)").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    while let last = words.last, ".?!".contains(last) { words.removeLast() }
    return String(words.prefix(300))
  }
}
