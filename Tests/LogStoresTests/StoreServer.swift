import Foundation
import TestSupport

/// One of the servers in `Servers`, which runs until this is gone.
final class StoreServer {
  /// What a server prints, and what it answers to each line.
  struct Account: Decodable {
    var port: Int?
    /// Of all lines, in bytes.
    var size: Int?
    var sent: Int?
    var queries: [String]?
    var logins: [String]?
  }

  let start: Account
  private let process = Process()
  private let input = Pipe()
  private let output = Pipe()

  init(_ script: String, _ arguments: [String] = []) throws {
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    let path = Repository.root.appendingPathComponent("Tests/LogStoresTests/Servers/\(script)").path
    process.arguments = ["python3", "-B", path] + arguments
    process.standardInput = input
    process.standardOutput = output
    try process.run()
    start = try Self.account(from: output)
  }

  deinit {
    try? input.fileHandleForWriting.close()
    process.waitUntilExit()
  }

  var port: Int { start.port ?? 0 }

  /// What was asked and sent so far.
  func account() throws -> Account {
    try input.fileHandleForWriting.write(contentsOf: Data("\n".utf8))
    return try Self.account(from: output)
  }

  private static func account(from output: Pipe) throws -> Account {
    var line = Data()
    while line.last != UInt8(ascii: "\n") {
      let more = output.fileHandleForReading.availableData
      guard !more.isEmpty else { break }
      line += more
    }
    return try JSONDecoder().decode(Account.self, from: line)
  }
}
