import Foundation
import TestSupport

/// A Python script in this folder that answers line by line until its input ends.
///
/// It is not safe for calls at the same time.
final class Script: @unchecked Sendable {
  private let process = Process()
  private let input = Pipe()
  private let output = Pipe()
  private var rest: [UInt8] = []

  init(_ name: String, _ arguments: [String]) throws {
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    let path = Repository.root.appendingPathComponent("Tests/ProbingTests/Outside/Clusters/\(name)").path
    process.arguments = ["python3", path] + arguments
    process.standardInput = input
    process.standardOutput = output
    try process.run()
  }

  deinit { end() }

  /// The next line of its output; nil at the end.
  func line() async throws -> String? { try await apart { self.nextLine() } }

  private func nextLine() -> String? {
    while true {
      if let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
        let line = String(decoding: rest[..<end], as: UTF8.self)
        rest.removeFirst(end + 1)
        return line
      }
      let data = output.fileHandleForReading.availableData
      if data.isEmpty { return nil }
      rest += data
    }
  }

  /// Sends a line and waits for the answer.
  @discardableResult
  func tell(_ text: String) async throws -> String? {
    try input.fileHandleForWriting.write(contentsOf: Data("\(text)\n".utf8))
    return try await line()
  }

  /// Closes the input; the rest of the output can still be read.
  func closeInput() { try? input.fileHandleForWriting.close() }

  func end() {
    closeInput()
    if process.isRunning { process.waitUntilExit() }
  }
}
